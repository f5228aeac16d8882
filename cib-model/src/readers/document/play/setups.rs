//! Tells the clusters of one playbook apart by the plays that set them up.

use super::runner::Context;

/// The host groups for which a playbook sets up a cluster.
#[derive(Clone, Default)]
pub(super) struct Setups {
    /// The name of each group, and its hosts if they are known.
    pub(super) groups: Vec<(String, Vec<String>)>,
    /// The index of the only cluster that this run reads.
    pub(super) selected: Option<usize>,
    /// The index of the cluster of the latest play.
    latest: usize,
}

impl Setups {
    pub(super) fn add(&mut self, group: &str, hosts: Vec<String>) {
        if self.clusters_of(group, &hosts).is_empty() {
            self.groups.push((group.to_owned(), hosts));
        }
    }

    /// Removes the hosts of other clusters from a play for this group, and returns whether it concerns the selected cluster.
    pub(super) fn enter_play(&mut self, group: &str, context: &mut Context) -> bool {
        let Some(selected) = self.selected else {
            return true;
        };
        let clusters = self.clusters_of(group, &context.hosts);
        if let [only] = clusters[..] {
            self.latest = only;
        }
        for other in clusters.iter().filter(|index| **index != selected) {
            context
                .hosts
                .retain(|host| !self.groups[*other].1.contains(host));
        }
        // A play for other hosts, such as `db_standby` after `db_primary`, continues the one before.
        let is_continued = self.latest == selected || matches!(group, "all" | "localhost");
        clusters.contains(&selected) || (clusters.is_empty() && is_continued)
    }

    fn clusters_of(&self, group: &str, hosts: &[String]) -> Vec<usize> {
        let overlaps = |index: &usize| {
            let (name, own) = &self.groups[*index];
            name == group || own.iter().any(|host| hosts.contains(host))
        };
        (0..self.groups.len()).filter(overlaps).collect()
    }
}

//! Tells the clusters of one playbook apart by the plays that set them up.

/// The host groups for which a playbook sets up a cluster.
#[derive(Clone, Default)]
pub(super) struct Setups {
    /// The name of each group, and its hosts if they are known.
    pub(super) groups: Vec<(String, Vec<String>)>,
    /// The index of the only cluster that this run reads.
    pub(super) selected: Option<usize>,
    /// The index of the cluster of the latest play.
    latest: usize,
    /// Whether the current play is for another cluster than the selected one.
    pub(super) is_other_play: bool,
}

impl Setups {
    pub(super) fn add(&mut self, group: &str, hosts: Vec<String>) {
        if self.clusters_of(group, &hosts).is_empty() {
            self.groups.push((group.to_owned(), hosts));
        }
    }

    pub(super) fn enter_play(&mut self, group: &str, hosts: &[String]) {
        let Some(selected) = self.selected else {
            return;
        };
        let clusters = self.clusters_of(group, hosts);
        if let [only] = clusters[..] {
            self.latest = only;
        }
        self.is_other_play = if clusters.is_empty() {
            // A play for other hosts, such as `db_standby` after `db_primary`, continues the one before.
            self.latest != selected && !matches!(group, "all" | "localhost")
        } else {
            !clusters.contains(&selected)
        };
    }

    /// Returns whether a host is a node of the selected cluster, or of another one. `None` if neither is known.
    pub(super) fn is_own_node(&self, host: &str) -> Option<bool> {
        let mut groups = self.groups.iter();
        Some(self.selected? == groups.position(|(_, hosts)| hosts.iter().any(|own| own == host))?)
    }

    fn clusters_of(&self, group: &str, hosts: &[String]) -> Vec<usize> {
        let overlaps = |index: &usize| {
            let (name, own) = &self.groups[*index];
            name == group || own.iter().any(|host| hosts.contains(host))
        };
        (0..self.groups.len()).filter(overlaps).collect()
    }
}

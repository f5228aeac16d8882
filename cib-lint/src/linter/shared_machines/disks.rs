//! Finds the disks that several clusters of one run mount.

use cib_model::text::quote_value;
use cib_rules::Subject;
use cib_rules::finding::Finding;
use foldhash::HashMap;

use super::Member;
use crate::linter::review::machines::Mount;

/// The mounts of all clusters.
pub(super) struct Mounts<'m> {
    members: &'m [Member<'m>],
    /// The mounts of each world-wide id, with the indexes of their clusters.
    by_id: HashMap<Option<&'m str>, Vec<(usize, &'m Mount)>>,
}

impl<'m> Mounts<'m> {
    pub(super) fn new(members: &'m [Member<'m>]) -> Self {
        let mut by_id: HashMap<_, Vec<_>> = HashMap::default();
        for (index, member) in members.iter().enumerate() {
            for mount in &member.result.machines.mounts {
                let id = mount.disk.world_wide_id();
                by_id.entry(id).or_default().push((index, mount));
            }
        }
        Self { members, by_id }
    }

    /// Returns a finding for each mount of a cluster whose disk another cluster mounts too.
    pub(super) fn findings(
        &self,
        member: &Member<'m>,
        mut is_other_cluster: impl FnMut(usize) -> bool,
    ) -> Vec<Finding> {
        let mut findings = Vec::new();
        for mount in &member.result.machines.mounts {
            let mut users = self.by_id[&mount.disk.world_wide_id()].iter();
            let other = users.find(|(index, theirs)| {
                theirs.disk.overlaps(&mount.disk)
                    && can_tell_apart(member, &self.members[*index])
                    && is_other_cluster(*index)
            });
            if let Some(&(index, theirs)) = other {
                findings.push(finding((member, mount), (&self.members[index], theirs)));
            }
        }
        findings
    }
}

/// Returns whether the names or the nodes can show that these are two clusters. A fragment with only resources may be a
/// part of any cluster.
fn can_tell_apart(one: &Member<'_>, other: &Member<'_>) -> bool {
    let (one, other) = (one.result, other.result);
    one.identity.has_other_name(&other.identity)
        || (one.machines.has_nodes() && other.machines.has_nodes())
}

fn finding(own: (&Member<'_>, &Mount), other: (&Member<'_>, &Mount)) -> Finding {
    let [resource, other_resource] =
        [own, other].map(|(member, mount)| member.describe(&mount.resource));
    let (_, mount) = own;
    let message = format!(
        "{resource} and {other_resource} both mount disk {}: two clusters that write to it can corrupt its data",
        quote_value(&mount.path)
    );
    Finding::new(
        Subject::new("primitive", &mount.resource),
        mount.span,
        message,
    )
    .involves([mount.path.clone()])
    .help("check which cluster owns the disk, and correct `device` in the other")
}

//! Nodes without which the cluster has no quorum (votequorum(5)).

use std::cmp::Ordering;

use super::{CorosyncConf, EvenSplit, Member};

impl<'c> CorosyncConf<'c> {
    /// Returns the nodes whose failure alone leaves the others without quorum. Returns `None` if this cannot be
    /// determined from the file, or if a quorum device decides.
    pub fn essential_members(&self) -> Option<Vec<Member<'_, 'c>>> {
        let split = self
            .even_split()
            .filter(|split| *split != EvenSplit::Device)?;
        let total = self.node_votes()?;
        let mut members = self.members();
        let tie_breaker = self.tie_breaker_id();
        members.retain(
            |member| match member.votes().saturating_mul(2).cmp(&total) {
                Ordering::Less => false,
                Ordering::Greater => true,
                Ordering::Equal => match split {
                    EvenSplit::Both => false,
                    EvenSplit::TieBreaker => tie_breaker.is_none() || member.id() == tie_breaker,
                    EvenSplit::Device | EvenSplit::Neither => true,
                },
            },
        );
        Some(members)
    }

    /// Returns the id of the node that `auto_tie_breaker` selects, or `None` if `auto_tie_breaker_node` matches no
    /// node.
    pub fn tie_breaker_id(&self) -> Option<u64> {
        let members = self.members();
        let ids: Vec<_> = members.iter().filter_map(Member::id).collect();
        let setting = self.value("quorum.auto_tie_breaker_node");
        match setting.map_or("lowest", |entry| entry.value) {
            "lowest" => ids.into_iter().min(),
            "highest" => ids.into_iter().max(),
            list => {
                let mut listed = list.split_whitespace().filter_map(|id| id.parse().ok());
                listed.find(|id| ids.contains(id))
            }
        }
    }
}

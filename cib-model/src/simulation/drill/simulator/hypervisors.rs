//! The failure of a hypervisor, which takes down all its guests at once.

use super::Drill;
use super::events::failing_node;
use super::quorum::acts_without;
use crate::cluster::Hypervisor;
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::{Event, NotKnown};
use crate::simulation::drill::state::ClusterState;
use crate::text::hash::HashSet;

/// A node that fails with its hypervisor.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct LostGuest<'v> {
    /// The name of the node.
    pub node: &'v str,
    /// Whether every way to fence the node needs the hypervisor.
    pub needs_hypervisor: bool,
    /// Whether the remaining nodes lose quorum, so that they fence no node.
    pub loses_quorum: bool,
}

impl<'v> Drill<'v, '_> {
    /// Returns the failure of each hypervisor that has guests, and that some cluster node survives.
    pub(super) fn hypervisor_events(&self, model: &Model<'v>) -> Vec<Event<'v>> {
        let members = model
            .nodes
            .iter()
            .filter(|it| it.connection.is_none())
            .count();
        let hosts = self
            .hypervisors()
            .iter()
            .filter(|it| self.cluster.node(it.host).is_none())
            .filter(|host| (1..members).contains(&host.guests.len()));
        hosts.map(|it| Event::HypervisorFails(it.host)).collect()
    }

    /// Returns the nodes that fail with a hypervisor.
    pub fn lost_guests(&self, host: &str) -> Vec<LostGuest<'v>> {
        let Some(hypervisor) = self.hypervisors().iter().find(|it| it.host == host) else {
            return Vec::new();
        };

        let mut lost: Vec<_> = hypervisor.guests.iter().map(|guest| &*guest.name).collect();
        // The host may also run the quorum device.
        lost.push(host);
        let loses_quorum = acts_without(self, &lost)
            .or_else(|| self.cluster.has_quorum_without(hypervisor))
            == Some(false);
        let unfenceable: HashSet<_> = hypervisor
            .unfenceable_guests()
            .map(|it| &*it.name)
            .collect();
        let guests = hypervisor.guests.iter().filter_map(|guest| {
            Some(LostGuest {
                node: &self.cluster.node(&guest.name)?.name,
                needs_hypervisor: unfenceable.contains(&*guest.name),
                loses_quorum,
            })
        });
        guests.collect()
    }

    /// Fails all guests of a hypervisor. Without the votes, exactly half of the nodes are assumed to keep quorum.
    pub(super) fn fail_hypervisor(
        &self,
        model: &Model<'v>,
        state: &mut ClusterState,
        host: &str,
    ) -> Result<(), NotKnown<'v>> {
        let guests = self.lost_guests(host);
        let first = guests
            .first()
            .ok_or_else(|| NotKnown::new(format!("there is no hypervisor `{host}`")))?;
        for guest in &guests {
            state.fail_node(model, failing_node(model, guest.node)?);
        }
        if first.loses_quorum {
            self.lose_quorum(model, state)?;
        }
        Ok(())
    }

    fn hypervisors(&self) -> &[Hypervisor<'v>] {
        self.hypervisors.get_or_init(|| self.cluster.hypervisors())
    }
}

//! Lists the services that work: they run, and are promoted if they should be.

use std::collections::{BTreeMap, BTreeSet};

use super::{Judgement, Shortfall, highest_role};
use crate::simulation::drill::index::UnitId;
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::state::{ClusterState, Condition};

impl Judgement<'_, '_, '_> {
    /// Returns the services that work once the cluster has settled.
    pub(crate) fn working_services(&self) -> BTreeSet<String> {
        let working = self.services().filter(|id| self.works(id));
        working.map(str::to_owned).collect()
    }

    /// Returns the services that work according to the status section, and still work once the cluster has settled. Each
    /// has the nodes on which it then has its highest role.
    pub(crate) fn lasting_services(&self) -> BTreeMap<String, Vec<String>> {
        let mut lasting = BTreeMap::new();
        let Ok(Some(recorded)) = self.drill.recorded_state(self.model) else {
            return lasting;
        };
        // A frozen cluster leaves a service running that it stops as soon as it may act.
        if recorded.no_quorum.is_some() || self.model.starts_disabled {
            return lasting;
        }

        for (id, service) in &self.services {
            let mut places = self.places(self.state, &service.units);
            let role = highest_role(&places);
            let has_role = |state| self.highest_sound_role(state, &service.units) >= role;
            if self.works(id) && has_role(recorded) && has_role(self.state) {
                places.retain(|(_, own)| *own == role);
                let nodes = places.iter().map(|(node, _)| self.model.nodes[*node].name);
                lasting.insert((*id).to_owned(), nodes.map(str::to_owned).collect());
            }
        }
        lasting
    }

    fn works(&self, id: &str) -> bool {
        self.role(id) > Some(InstanceRole::Stopped)
            && !matches!(
                self.shortfall(id),
                Some(Shortfall::Down | Shortfall::Unpromoted)
            )
    }

    /// Returns the highest role among the instances that have not failed, and are not blocked.
    fn highest_sound_role(&self, state: &ClusterState, units: &[UnitId]) -> InstanceRole {
        let mut sound = units.to_vec();
        sound.retain(|unit| {
            state.running[*unit].is_some_and(|running| {
                !running.condition.is_failed() && running.condition != Condition::Blocked
            })
        });
        highest_role(&self.places(state, &sound))
    }
}

//! The steps that end maintenance. Pacemaker then fences a node that has left while resources were running on it.

use cib_model::cib::Setting;

use super::{Remedies, Remedy};
use crate::status::snapshot::Service;
use crate::status::wording::names;

const ADVICE: &str = "when the maintenance is done, run";

impl<'v> Remedies<'_, 'v> {
    pub(in crate::status) fn end_maintenance_mode(&self, option: Setting<'_>) -> Remedy {
        self.after_return(&self.snapshot.stranded, self.switch_off(option, ADVICE))
    }

    pub(in crate::status) fn end_node_maintenance(
        &self,
        node: &str,
        setting: Setting<'_>,
    ) -> Remedy {
        let stranded: Vec<_> = self
            .snapshot
            .stranded
            .iter()
            .copied()
            .filter(|it| it.eq_ignore_ascii_case(node))
            .collect();
        self.after_return(&stranded, self.resume_nodes(&[(node, setting)]))
    }

    /// Reverts `is-managed` or `maintenance` of a resource.
    pub(in crate::status) fn manage(&self, service: &Service<'v>, setting: Setting<'v>) -> Remedy {
        let snapshot = self.snapshot;
        let mut stranded = snapshot.stranded.clone();
        stranded.retain(|node| {
            let members = snapshot.services_in(&snapshot.cluster.outermost(service.resource));
            let mut members = members.iter().map(|it| &snapshot.services[*it]);
            members.any(|it| it.left_on.contains(node))
        });
        self.after_return(&stranded, self.revert_meta(service, setting, ADVICE))
    }

    /// Postpones a step until the cluster runs on the `stranded` nodes again.
    fn after_return(&self, stranded: &[&str], remedy: Remedy) -> Remedy {
        let ([_, ..], [command]) = (stranded, &remedy.commands[..]) else {
            return remedy;
        };

        let nodes = names(stranded);
        let (harm, when) = match self.snapshot.cluster.fencing_enabled() {
            Some(false) => (
                format!("can start a second copy of what still runs on {nodes}"),
                format!("when nothing runs on {nodes} any more"),
            ),
            _ => (
                format!("can fence {nodes}"),
                "if that is impossible".to_owned(),
            ),
        };
        let start = self.start_nodes(stranded);
        Remedy {
            advice: format!(
                "if you end the maintenance now, Pacemaker {harm}; first, {}",
                start.advice
            ),
            effect: Some(format!(
                "afterwards, or {when}, end the maintenance with `{command}`"
            )),
            ..start
        }
    }
}

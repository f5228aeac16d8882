//! Keeps a help from enabling a fence device that would stop the machine of another node.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::internal::{NodeMachine, node_machines};
use foldhash::HashMap;

use crate::prelude::*;

/// The step that must come before enabling a device, by its id.
pub(crate) struct TargetChecks<'c>(HashMap<&'c str, String>);

impl<'c> TargetChecks<'c> {
    pub(crate) fn new(cluster: &'c Cluster<'c>) -> Self {
        let machines = node_machines(cluster);
        let mut by_name: HashMap<&str, Vec<&NodeMachine<'_>>> = HashMap::default();
        for fenced in &machines {
            by_name
                .entry(&fenced.machine.name)
                .or_default()
                .push(fenced);
        }

        let mut steps = HashMap::default();
        for own in machines
            .iter()
            .filter(|own| cluster.is_stopped(&own.device.resource).is_some())
        {
            let mut others = by_name[own.machine.name.as_str()].iter();
            if let Some(other) =
                others.find(|other| other.node != own.node && other.machine.may_be(&own.machine))
            {
                let [id, node, other] = [own.device.id(), own.node, other.node].map(quote_value);
                let step = format!(
                    "check the target of {id}: {} is used for both {node} and {other}",
                    own.machine
                );
                steps.entry(own.device.id()).or_insert(step);
            }
        }
        Self(steps)
    }

    /// Adds the first step to a finding whose help enables the device, if it needs one.
    pub(crate) fn put_first(&self, device: &FenceDevice<'_>, finding: Finding) -> Finding {
        let (Some(step), Some(help)) = (self.0.get(device.id()), &finding.help) else {
            return finding;
        };
        let help = Help::first(step).then(help.clone());
        finding.help(help).after_first_step(true)
    }
}

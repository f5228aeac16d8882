//! Chooses the fence agent by the distribution, if the specification names none.

use std::borrow::Cow;

use cib_model::Cluster;
use cib_model::internal::missing_cluster_glue;

use super::{Encryption, Spec};
use crate::agent::Agent;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;

/// Records why a specification has `external/libvirt`. Like a span, this does not affect equality.
#[derive(Debug, Clone, Copy, Default, Eq)]
pub(crate) struct AgentChoice {
    /// Whether the agent is only the default, which the platform may change.
    pub(crate) follows_platform: bool,
}

impl PartialEq for AgentChoice {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Spec {
    /// Replaces the default agent with `fence_virsh` if the distribution has no cluster-glue, and no device uses it yet.
    pub(crate) fn for_platform(&self, cluster: &Cluster<'_>) -> Result<Cow<'_, Self>, Error> {
        let Some(missing) = missing_cluster_glue(cluster) else {
            return Ok(Cow::Borrowed(self));
        };

        let has_default = self.agent_choice.follows_platform
            && self
                .hypervisors
                .iter()
                .any(|hypervisor| hypervisor.agent == Agent::Libvirt);
        let is_in_use = cluster
            .fence_devices()
            .iter()
            .any(|device| device.agent() == Agent::Libvirt.name());
        if !has_default || is_in_use {
            return Ok(Cow::Borrowed(self));
        }

        let distribution = missing.distribution;
        let mut spec = self.clone();
        // The other notes are about the hypervisors, which are checked again.
        spec.notes.retain(|note| {
            matches!(
                note,
                Note::DomainsLeftOut { .. }
                    | Note::TransientLeftOut { .. }
                    | Note::GuestsAssumed { .. }
            )
        });
        spec.notes.push(Note::DefaultAgent { distribution });

        for mut hypervisor in std::mem::take(&mut spec.hypervisors) {
            if hypervisor.agent == Agent::Libvirt {
                hypervisor.agent = Agent::Virsh;
            }
            let uri = hypervisor.uri.clone();
            if let Err(error) = spec.add_hypervisor(hypervisor, Encryption::Optional, None) {
                return Err(Problem::NoDefaultAgent {
                    distribution,
                    reason: error.problem.to_string(),
                    help: virsh_help(&error.problem, &uri),
                }
                .in_spec(None));
            }
        }
        spec.finish(None).map(Cow::Owned)
    }
}

/// Returns the change with which `fence_virsh` can use a URI.
fn virsh_help(problem: &Problem, uri: &str) -> String {
    const OTHER_AGENT: &str = "choose another `agent`";
    if matches!(problem, Problem::NoLogin { .. }) {
        let separator = if uri.contains('?') { '&' } else { '?' };
        return format!(
            "add the path of a private key, as in `{uri}{separator}keyfile=/root/.ssh/id_ed25519`; or {OTHER_AGENT}"
        );
    }
    match problem.help() {
        Some(help) => format!("{help}; or {OTHER_AGENT}"),
        None => OTHER_AGENT.to_owned(),
    }
}

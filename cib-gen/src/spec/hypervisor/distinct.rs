//! Checks that the hypervisors of a specification are distinguishable.

use super::uri;
use crate::agent::Layout;
use crate::diagnostic::error::Problem;
use crate::diagnostic::note::Note;
use crate::spec::{Hypervisor, Spec};

impl Spec {
    /// Rejects a hypervisor that would share a device or a `fence_virtd` with an earlier one.
    pub(in crate::spec) fn check_distinct(&self, hypervisor: &Hypervisor) -> Result<(), Problem> {
        for other in &self.hypervisors {
            let same_agent = other.agent == hypervisor.agent;
            let shared = [other, hypervisor]
                .iter()
                .all(|it| it.layout == Layout::Hypervisor);
            if same_agent && shared && other.is_same_machine_as(hypervisor) {
                return Err(Problem::HypervisorTwice(hypervisor.host().to_owned()));
            }

            if same_agent
                && hypervisor.shares_daemon_with(other)
                && !uri::same_hypervisor(&other.uri, &hypervisor.uri)
            {
                return Err(Problem::SameDaemon {
                    first: other.host().to_owned(),
                    second: hypervisor.host().to_owned(),
                    agent: hypervisor.agent,
                });
            }
        }
        Ok(())
    }

    /// Adds a note if there are several hosts, but a transport reaches only each node's own host.
    pub(in crate::spec) fn note_local_transports(&mut self) {
        let first = self.hypervisors.first();
        let several = |own: &Hypervisor| first.is_some_and(|first| !first.is_same_machine_as(own));
        if !self.hypervisors.iter().any(several) {
            return;
        }
        let ways = self
            .hypervisors
            .iter()
            .filter_map(|own| Some((own.host(), own.local_transport()?)));
        let notes: Vec<_> = ways
            .map(|(host, name)| Note::OwnHostOnly {
                host: host.to_owned(),
                name,
            })
            .collect();
        self.notes.extend(notes);
    }
}

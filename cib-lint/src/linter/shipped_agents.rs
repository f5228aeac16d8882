//! Handles a repository's own copy of an agent, whose parameters may differ from those of the known agent of that name.

use cib_model::Cluster;
use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_rules::internal::traits;

use super::diagnostic::Diagnostic;
use super::survey::CibSurvey;
use super::{Config, Diagnostics};
use crate::report::not_checked::{Cause, NotChecked, Topic};

impl Config {
    /// Drops the findings that rely on the built-in metadata of a shipped agent, and records that it was not checked.
    pub(super) fn excuse_shipped_agents(
        &self,
        cluster: &Cluster<'_>,
        by_rule: &mut [Diagnostics],
        survey: &mut CibSurvey,
    ) {
        for primitive in cluster.primitives() {
            let Some(shipped) = self.shipped_agent(primitive) else {
                continue;
            };

            let operations = cluster.operations(primitive);
            let mut subjects: Vec<_> = operations.into_iter().map(Operation::id).collect();
            subjects.push(primitive.id());

            for findings in &mut *by_rule {
                findings.retain(|Diagnostic { rule, finding, .. }| {
                    !traits(rule).uses_agent_metadata || !subjects.contains(&&*finding.subject.id)
                });
            }

            let entry = NotChecked::new(
                Cause::Agent,
                cluster.parsed().source.name(),
                format!("the parameters of the repository's own agent `{shipped}`"),
            )
            .about(Topic::ShippedAgent);
            if primitive.known_agent().is_some() && !survey.unjudged.contains(&entry) {
                survey.unjudged.push(entry);
            }
        }
    }

    /// Returns the name of a primitive's agent if the repository brings it along, but not its metadata.
    fn shipped_agent(&self, primitive: &ResolvedPrimitive<'_>) -> Option<&String> {
        self.shipped_agents.iter().find(|shipped| {
            let agent = primitive.agent_name();
            agent.rsplit([':', '/']).next() == Some(shipped)
                && self.agents.iter().all(|known| known.name != agent)
        })
    }
}

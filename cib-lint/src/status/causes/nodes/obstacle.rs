//! The reasons why a service cannot run on a node, and their descriptions.

use cib_model::Span;
use cib_model::cib::{Location, Setting};
use cib_model::cluster::NodeKind;
use cib_model::internal::{StableSort as _, attribute_setter};
use cib_model::text::quote_value;

use crate::status::Cause;
use crate::status::causes::{Explanation, Investigator, Subject};
use crate::status::remedy::Remedy;
use crate::status::snapshot::Service;
use crate::status::wording::{names, names_are, source, unhealthy};

/// The maximum number of different obstacles in one message.
const MAX_CLAUSES: usize = 3;

/// A reason why a service cannot run on a node.
#[derive(Debug, Clone)]
pub(in crate::status::causes) enum Obstacle<'v> {
    Failure,
    /// The failure of this resource has put the node in standby.
    ForcedStandby(&'v str),
    /// A constraint that remains from a manual ban or move.
    Ban(&'v Location<'v>),
    Unclean,
    Standby(Setting<'v>),
    Maintenance(Setting<'v>),
    /// The health attributes with these names ban the service.
    Unhealthy(Vec<&'v str>),
    /// A constraint with a rule, the attribute that it tests, and the attribute's state, such as "is not set".
    Attribute(&'v Location<'v>, &'v str, String),
    /// The node is in this transition, such as "shutting down".
    Changing(&'static str),
    Offline,
    /// A reason in the words of the scheduler.
    Scheduler(String, Option<Span>),
    Constraint(&'v Location<'v>),
    /// The cluster is opt-in, or discovery is exclusive, and no constraint names the node.
    NotAllowed,
}

impl Obstacle<'_> {
    /// Returns a key that is equal for obstacles that one clause describes. The likeliest root cause sorts first.
    fn key(&self) -> (u8, String) {
        match self {
            Self::Failure => (0, String::new()),
            Self::ForcedStandby(resource) => (1, (*resource).to_owned()),
            Self::Ban(_) => (2, String::new()),
            Self::Unclean => (3, String::new()),
            Self::Standby(_) => (4, String::new()),
            Self::Maintenance(_) => (5, String::new()),
            Self::Unhealthy(attributes) => (6, attributes.join(" ")),
            Self::Attribute(location, _, state) => (7, format!("{} {state}", location.id())),
            Self::Changing(words) => (8, (*words).to_owned()),
            Self::Offline => (9, String::new()),
            Self::Scheduler(words, _) => (10, words.clone()),
            Self::Constraint(_) => (11, String::new()),
            Self::NotAllowed => (12, String::new()),
        }
    }
}

impl<'v> Investigator<'_, 'v> {
    /// Describes the obstacles on all nodes. The likeliest root cause gives the summary and the remedy.
    pub(in crate::status::causes) fn combine(
        &self,
        service: &Service<'v>,
        mut obstacles: Vec<(&'v str, Obstacle<'v>)>,
    ) -> Option<Explanation<'v>> {
        obstacles.stable_sort_by_cached_key(|(_, it)| it.key());
        let groups = obstacles.chunk_by(|one, other| one.1.key() == other.1.key());
        let mut clauses = groups
            .take(MAX_CLAUSES)
            .map(|it| self.describe(service, it));
        let mut first = clauses.next()?;
        for (at, clause) in clauses.enumerate() {
            // A constraint is usually meant to be there, but any other obstacle is a second fault.
            if at == 0 && clause.cause != Cause::Constraint {
                first.summary = format!("{}, and {}", first.summary, clause.summary);
            }
            first.message = format!("{}; {}", first.message, clause.message);
        }

        let line = first.line;
        Some(if first.cause == Cause::Failure {
            first
        } else {
            first.into_shared(line)
        })
    }

    /// Describes one kind of obstacle on several nodes.
    fn describe(
        &self,
        service: &Service<'v>,
        group: &[(&'v str, Obstacle<'v>)],
    ) -> Explanation<'v> {
        let nodes: Vec<_> = group.iter().map(|(node, _)| *node).collect();
        let resource = quote_value(service.id());
        let listed = names(&nodes);
        let of_nodes = |cause, state: &str| {
            let message = format!("{} {state}", names_are(&nodes));
            Explanation::new(cause, &message, &message)
        };
        let settings = group.iter().filter_map(|(node, obstacle)| match obstacle {
            Obstacle::Standby(setting) | Obstacle::Maintenance(setting) => Some((*node, *setting)),
            _ => None,
        });
        let resume = || {
            self.remedies
                .resume_nodes(&settings.clone().collect::<Vec<_>>())
        };
        match &group[0].1 {
            Obstacle::Failure => self.failed_on(service, &nodes),
            Obstacle::ForcedStandby(failed) => {
                let state = format!("in standby, because {} failed there", quote_value(failed));
                self.with_failures_of(failed, of_nodes(Cause::Standby, &state))
            }
            Obstacle::Ban(_) | Obstacle::Constraint(_) => self.banned(service, group, &listed),
            Obstacle::Unclean => of_nodes(Cause::Fencing, "not fenced yet")
                .caused_by(Subject::Node(nodes[0].to_owned())),
            Obstacle::Standby(_) => of_nodes(Cause::Standby, "in standby").with_remedy(resume()),
            Obstacle::Maintenance(_) => {
                of_nodes(Cause::Maintenance, "in maintenance mode").with_remedy(resume())
            }
            Obstacle::Unhealthy(attributes) => {
                let advice = "fix what the health attributes report; Pacemaker reacts as soon as they change";
                of_nodes(Cause::Health, &unhealthy(attributes)).with_remedy(Remedy::advice(advice))
            }
            Obstacle::Attribute(location, name, state) => {
                self.rejected_attribute(location, name, state, &listed)
            }
            Obstacle::Changing(state) => of_nodes(Cause::Offline, state),
            Obstacle::Offline => self.offline(&nodes, of_nodes(Cause::Offline, "offline")),
            Obstacle::Scheduler(words, span) => Explanation {
                line: span.and_then(|it| self.snapshot.line(it)),
                ..Explanation::new(
                    Cause::Constraint,
                    format!("no node can run {resource}"),
                    format!("on {listed}, {words}"),
                )
            },
            Obstacle::NotAllowed => Explanation::new(
                Cause::Constraint,
                format!("no constraint allows a node for {resource}"),
                format!("no location constraint allows it on {listed}"),
            )
            .with_remedy(Remedy::advice(
                "add a location constraint for each node that may run it",
            )),
        }
    }

    /// Explains a rule that rejects the `state` of an attribute, by the resource that sets it if that is disabled.
    fn rejected_attribute(
        &self,
        location: &Location<'_>,
        name: &str,
        state: &str,
        nodes: &str,
    ) -> Explanation<'v> {
        let snapshot = self.snapshot;
        let setter =
            attribute_setter(snapshot.cluster, name).and_then(|id| snapshot.service_of(id));
        let line = snapshot.line(location.place.tag);
        let name = quote_value(name);
        let mut summary = format!("the node attribute {name} {state}");
        let mut remedy = Some(Remedy::advice(format!(
            "check the resource or script that sets {name}; Pacemaker reacts as soon as it changes"
        )));
        if let Some(setter) = setter.map(|index| &snapshot.services[index])
            && let Some(disabled) = self.disabled(setter)
        {
            summary = format!(
                "{summary}, because {} is disabled",
                quote_value(setter.id())
            );
            remedy = disabled.remedy;
        }
        let source = source(&format!("location {}", quote_value(location.id())), line);
        let message = format!("a rule keeps it off {nodes}, where {summary}{source}");
        let summary = format!("on {nodes}, {summary}");
        Explanation {
            line,
            ..Explanation::new(Cause::Attribute, summary, message).with_remedy(remedy)
        }
    }

    fn failed_on(&self, service: &Service<'v>, nodes: &[&str]) -> Explanation<'v> {
        let last = nodes.iter().filter_map(|node| service.bans_on(node).pop());
        let mut failures: Vec<_> = last.collect();
        failures.stable_sort_by_key(|it| (it.is_masked_probe, it.node));
        let mut explanation = Explanation::from_failures(service.id(), &failures);
        if failures.is_empty() {
            explanation.summary = format!("{} has failed too often", quote_value(service.id()));
            explanation.message = format!(
                "it has reached its `migration-threshold` on {}",
                names(nodes)
            );
        }
        explanation.with_remedy(self.remedies.cleanup(service, "fix the cause, then run"))
    }

    /// Adds the failures of another resource, and their cleanup, to an explanation.
    fn with_failures_of(&self, id: &str, explanation: Explanation<'v>) -> Explanation<'v> {
        let Some(service) = self
            .snapshot
            .service_of(id)
            .map(|it| &self.snapshot.services[it])
        else {
            return explanation;
        };
        Explanation {
            failures: service.failures.clone(),
            ..explanation.with_remedy(self.remedies.cleanup(service, "fix the cause, then run"))
        }
    }

    /// Returns a reference to location constraints for a message, and the line of the first one.
    pub(in crate::status::causes) fn locations_source(
        &self,
        locations: &[&Location<'_>],
    ) -> (String, Option<u32>) {
        let line = self.snapshot.line(locations[0].place.tag);
        let ids = names(locations.iter().map(|it| it.id()));
        (source(&format!("location {ids}"), line), line)
    }

    fn banned(
        &self,
        service: &Service<'v>,
        group: &[(&'v str, Obstacle<'v>)],
        nodes: &str,
    ) -> Explanation<'v> {
        let locations: Vec<_> = group
            .iter()
            .filter_map(|(_, obstacle)| match obstacle {
                Obstacle::Ban(location) | Obstacle::Constraint(location) => Some(*location),
                _ => None,
            })
            .collect();
        let (source, line) = self.locations_source(&locations);
        let resource = quote_value(service.id());
        let explanation = if matches!(group[0].1, Obstacle::Ban(_)) {
            let summary = format!("a manual ban or move keeps {resource} off {nodes}");
            let message = format!("a manual ban or move keeps it off {nodes}{source}");
            Explanation::new(Cause::Ban, summary, message)
                .with_remedy(self.remedies.clear(&locations))
        } else {
            let summary = format!("a constraint bans {resource} from {nodes}");
            let message = format!("it is banned from {nodes}{source}");
            Explanation::new(Cause::Constraint, summary, message)
                .with_remedy(self.remedies.remove_location(locations[0]))
        };
        Explanation {
            line,
            ..explanation
        }
    }

    /// Completes the explanation for offline nodes. A remote or guest node is offline because of its resource.
    fn offline(&self, nodes: &[&str], explanation: Explanation<'v>) -> Explanation<'v> {
        let is_member = |name: &&str| {
            let node = self.snapshot.cluster.node(name);
            node.is_some_and(|it| it.kind == NodeKind::Member)
        };
        let members: Vec<_> = nodes.iter().copied().filter(is_member).collect();
        match self.snapshot.service_of(nodes[0]) {
            _ if !members.is_empty() => {
                explanation.with_remedy(self.remedies.start_nodes(&members))
            }
            Some(connection) => explanation.caused_by(Subject::Service(connection)),
            None => explanation,
        }
    }
}

//! Errors for `--event` queries that match no event.

use cib_model::Cluster;
use cib_model::text::{quote_value, suggest};

use crate::drill::DrillReport;
use crate::text::phrases::short_list;

/// The reason why a query matches no event.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum UnknownEvent {
    /// No node or resource has this name.
    #[error("there is no node or resource {}{hint}", quote_value(.name))]
    Name {
        /// The unknown name.
        name: String,
        /// A suggestion of a similar name, or the list of nodes.
        hint: String,
    },
    /// The query does not describe a possible event.
    #[error("cannot understand {}: write `{example}`", quote_value(.text))]
    Words {
        /// The whole query.
        text: String,
        /// Examples of valid queries for this cluster.
        example: String,
    },
    /// The current placement is unknown.
    #[error("not known, because {}", crate::text::phrases::line(reason))]
    Doubtful {
        /// The reason: a clause to follow "because".
        reason: String,
    },
    /// The resource does not run on that node, so it cannot fail there.
    #[error("{} cannot fail there: it runs {place}", quote_value(.name))]
    NotThere {
        /// The id of the resource.
        name: String,
        /// The nodes that run it, as a phrase: `on web1` or `nowhere`.
        place: String,
    },
    /// The hypervisor runs the whole cluster, so no node is left to react to its failure.
    #[error("the hypervisor {} runs all nodes: if it fails, everything stops, and there is nothing to simulate", quote_value(.name))]
    WholeCluster {
        /// The host name or address.
        name: String,
    },
    /// The state of the node rules the event out.
    #[error("this cannot happen to {} now, for example because it is already offline; see `cib-lint status`", quote_value(.name))]
    NodeState {
        /// The name of the node.
        name: String,
    },
}

impl UnknownEvent {
    /// Corrects the error for the name of a hypervisor that has no event, because it runs all nodes.
    pub(in crate::drill) fn with_hypervisors(self, cluster: &Cluster<'_>) -> Self {
        let members = cluster.members().map_or(0, |members| members.len());
        let runs_all_nodes = |name: &str| {
            let mut hosts = cluster.hypervisors().into_iter();
            hosts.any(|host| host.host.eq_ignore_ascii_case(name) && host.guests.len() >= members)
        };
        match self {
            Self::Name { name, .. } if runs_all_nodes(&name) => Self::WholeCluster { name },
            other => other,
        }
    }
}

impl DrillReport {
    pub(in crate::drill) fn unknown_name(&self, name: &str) -> UnknownEvent {
        let services = self.services.iter().flat_map(|service| {
            let names = service.resources.iter().chain(&service.containers);
            std::iter::once(&service.name).chain(names)
        });
        let known = self.nodes.iter().chain(services);
        let hint = match suggest(name, known.map(String::as_str)) {
            Some(nearest) => format!("; did you mean {}?", quote_value(nearest)),
            None => format!("; the nodes are {}", short_list(&self.nodes, 8)),
        };
        UnknownEvent::Name {
            name: name.to_owned(),
            hint,
        }
    }

    pub(in crate::drill) fn unknown_words(&self, text: &str) -> UnknownEvent {
        let node = self.nodes.first().map_or("web1", String::as_str);
        let service = self.services.iter().find(|it| !it.is_fence_device);
        let service = service.map_or("shop", |it| &it.name);
        let name = crate::text::phrases::name;
        UnknownEvent::Words {
            text: text.to_owned(),
            example: format!(
                "{0} fails`, `{0} returns`, `{0} standby` or `{1} fails on {0}",
                name(node),
                name(service)
            ),
        }
    }
}

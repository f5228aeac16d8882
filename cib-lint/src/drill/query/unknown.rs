//! What is said of an event that nobody can understand.

use cib_model::text::{quote_value, suggest};

use crate::drill::DrillReport;
use crate::text::phrases::short_list;

/// Why an event is not known.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum UnknownEvent {
    /// Nothing has the name.
    #[error("there is no node or resource {}{hint}", quote_value(.name))]
    Name {
        /// The name.
        name: String,
        /// What was probably meant, or what there is.
        hint: String,
    },
    /// Nothing of the kind can happen.
    #[error("cannot understand {}: write `{example}`", quote_value(.text))]
    Words {
        /// The whole text.
        text: String,
        /// An event of this cluster.
        example: String,
    },
    /// It is not known what runs now.
    #[error("not known, because {}", crate::text::phrases::line(reason))]
    Doubtful {
        /// Why.
        reason: String,
    },
    /// What does not run there cannot fail.
    #[error("{} cannot fail there: it runs {place}", quote_value(.name))]
    NotThere {
        /// The resource.
        name: String,
        /// Where it runs.
        place: String,
    },
}

impl DrillReport {
    pub(in crate::drill) fn unknown_name(&self, name: &str) -> UnknownEvent {
        let services = self.services.iter();
        let services = services.flat_map(|it| {
            let names = it.resources.iter().chain(&it.containers);
            std::iter::once(&it.name).chain(names)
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

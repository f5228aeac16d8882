//! The report of `cib-lint show`: what a cluster consists of, and what depends on what.
//!
//! ```
//! use cib_lint::show::{self, Overview};
//! use cib_lint::{Config, Project, SourceFile};
//!
//! let source = SourceFile::new("cluster.crm", "primitive vip IPaddr2 params ip=192.0.2.10\n");
//! let overview = Project::load(&[source], &Config::default(), Overview::of)?;
//! assert!(show::svg(&overview).contains("192.0.2.10"));
//! # Ok::<(), cib_lint::LoadError>(())
//! ```

mod facts;
mod focus;
mod graph_text;
#[cfg(feature = "html")]
pub(crate) mod html;
mod links;
mod stacks;
mod svg;
mod terminal;
mod units;

pub use graph_text::{dot, mermaid};
pub use svg::svg;
pub use terminal::text;

use crate::linter::project::Project;
use crate::text::phrases::line;

/// The nodes and resources of a cluster. Its texts are sanitized, and secrets are redacted.
#[derive(Debug, Clone)]
pub struct Overview {
    title: String,
    /// Rows such as `nodes` and `fencing`.
    facts: Vec<(&'static str, String)>,
    stacks: Vec<Stack>,
}

/// Resources that constraints connect, in start order.
#[derive(Debug, Clone, Default)]
struct Stack {
    units: Vec<Unit>,
    links: Vec<Link>,
}

/// A top-level resource.
#[derive(Debug, Clone)]
struct Unit {
    id: String,
    /// Such as `group` or `promotable clone`. Empty for a primitive.
    kind: String,
    /// The kind, without the name of a cloned group.
    shape: String,
    rows: Vec<Row>,
    /// Its location and ticket constraints, and the units that are folded into it.
    notes: Vec<String>,
}

/// A primitive, or a bundle without one.
#[derive(Debug, Clone)]
struct Row {
    id: String,
    agent: String,
    /// Such as the address or mount point.
    value: String,
    /// Such as `on node1`, or `disabled`. It can be empty.
    state: String,
    /// The state, without the names of nodes.
    condition: Vec<&'static str>,
    is_down: bool,
}

/// A relation between two units, which are indexes.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Link {
    dependent: usize,
    kind: LinkKind,
    primary: usize,
    is_mandatory: bool,
    /// The caption of its arrow, such as `with promoted`.
    label: String,
    /// A sentence about the dependent, such as `runs only with the promoted db`.
    text: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum LinkKind {
    Order,
    Together,
    Apart,
    /// A dependency whose start order no constraint enforces.
    MissingOrder,
    /// A dependency whose common node no constraint enforces.
    MissingColocation,
}

impl LinkKind {
    fn is_order(self) -> bool {
        matches!(self, Self::Order | Self::MissingOrder)
    }

    fn is_missing(self) -> bool {
        matches!(self, Self::MissingOrder | Self::MissingColocation)
    }
}

impl Overview {
    /// Describes a cluster. In a large one, resources with the same agents, state and relations are folded.
    pub fn of(project: &Project<'_>) -> Self {
        let (title, facts) = facts::of(project);
        let (mut units, indexes) = units::of(project);
        let mut links = links::of(project.cluster, &indexes);
        stacks::fold(&mut units, &mut links);
        Self {
            title,
            facts,
            stacks: stacks::arrange(&units, links),
        }
        .redacted(project)
    }

    fn redacted(mut self, project: &Project<'_>) -> Self {
        let mut texts = vec![&mut self.title];
        texts.extend(self.facts.iter_mut().map(|(_, text)| text));
        for stack in &mut self.stacks {
            texts.extend(
                stack
                    .links
                    .iter_mut()
                    .flat_map(|link| [&mut link.label, &mut link.text]),
            );

            for unit in &mut stack.units {
                texts.extend(unit.notes.iter_mut().chain([&mut unit.id, &mut unit.kind]));
                texts.extend(
                    unit.rows.iter_mut().flat_map(|row| {
                        [&mut row.id, &mut row.agent, &mut row.value, &mut row.state]
                    }),
                );
            }
        }

        for text in texts {
            project.secrets.hide_in_value(text);
            *text = line(text);
        }
        self
    }
}

impl Unit {
    fn heading(&self) -> Option<String> {
        (!self.kind.is_empty()).then(|| format!("{} ({})", self.id, self.kind))
    }
}

impl Row {
    fn details(&self) -> String {
        let parts = [&*self.agent, &self.value, &self.state]
            .into_iter()
            .filter(|part| !part.is_empty());
        parts.collect::<Vec<_>>().join(" · ")
    }
}

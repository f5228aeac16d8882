//! The finding about nodes that get the machines of others. `diff` and `--baseline` share it, so that one allow accepts it for both.

use std::slice;

use cib_model::Span;
use cib_rules::Subject;
use cib_rules::finding::Finding;
use cib_rules::internal::MACHINE_OF_ANOTHER_NODE;

use super::Consequence;
use super::findings::describe_finding;
use super::taken_machines::TakenMachine;
use crate::linter::Linter;
use crate::linter::allow::describe_entry;
use crate::linter::project::Project;
use crate::linter::review::Excuse;
use crate::report::objects::quoted_names;

/// The nodes that a change gives the machines of others. Secrets are redacted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Swap {
    /// At least one node.
    pub(crate) nodes: Vec<String>,
    pub(crate) message: String,
    pub(crate) help: String,
    /// The place of the first node's device in the user's new file.
    span: Span,
    /// The setting or comment because of which the finding fails no run.
    pub(crate) excuse: Option<Excuse>,
}

impl Swap {
    /// Also returns the finding as a consequence, unless the settings accept or ignore it.
    pub(super) fn find(
        taken: &[TakenMachine<'_>],
        new: &Project<'_>,
        linter: &Linter,
    ) -> Option<(Self, Option<Consequence>)> {
        let first = taken.first()?;
        let mut nodes: Vec<_> = taken.iter().map(|taken| taken.node.to_owned()).collect();
        for node in &mut nodes {
            new.secrets.hide_in_value(node);
        }

        let mut message = first.to_string();
        new.secrets.hide_in_message(&mut message);
        let others = &nodes[1..];
        if !others.is_empty() {
            let predicate = match others {
                [_] => "also gets another node's machine",
                _ => "also get other nodes' machines",
            };
            message = format!("{message}; {} {predicate}", quoted_names(others));
        }
        let device = new.cluster.resource(first.device);
        let span = device.and_then(|device| new.written_span(device.span()));
        let help = format!(
            "check which node really runs on that machine; if this change corrects an earlier swap, add {}, and remove it after the merge",
            describe_entry(MACHINE_OF_ANOTHER_NODE, &nodes[0], linter.config().now)
        );
        let mut swap = Self {
            nodes,
            message,
            help,
            span: span.unwrap_or(Span::new(0, 0)),
            excuse: None,
        };

        let findings = vec![(MACHINE_OF_ANOTHER_NODE, swap.finding())];
        let review = linter.review_of(findings, slice::from_ref(new.source));
        swap.excuse = review.excuse(MACHINE_OF_ANOTHER_NODE, swap.span);
        let open = review.report.findings().next().map(describe_finding);
        let open = open.map(|consequence| consequence.about(swap.nodes.clone()));
        Some((swap, open))
    }

    pub(crate) fn finding(&self) -> Finding {
        let subject = |node: &String| Subject::new("node", node);
        Finding::new(subject(&self.nodes[0]), self.span, self.message.clone())
            .affects(self.nodes.iter().map(subject))
            .help(self.help.clone())
    }

    /// Returns whether an allow accepts the new machine of this node.
    pub(super) fn accepts(&self, node: &String) -> bool {
        matches!(self.excuse, Some(Excuse::Allow(_))) && self.nodes.contains(node)
    }
}

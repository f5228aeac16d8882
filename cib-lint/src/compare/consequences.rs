//! The one list of what a change does to a cluster. Every gate reads this list, and asks [`gates::reaction`] what to do with
//! each entry. Only `--fail-on change` and `unknown` look at other parts of the report.
//!
//! `kind` and `gates` define the kinds and that table. Each other part finds the consequences of one subject.
//! A costly search runs only if the gate that asks reacts to its result. `hazards` gives the entries for `--fix` and cib-gen their
//! public names.
//!
//! Like `--baseline`, the list asks the linter's `core_checks::changes` which nodes are worse, and `known` which findings are new.
//! Each setting in `cib-model/facts/` says in `read_by` which event reads it. Single failures are simulated for the resources whose
//! recovery settings change, and a changed setting that nothing reads is listed as not checked.
//!
//! The cautions of a review are worded in `concerns`, and its gaps in `notes`; its headline, body and JSON all read these.

mod corosync;
mod dependencies;
mod failures;
mod fenced_nodes;
pub(super) mod fencing;
pub(super) mod findings;
pub(crate) mod gates;
mod harms;
mod interruptions;
mod kind;
pub(super) mod machines;
mod parameters;
mod partition;
mod predictions;
pub(super) mod quorum;
pub(super) mod regressions;
pub(crate) mod splits;
pub(super) mod swap;
mod taken_machines;
pub(super) mod unstarted;

use cib_model::Cluster;
use cib_model::diff::Diff;
use cib_model::internal::{Phase, Prediction};
use cib_model::secrets::Secrets;
use cib_model::value::DateTime;
use cib_rules::Severity;
use serde::{Serialize, Serializer};

use self::gates::{ChangeGate, Reaction, reaction};
pub use self::kind::ConsequenceKind;
pub(super) use self::kind::ReportedAs;
use self::regressions::Regressions;
use self::swap::Swap;
use super::{DiffReport, Object};
use crate::linter::analysis::after_maintenance;
use crate::linter::project::Project;
use crate::linter::{Config, Linter};
use ConsequenceKind as Kind;

/// The maximum number of names in a message.
pub(super) const MAX_NAMES: usize = 6;

/// Something that is worse or better with the new configuration.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Consequence {
    /// The kind. For something that is better, it is the harm that ends.
    pub kind: ConsequenceKind,
    /// The description.
    pub message: String,
    /// The rule of a finding.
    pub rule: Option<&'static str>,
    /// The severity of a finding.
    pub severity: Option<Severity>,
    /// The severity that the lint shows for a finding, if that is higher.
    #[serde(skip)]
    pub(super) raised_severity: Option<Severity>,
    /// The id of the subject of a finding.
    #[serde(skip)]
    pub subject: Option<String>,
    /// The nodes whose fencing changes, that are fenced, or that a finding is about.
    pub nodes: Vec<String>,
    /// For nodes whose fencing is worse, the [rules](crate::NodeVerdict::rules) of their new verdicts.
    pub rules: Vec<&'static str>,
    /// A description with its cause, which replaces the message where no changes and actions are shown.
    #[serde(skip)]
    pub(crate) explanation: Option<String>,
    /// The way to avoid it.
    #[serde(skip)]
    pub(crate) help: Option<String>,
    #[serde(skip)]
    pub(super) listing: Listing,
}

/// The way in which the text and Markdown formats list a consequence. JSON and plans have each on its own.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Listing {
    Alone,
    /// This sentence describes the failures of several members of a group, and replaces their messages.
    ForGroup(String),
    /// The finding also stands for one of this rule.
    WithRule(&'static str),
    /// The line of another consequence covers this one.
    Covered,
    /// No format has it, because the report describes the same event in another way.
    Absent,
}

impl Consequence {
    pub(super) fn new(kind: Kind, message: String) -> Self {
        Self {
            kind,
            message,
            rule: None,
            severity: None,
            raised_severity: None,
            subject: None,
            nodes: Vec::new(),
            rules: Vec::new(),
            explanation: None,
            help: None,
            listing: Listing::Alone,
        }
    }

    fn about(self, nodes: Vec<String>) -> Self {
        Self { nodes, ..self }
    }

    fn with_help(self, help: Option<String>) -> Self {
        Self { help, ..self }
    }

    /// Returns the message, followed by the help.
    fn with_remedy(&self) -> String {
        match &self.help {
            Some(help) => format!("{}; {help}", self.message),
            None => self.message.clone(),
        }
    }

    /// Returns whether a report lists it as worse than before.
    pub(crate) fn is_listed(&self) -> bool {
        self.kind.reported_as().is_some() && self.listing != Listing::Absent
    }

    fn redact(&mut self, secrets: &Secrets<'_>) {
        let optional = self.explanation.iter_mut().chain(&mut self.help);
        for text in optional.chain([&mut self.message]) {
            secrets.hide_in_message(text);
        }
        if let Listing::ForGroup(sentence) = &mut self.listing {
            secrets.hide_in_message(sentence);
        }
        for name in self.nodes.iter_mut().chain(&mut self.subject) {
            secrets.hide_in_value(name);
        }
    }
}

/// A change, with the results from which its consequences follow.
pub(super) struct Evidence<'e, 'o, 'n> {
    pub(super) old: &'e Project<'o>,
    pub(super) new: &'e Project<'n>,
    pub(super) diff: &'e Diff,
    pub(super) regressions: Regressions,
    pub(super) linter: &'e Linter,
    /// The gate of a program that is about to write the change. `None` for a report.
    pub(super) writer: Option<ChangeGate>,
}

impl Evidence<'_, '_, '_> {
    fn config(&self) -> &Config {
        self.linter.config()
    }

    fn now(&self) -> DateTime {
        // Without a time, no failure has expired.
        self.config().now.unwrap_or(DateTime::from_epoch_seconds(0))
    }

    /// Returns whether one of the gates that will read the list reacts to a kind. Otherwise a costly search is skipped.
    fn needs(&self, kind: Kind) -> bool {
        let mut gates = ChangeGate::OF_REPORTS.iter().chain(&self.writer);
        gates.any(|gate| reaction(*gate, kind) != Reaction::Pass)
    }

    /// Calls `find` with the old and the new cluster, in the state of one phase.
    fn in_phase<T>(
        &self,
        prediction: Prediction<'_>,
        find: impl FnOnce([&Cluster<'_>; 2]) -> T,
    ) -> T {
        let clusters = [self.old.cluster, self.new.cluster];
        match prediction.phase {
            Phase::AfterMaintenance => after_maintenance(clusters, self.config(), find),
            Phase::Now | Phase::WithAllNodes => find(clusters),
        }
    }
}

impl DiffReport {
    /// Adds the consequences to a report that has its changes and actions.
    pub(super) fn add_consequences(&mut self, change: Evidence<'_, '_, '_>) {
        let Evidence { old, new, diff, .. } = change;
        let taken = taken_machines::find(old.cluster, new.cluster);
        // The settings of a repository can accept a swap. A program that writes the change has none.
        let swap = match change.writer {
            None => Swap::find(&taken, new, change.linter),
            Some(_) => None,
        };
        let (swap, swap_finding) = swap.unzip();

        let is_written = self.has_changes() || change.writer.is_some();
        let mut all = Vec::from_iter(partition::find(old.cluster).filter(|_| is_written));
        if self.changes.iter().any(|it| it.object == Object::File) {
            all.extend(corosync::find(old, new));
        }
        all.extend(taken.iter().map(taken_machines::TakenMachine::describe));
        all.extend(fenced_nodes::find(&change, &self.changes));
        all.extend(harms::stops_by_hand(
            old,
            new,
            &change.config().diff_options(),
        ));
        all.extend(harms::immediate(diff, old, new));
        all.extend(unstarted::find(diff));
        if change.writer.is_none() {
            all.extend(dependencies::find(
                [old.cluster, new.cluster],
                &diff.changes,
            ));
        }
        all.extend(interruptions::of_services(&change));
        all.extend(interruptions::disruption(self));
        all.extend(interruptions::side_effects(self));
        all.extend(splits::find(&change.regressions));
        all.extend(predictions::gaps(&change));

        let Regressions {
            worse,
            mut better,
            retargets,
            ..
        } = change.regressions;
        all.extend(worse);
        let is_accepted = |node| swap.as_ref().is_some_and(|swap| swap.accepts(node));
        let open = retargets.iter().filter(|it| !is_accepted(&it.node));
        all.extend(open.map(machines::Retarget::describe));
        for consequence in all.iter_mut().chain(&mut better) {
            consequence.redact(&new.secrets);
        }
        all.extend(swap_finding.flatten());

        // These have no other place in a report.
        let leading = all.iter().filter(|it| {
            matches!(
                it.kind,
                Kind::NoQuorum | Kind::ClusterRestart | Kind::StartsLater
            )
        });
        self.warnings.extend(leading.map(Consequence::with_remedy));
        self.consequences = all;
        self.better = better;
        self.retargets = retargets;
        self.swap = swap;
    }

    /// Returns the outages that were not asked for, what is left unmanaged, the new findings, the nodes that lose fencing, and the failures with a
    /// worse outcome.
    pub fn worse(&self) -> impl Iterator<Item = &Consequence> + Clone {
        self.consequences.iter().filter(|it| it.is_listed())
    }

    pub(super) fn of_kind(&self, kind: Kind) -> impl Iterator<Item = &Consequence> + Clone {
        self.consequences.iter().filter(move |it| it.kind == kind)
    }

    pub(super) fn has(&self, kind: Kind) -> bool {
        self.of_kind(kind).next().is_some()
    }

    /// Returns the consequences to which a gate reacts in one way.
    pub(crate) fn with_reaction(
        &self,
        gate: ChangeGate,
        wanted: Reaction,
    ) -> impl Iterator<Item = &Consequence> + Clone {
        let all = self.consequences.iter();
        all.filter(move |it| reaction(gate, it.kind) == wanted)
    }

    pub(super) fn fails(&self, gate: ChangeGate) -> bool {
        self.with_reaction(gate, Reaction::Fail).next().is_some()
    }
}

/// Writes the consequences that a report lists as worse.
pub(super) fn serialize_listed<S: Serializer>(
    all: &[Consequence],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(all.iter().filter(|it| it.is_listed()))
}

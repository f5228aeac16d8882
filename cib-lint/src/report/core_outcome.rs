//! The results of the four core checks, with which every report ends.

use std::collections::BTreeSet;

use cib_model::secrets::Secrets;
use cib_rules::internal::CoreCheck;
pub(crate) use cib_rules::internal::Words;

use super::core_reason::{Concerned, DECLARE, Reason};
use super::core_status::Status;
use super::ids::FindingId;

/// The result of one core check for one cluster.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub struct CoreOutcome {
    /// Whether the check has passed.
    pub status: Status,
    /// A clause that explains the status. For a pass, its risks, and the condition on which it holds.
    pub reason: Option<String>,
    /// The one thing to do about it.
    pub help: Option<String>,
    /// For a pass, what the files show, such as "all 3 nodes can be fenced".
    #[serde(default)]
    pub evidence: Option<String>,
    #[serde(skip)]
    pub(crate) basis: Basis,
}

/// The values from which the texts of a [`CoreOutcome`] are written. Decisions read these, and never the texts.
#[derive(Debug, Clone, Default)]
pub(crate) struct Basis {
    pub(crate) reason: Reason,
    pub(crate) concerned: Concerned,
    /// The findings that decide the result, or put a pass at risk. The first is the one to correct first.
    pub(crate) causes: Vec<CoreCause>,
    /// The clause that states the worst of these findings, unless the reason does.
    pub(crate) fact: Option<String>,
    /// The condition on which a pass holds, apart from the votes.
    pub(crate) condition: Option<String>,
    /// What `corosync.conf` is assumed to have, if a pass rests on that.
    pub(crate) assumed_aid: Option<&'static str>,
    /// Whether the setting `whole-cluster` could answer the check.
    pub(crate) needs_whole_cluster: bool,
}

#[derive(Debug, Clone)]
pub(crate) struct CoreCause {
    pub(crate) id: FindingId,
    pub(crate) rule: &'static str,
    /// Whether the line of the check describes this finding, and not only another one.
    pub(crate) is_stated: bool,
}

impl Basis {
    /// Returns the clauses that say on what a pass depends.
    pub(crate) fn conditions(&self) -> impl Iterator<Item = String> {
        let aid = self
            .assumed_aid
            .map(|aid| format!("assumes that corosync.conf has {aid}"));
        self.condition.clone().into_iter().chain(aid)
    }
}

/// The basis is not serialized, and a deserialized outcome must equal its original.
impl PartialEq for Basis {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Basis {}

impl From<Reason> for CoreOutcome {
    fn from(reason: Reason) -> Self {
        Self::new(reason, Concerned::default())
    }
}

impl CoreOutcome {
    pub(crate) fn new(reason: Reason, concerned: Concerned) -> Self {
        Self {
            status: reason.status(),
            reason: reason.describe(&concerned),
            help: reason.help(&concerned),
            evidence: None,
            basis: Basis {
                reason,
                concerned,
                ..Basis::default()
            },
        }
    }

    pub(crate) fn about_nodes(reason: Reason, nodes: BTreeSet<String>) -> Self {
        let devices = BTreeSet::new();
        Self::new(reason, Concerned { nodes, devices })
    }

    pub(crate) fn about_devices(reason: Reason, devices: BTreeSet<String>) -> Self {
        let nodes = BTreeSet::new();
        Self::new(reason, Concerned { nodes, devices })
    }

    pub(crate) fn about_device(reason: Reason, id: &str) -> Self {
        Self::about_devices(reason, [id.to_owned()].into())
    }

    /// Creates a pass. There is none without evidence.
    pub(crate) fn passed(evidence: String) -> Self {
        Self {
            status: Status::Passed,
            evidence: Some(evidence),
            ..Reason::Explained.into()
        }
    }

    /// Adds the condition on which a pass holds.
    pub(crate) fn set_condition(&mut self, condition: String) {
        self.basis.condition = Some(condition);
        self.write_reason();
    }

    /// Writes the reason from the fact and the conditions.
    pub(crate) fn write_reason(&mut self) {
        let fact = self.basis.fact.clone().into_iter();
        let clauses: Vec<_> = fact.chain(self.basis.conditions()).collect();
        self.reason = (!clauses.is_empty()).then(|| clauses.join("; "));
    }

    /// Returns the reason and the help as one text.
    pub(crate) fn details(&self) -> String {
        let parts: Vec<_> = self
            .reason
            .iter()
            .chain(&self.help)
            .map(String::as_str)
            .collect();
        parts.join("; ")
    }

    /// Returns the result in words for people, which distinguish more than the status does.
    pub(crate) fn label(&self) -> &'static str {
        if self.is_at_risk() {
            "passed, at risk"
        } else if self.lacks_only_votes() {
            "partly checked"
        } else {
            self.status.label()
        }
    }

    /// Returns whether the check passes despite a finding.
    pub(crate) fn is_at_risk(&self) -> bool {
        self.status == Status::Passed && !self.basis.causes.is_empty()
    }

    pub(crate) fn lacks_only_votes(&self) -> bool {
        matches!(self.basis.reason, Reason::OnlyPolicy { .. })
    }

    pub(crate) fn is_excerpt(&self) -> bool {
        self.basis.reason == Reason::Excerpt
    }

    /// Returns whether the check was not made, although all input was read. Unread input has its own messages.
    pub(crate) fn is_undecided(&self) -> bool {
        self.status == Status::NotChecked && self.basis.reason != Reason::Unread
    }

    pub(crate) fn redact(&mut self, secrets: &Secrets<'_>) {
        for text in self
            .reason
            .iter_mut()
            .chain(&mut self.evidence)
            .chain(&mut self.help)
        {
            secrets.hide_in_message(text);
        }
        if let Reason::RuleGaveUp { reason, .. } = &mut self.basis.reason {
            secrets.hide_in_message(reason);
        }
        self.basis.concerned.redact(secrets);
    }
}

/// The outcome of each check, in the order of [`CoreCheck::ALL`].
#[derive(Debug, Clone)]
pub(crate) struct CoreOutcomes(pub(crate) [CoreOutcome; 4]);

impl CoreOutcomes {
    pub(crate) fn unread() -> Self {
        Self(CoreCheck::ALL.map(|_| Reason::Unread.into()))
    }

    /// Returns whether the files have no fence device, and cannot show that the cluster has none.
    pub(crate) fn lack_devices(&self) -> bool {
        let [_, _, connections, _] = &self.0;
        matches!(connections.basis.reason, Reason::NoCib | Reason::Excerpt)
    }

    /// Says how a hand-written crm file can be completed without an export. `offers_setting` allows the advice to set
    /// `whole-cluster`.
    pub(crate) fn advise_for_crm_file(&mut self, offers_setting: bool) {
        let may_be_declared = offers_setting && self.0.iter().any(CoreOutcome::is_excerpt);
        for outcome in &mut self.0 {
            let lacks_nodes = matches!(outcome.basis.reason, Reason::UnlistedNodes { .. });
            if may_be_declared && (lacks_nodes || outcome.is_excerpt()) {
                outcome.basis.needs_whole_cluster = true;
                outcome.help = Some(DECLARE.to_owned());
            } else if lacks_nodes {
                let help = "pass a corosync.conf that names the nodes, or `cibadmin --query`";
                outcome.help = Some(help.to_owned());
            }
        }
    }

    pub(crate) fn redacted(mut self, secrets: &Secrets<'_>) -> Self {
        for outcome in &mut self.0 {
            outcome.redact(secrets);
        }
        self
    }
}

//! The results of the four core checks, with which every report ends.

use cib_model::secrets::Secrets;
use cib_rules::internal::CoreCheck;
pub(crate) use cib_rules::internal::Words;

/// The result of a core check, in the order of the reports.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Status {
    /// Something does not work, or endangers data.
    Failed,
    /// The files show that it works.
    Passed,
    /// There is nothing to check, such as connections in a cluster that has only SBD.
    NotApplicable,
    /// The files have too little information, or can neither confirm nor rule out a finding.
    NotChecked,
    /// The user has selected other rules. This is shown as "not checked", but does not fail `--strict`.
    NotSelected,
}

impl std::fmt::Display for Status {
    /// Writes the name that it is serialized with.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        serde::Serialize::serialize(self, f)
    }
}

impl Status {
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Failed => "FAILED",
            Self::Passed => "passed",
            Self::NotApplicable => "does not apply",
            Self::NotChecked | Self::NotSelected => "not checked",
        }
    }

    /// Returns the name in JSON.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::Passed => "passed",
            Self::NotApplicable => "not-applicable",
            Self::NotChecked | Self::NotSelected => "not-checked",
        }
    }
}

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
}

impl CoreOutcome {
    /// The reason for a script or a section of a CIB.
    pub(crate) const EXCERPT: &str = "the file may be only a part of the configuration";

    /// The help if the input lacks a part or a value.
    pub(crate) const QUERY: &str = "pass the whole CIB, from `cibadmin --query`";

    /// The help if a hand-written crm file may lack a part.
    pub(crate) const DECLARE: &str = "set `whole-cluster = true` in cib-lint.toml if the crm files of the folder are complete, \
        or pass `cibadmin --query`";

    /// The help for an agent whose metadata is not bundled.
    pub(crate) const INSTALLED_AGENTS: &str = "run `cib-lint --installed-agents` on a node";

    /// The help if only the CIB's part of quorum was checked.
    pub(crate) const VOTES: &str = "for the votes, also pass corosync.conf";

    /// The help for a disputed node, until the help of the responsible finding replaces it.
    pub(crate) const DISPUTE: &str = "check that the CIB and corosync.conf have the same nodes";

    /// The start of the reason if the nodes are unknown.
    pub(crate) const UNLISTED: &str = "the nodes are not listed";

    pub(crate) fn new(status: Status, reason: impl Into<String>) -> Self {
        Self {
            status,
            reason: Some(reason.into()),
            help: None,
            evidence: None,
        }
    }

    /// Creates a pass. There is none without evidence.
    pub(crate) fn passed(evidence: String) -> Self {
        Self {
            status: Status::Passed,
            reason: None,
            help: None,
            evidence: Some(evidence),
        }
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

    pub(crate) fn excerpt() -> Self {
        Self::new(Status::NotChecked, Self::EXCERPT).help(Self::QUERY)
    }

    pub(crate) fn lacks_only_votes(&self) -> bool {
        self.help.as_deref() == Some(Self::VOTES)
    }

    pub(crate) fn is_excerpt(&self) -> bool {
        self.reason.as_deref() == Some(Self::EXCERPT)
    }

    pub(crate) fn unread() -> Self {
        Self::new(Status::NotChecked, "part of the input was not read")
            .help("correct the input, or check the output of `cibadmin --query`")
    }

    pub(crate) fn help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }
}

/// The outcome of each check, in the order of [`CoreCheck::ALL`].
#[derive(Debug, Clone)]
pub(crate) struct CoreOutcomes(pub(crate) [CoreOutcome; 4]);

impl CoreOutcomes {
    pub(crate) fn unread() -> Self {
        Self(CoreCheck::ALL.map(|_| CoreOutcome::unread()))
    }

    /// Says how a hand-written crm file can be completed without an export.
    pub(crate) fn advise_for_crm_file(&mut self, is_declared_whole: bool) {
        let may_be_declared = !is_declared_whole && self.0.iter().any(CoreOutcome::is_excerpt);
        for outcome in &mut self.0 {
            let reason = outcome.reason.as_deref().unwrap_or_default();
            let lacks_nodes = reason.starts_with(CoreOutcome::UNLISTED);
            if may_be_declared && (lacks_nodes || outcome.is_excerpt()) {
                outcome.help = Some(CoreOutcome::DECLARE.to_owned());
            } else if lacks_nodes {
                let help = "pass a corosync.conf that names the nodes, or `cibadmin --query`";
                outcome.help = Some(help.to_owned());
            }
        }
    }

    pub(crate) fn redacted(mut self, secrets: &Secrets<'_>) -> Self {
        for outcome in &mut self.0 {
            for text in outcome.reason.iter_mut().chain(&mut outcome.evidence) {
                secrets.hide_in_message(text);
            }
        }
        self
    }
}

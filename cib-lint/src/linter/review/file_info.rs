//! What a review knows about a file besides its public findings: its cluster, the records, and the offending values.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::internal::ReleaseOrigin;
use cib_model::secrets::{Secrets, masked_text};
use cib_model::text::{Language, quote_value};
use cib_model::{SourceFile, Span, Version};
use cib_rules::{Area, CoreCheck, Severity};

use crate::linter::core_checks::changes::Decline;
use crate::linter::core_checks::verdict::NodeVerdict;
use crate::report::ReportedFinding;
use crate::report::core_outcome::{CoreOutcomes, Status};
use crate::report::identity::Identity;
use crate::report::state::State;
use crate::text::stable_hash;

/// The maximum number of bytes of a span that are hashed.
const MAX_VALUE_BYTES: usize = 1000;

/// The private counterpart of a [`FileReport`](crate::report::FileReport), which is released and can get no further field.
#[derive(Debug, Clone, Default)]
pub(crate) struct FileInfo {
    /// The report index of the main file of its cluster: the CIB, if there is one.
    pub(crate) main_file: usize,
    /// The cluster that the file configures. Empty unless the file is a CIB.
    pub(crate) identity: Identity,
    /// The release of Pacemaker that was assumed. `None` unless the file is a readable CIB.
    pub(crate) release: Option<(Version, ReleaseOrigin)>,
    /// The tool whose syntax the file uses. `None` for XML and for daemon configuration files.
    pub(crate) language: Option<Language>,
    /// Whether the file is a part of an Ansible play, so that other clusters can have it too.
    pub(crate) is_of_play: bool,
    /// The results of the core checks, apart from the findings. `None` unless it is the main file.
    pub(crate) core: Option<CoreOutcomes>,
    /// The verdict on each node. Empty unless it is the main file, and the nodes are listed or named.
    pub(crate) verdicts: Vec<NodeVerdict>,
    /// The nodes without a device, for which the settings accept or ignore `node-without-fencing`.
    pub(crate) excused_nodes: Vec<(String, Excuse)>,
    /// What a baseline says about the cluster. `None` unless it is the main file, and a baseline was applied.
    pub(crate) past: Option<Past>,
    /// The areas that were checked in its cluster. Empty unless it is the main file.
    pub(crate) areas: Vec<Area>,
    /// The part of its cluster's budget that trials have used for this file.
    pub(crate) work: usize,
    /// The value of `cib-last-written`: the local time of a node, without a zone.
    pub(crate) last_written: Option<String>,
    /// The nodes that are offline according to the status section.
    pub(crate) offline_nodes: BTreeSet<String>,
    /// The profiles that were checked, or the one that would fit.
    pub(crate) profile_note: Option<String>,
    /// The release and the verdict on fencing, if the command has computed them for a table of clusters.
    pub(crate) release_and_fencing: Option<[String; 2]>,
    /// The hash of the text at each span with a finding, sorted by span.
    values: Vec<(Span, u64)>,
}

/// The entry of the settings, or the comment, because of which a finding does not fail the run.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Excuse {
    /// An allow with this reason.
    Allow(String),
    Ignore,
    Severity,
}

impl Excuse {
    /// Returns `None` for a warning or error that is open, or that a baseline has.
    pub(crate) fn of(finding: &ReportedFinding) -> Option<Self> {
        match &finding.state {
            State::Accepted { reason } => Some(Self::Allow(reason.clone())),
            State::Ignored => Some(Self::Ignore),
            _ => (finding.severity == Severity::Info).then_some(Self::Severity),
        }
    }

    /// Returns a clause that names the entry.
    pub(crate) fn describe(&self, rule: &str) -> String {
        match self {
            Self::Allow(reason) => format!(
                "an allow accepts `{rule}`, with the reason {}",
                quote_value(reason)
            ),
            Self::Ignore => format!("`ignore` or `select` leaves out `{rule}`"),
            Self::Severity => format!("`severity` lowers `{rule}` to an info"),
        }
    }
}

/// The state of a cluster in a baseline.
#[derive(Debug, Clone, Default)]
pub(crate) struct Past {
    /// Whether the baseline has the cluster.
    pub(crate) is_paired: bool,
    /// Whether the baseline is a saved report, which lacks the files.
    pub(crate) is_saved: bool,
    /// The result of each core check, if the baseline has them.
    pub(crate) checks: Option<[Status; 4]>,
    /// The number of its findings that no longer occur.
    pub(crate) solved: usize,
    /// The nodes whose fencing is now worse.
    pub(crate) worse_nodes: BTreeMap<Decline, Vec<String>>,
}

impl Past {
    pub(crate) fn status(&self, check: CoreCheck) -> Option<Status> {
        let index = CoreCheck::ALL.iter().position(|own| *own == check)?;
        Some(self.checks?[index])
    }
}

impl FileInfo {
    pub(crate) fn new(main_file: usize) -> Self {
        Self {
            main_file,
            ..Self::default()
        }
    }

    /// Returns whether this is the main file of a cluster, and not of a part without nodes and devices, such as a template
    /// of `corosync.conf`.
    pub(crate) fn is_cluster(&self) -> bool {
        let has_nodes = !self.verdicts.is_empty();
        self.core
            .as_ref()
            .is_some_and(|core| has_nodes || !core.lack_devices())
    }

    /// Hashes the text that each finding points at. Secrets are masked first: a hash would reveal a short password.
    pub(crate) fn hash_values(
        &mut self,
        findings: &[ReportedFinding],
        source: &SourceFile,
        secrets: &Secrets<'_>,
    ) {
        if findings
            .iter()
            .all(|finding| finding.state == State::Ignored)
        {
            return;
        }

        let text = masked_text(source);
        let located = findings
            .iter()
            .filter(|finding| finding.state != State::Ignored);
        let values = located.map(|finding| {
            let span = finding.primary.span;
            let value = text.get(span.range()).unwrap_or_default();
            let value = value.char_indices();
            let mut value: String = value
                .take_while(|(at, _)| *at < MAX_VALUE_BYTES)
                .map(|(_, character)| character)
                .collect();
            secrets.hide_in_value(&mut value);
            // Ignore whitespace, and the length of masked secrets.
            let words = value.split(|c: char| c.is_whitespace() || c == '*');
            (span, stable_hash::hash(words.filter(|it| !it.is_empty())))
        });
        self.values = values.collect();
        self.values.sort_unstable();
    }

    /// Returns the fingerprint of the offending value, such as `crm:85944171f73967e8`. Only fingerprints with the same prefix
    /// can be compared.
    pub(crate) fn fingerprint(&self, finding: &ReportedFinding) -> Option<String> {
        let span = finding.primary.span;
        let index = self.values.binary_search_by_key(&span, |(span, _)| *span);
        let (_, hash) = self.values.get(index.ok()?)?;
        let syntax = match self.language {
            Some(Language::Crm) => "crm",
            Some(Language::Pcs) => "pcs",
            _ => "native",
        };
        Some(format!("{syntax}:{hash:016x}"))
    }
}

//! Runs the rules on source files and builds the report.
//!
//! [`Linter::review`] has the steps: the rules with the causes of their findings, the allows, and the previews of what
//! remains. [`loading`] parses one source, and [`running`] calls the rules.
//!
//! | module | contents |
//! |---|---|
//! | `project` | loads a cluster for the other reports |
//! | `checks` | a team's own checks |
//! | `trial` | applies edits to a copy, and defines what counts as harm |
//! | `causes`, `revealed` | the findings that follow from others, and those that a broken device hides |
//! | `preview` | judges each suggestion |
//! | `suppress` | allows and baselines |

mod alternatives;
mod causes;
#[cfg_attr(
    not(feature = "settings"),
    allow(dead_code, reason = "only the settings file defines checks")
)]
pub(crate) mod checks;
mod commands;
pub(crate) mod config;
mod continuation;
mod core_checks;
pub(crate) mod diagnostic;
mod loading;
pub(crate) mod preview;
pub(crate) mod project;
mod read_errors;
mod related;
mod revealed;
mod role;
mod running;
pub(crate) mod selector;
pub(crate) mod suppress;
mod survey;
pub(crate) mod threads;
pub(crate) mod trial;
pub(crate) mod verdict;

use std::collections::BTreeMap;

use cib_model::SourceFile;
use cib_model::input::{FileId, FileKind};
use cib_model::internal::Play;
use cib_model::secrets::Secrets;
use cib_rules::Rule;
use cib_rules::finding::Finding;
pub use config::Config;
use diagnostic::Diagnostic;
use loading::placeholder_cib;
use preview::Previews;
use related::RelatedFiles;
use survey::{CibInfo, Wanted};

use crate::linter::suppress::review::{Origin, Review};
use crate::linter::threads::Processors;
use crate::report::not_checked::{syntax, unjudged};
use crate::report::record::State;
use crate::report::{FileReport, Report, ReportedFinding};

type Diagnostics = Vec<Diagnostic>;

/// Runs rules over configurations.
#[derive(Debug, Default)]
pub struct Linter {
    config: Config,
    processors: Processors,
    /// Whether only the location, severity and message of each finding are needed.
    is_brief: bool,
    previews: Previews,
}

impl Linter {
    /// Creates a linter with these settings.
    pub fn new(config: Config) -> Self {
        Self {
            config,
            ..Self::default()
        }
    }

    /// Declares that nothing else is linted at the same time, so that this linter may use all processors.
    #[cfg(feature = "cli")]
    pub(crate) fn with_all_processors(mut self) -> Self {
        self.processors.are_idle = true;
        self
    }

    /// Skips the help, fix and related locations of findings, for output that does not show them.
    #[cfg(feature = "cli")]
    pub(crate) fn without_details(mut self) -> Self {
        self.is_brief = true;
        self.with_previews(Previews::None)
    }

    /// Limits the work on suggestions to those that the output shows.
    pub(crate) fn with_previews(mut self, previews: Previews) -> Self {
        self.previews = previews;
        self
    }

    /// Returns a linter with the same settings, for findings whose help is not shown.
    pub(crate) fn without_previews(&self) -> Self {
        Self::new(self.config.clone()).with_previews(Previews::None)
    }

    /// Returns whether the output shows suggestions and fixes.
    #[cfg(feature = "cli")]
    pub(crate) fn has_previews(&self) -> bool {
        self.previews != Previews::None
    }

    pub(crate) fn is_brief(&self) -> bool {
        self.is_brief
    }

    pub(crate) fn is_enabled(&self, rule: &str) -> bool {
        self.config.rules.iter().any(|own| own.id == rule)
    }

    pub(crate) fn config(&self) -> &Config {
        &self.config
    }

    /// Lints one source. Never fails: a text that cannot be parsed produces a finding. Only
    /// [`review`](Self::review) also tells what was not checked.
    pub fn lint(&self, source: &SourceFile) -> Report {
        self.lint_cluster(std::slice::from_ref(source))
    }

    /// Lints the files of one cluster: its CIB and related files, in any order. They are identified by content
    /// ([`FileKind`]).
    ///
    /// If there are several CIBs, each is a separate cluster. The other files cannot be assigned to one of them, and
    /// are checked without a CIB.
    ///
    /// Accepted findings are left out; [`review`](Self::review) returns them too.
    pub fn lint_cluster(&self, sources: &[SourceFile]) -> Report {
        let mut review = self.open_findings(sources);
        review.add_previews(self.previews(&review, 0, sources, None));
        review.report
    }

    /// Returns the findings that are not accepted, with their proposals, but without causes and core checks.
    pub(crate) fn open_findings(&self, sources: &[SourceFile]) -> Review {
        self.filter(
            self.lint_unfiltered(sources, None, Wanted::default()),
            sources,
            None,
        )
    }

    /// Lints the files of one cluster like [`lint_cluster`](Self::lint_cluster), and also returns the findings accepted
    /// by [`Config::allows`] or by comments in the files.
    ///
    /// With [`Config::standard`], this is the lint of the command. [`Review::outcome`] tells whether it has passed.
    pub fn review(&self, sources: &[SourceFile]) -> Review {
        self.review_with_play(sources, None)
    }

    /// Like [`Self::review`]. With a play, the only source is its joined text.
    pub(crate) fn review_with_play(&self, sources: &[SourceFile], play: Option<&Play>) -> Review {
        let mut review = self.review_before_previews(sources, play);
        review.add_previews(self.previews(&review, 0, sources, play));
        review
    }

    /// Like [`review`](Self::review), for callers that apply a baseline before they ask for [`previews`](Self::previews).
    pub(crate) fn review_before_previews(
        &self,
        sources: &[SourceFile],
        play: Option<&Play>,
    ) -> Review {
        /// Up to this size, even a brief report says which findings follow from others.
        const SMALL: usize = 1 << 17;
        let wanted = Wanted {
            causes: !self.is_brief || sources.iter().all(|source| source.text().len() <= SMALL),
            core_checks: true,
        };
        self.filter(self.lint_unfiltered(sources, play, wanted), sources, play)
    }

    /// Returns all findings, accepted or not, and the record of what was not checked.
    fn lint_unfiltered(
        &self,
        sources: &[SourceFile],
        play: Option<&Play>,
        wanted: Wanted,
    ) -> Review {
        let is_cib = |at: &usize| FileKind::is_read_as_cib(&sources[*at]);
        let (cibs, others): (Vec<_>, Vec<_>) = (0..sources.len()).partition(is_cib);
        let main_file = match cibs[..] {
            [cib] => cib,
            _ => others.first().copied().unwrap_or_default(),
        };
        let mut review = Review::default();
        review.report.rules.clone_from(&self.config.rules);
        for source in sources {
            review.origins.push(Origin::new(main_file));
            review.report.files.push(FileReport {
                name: source.name().to_owned(),
                findings: Vec::new(),
            });
        }
        let related = RelatedFiles::with_play(sources, play);
        let secrets = Secrets::of(sources);
        let none = RelatedFiles::default();
        let mut clusters = Vec::new();
        if let [cib] = cibs[..] {
            clusters.push((Some(cib), &related));
        } else {
            // Nothing tells to which of several CIBs the other files belong.
            for cib in cibs {
                clusters.push((Some(cib), &none));
            }
            if !others.is_empty() || !related.companions.is_empty() {
                clusters.push((None, &related));
            }
        }
        for (cib, related) in clusters {
            let nothing = placeholder_cib();
            let source = cib.map_or(&nothing, |at| &sources[at]);
            let mut survey = CibInfo::new(wanted);
            let found = self.lint_source(source, related, &mut survey);
            add_findings(found, cib, sources, &secrets, &mut review);
            survey.add_to(&mut review, cib.unwrap_or(main_file), source, &secrets);
        }
        let unread = syntax::companion_entries(sources, &related.companions, &secrets);
        review.not_checked.extend(unread);
        review
            .not_checked
            .extend(syntax::host_entries(sources, &related.hosts, &secrets));
        review.not_checked.extend(unjudged::templates(
            sources,
            &related.companions,
            &related.hosts,
        ));
        for file in &mut review.report.files {
            let findings = &mut file.findings;
            findings.sort_by_cached_key(|finding| (finding.primary.span, finding.rule.id));
        }
        review
    }

    /// Returns the number of threads to use for a file of this size.
    fn threads(&self, source: &SourceFile) -> usize {
        self.processors.threads(source.text().len())
    }

    fn push_if_enabled(&self, findings: &mut Diagnostics, rule: &'static Rule, finding: Finding) {
        if self.is_enabled(rule.id) {
            findings.push(Diagnostic::new(rule, finding));
        }
    }
}

/// Adds the findings of one cluster to the report of each file, and their records to its origin.
fn add_findings(
    found: Vec<Diagnostics>,
    cib: Option<usize>,
    sources: &[SourceFile],
    secrets: &Secrets<'_>,
    review: &mut Review,
) {
    let index_of = |file| match file {
        FileId::Cib => cib,
        FileId::Companion(at) => Some(at).filter(|at| *at < sources.len()),
    };
    let files = &mut review.report.files;
    if let Some(cib) = cib {
        files[cib]
            .findings
            .reserve(found.iter().map(Vec::len).sum());
    }
    let mut records: BTreeMap<usize, Vec<_>> = BTreeMap::new();
    for Diagnostic {
        mut finding,
        mut record,
    } in found.into_iter().flatten()
    {
        let Some(file) = index_of(finding.primary.file) else {
            continue;
        };
        if record.state == State::Open {
            record.plural = finding.plural.take();
            if let Some(plural) = &mut record.plural
                && !secrets.is_empty()
            {
                secrets.hide_in_message(plural.to_mut());
            }
            let source_of = |file| Some(&sources[index_of(file)?]);
            let finding =
                ReportedFinding::new(record.rule, finding, secrets, &sources[file], source_of);
            record.attach_to(&finding);
            files[file].findings.push(finding);
        }
        records.entry(file).or_default().push(record);
    }
    for (file, records) in records {
        review.origins[file].records.extend(records);
    }
}

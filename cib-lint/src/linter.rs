//! Runs the rules on source files and builds the report.
//!
//! This file sorts the sources and collects the findings. [`loading`] parses one source, and [`running`] calls the rules.

mod alternatives;
mod causes;
#[cfg_attr(
    not(feature = "settings"),
    allow(dead_code, reason = "only the settings file defines checks")
)]
pub(crate) mod checks;
mod commands;
mod config;
mod continuation;
pub(crate) mod fix;
mod loading;
pub(crate) mod preview;
pub(crate) mod project;
mod read_errors;
mod related;
mod role;
mod running;
pub(crate) mod selector;
pub(crate) mod suppress;
mod survey;
pub(crate) mod threads;
pub(crate) mod trial;

use cib_model::SourceFile;
use cib_model::input::{FileId, FileKind};
use cib_model::secrets::Secrets;
use cib_rules::Rule;
use cib_rules::finding::Finding;
pub use config::Config;
use foldhash::HashSet;
use loading::placeholder_cib;
use preview::Previews;
use related::RelatedFiles;
use survey::CibInfo;

use crate::linter::suppress::review::{Origin, Review};
use crate::linter::threads::Processors;
use crate::report::links::{FindingId, Links};
use crate::report::not_checked::{syntax, unjudged};
use crate::report::suggestion::Suggestions;
use crate::report::{FileReport, Report, ReportedFinding};

/// Findings, each with the rule that produced it.
type RuleFindings = Vec<(&'static Rule, Finding)>;

/// Runs rules over configurations.
#[derive(Debug, Default)]
pub struct Linter {
    config: Config,
    processors: Processors,
    /// Whether only the location, severity and message of each finding are needed.
    is_brief: bool,
    previews: Previews,
    /// The findings that get no preview, because they are accepted or known.
    hidden: HashSet<FindingId>,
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

    pub(crate) fn is_brief(&self) -> bool {
        self.is_brief
    }

    pub(crate) fn is_enabled(&self, rule: &str) -> bool {
        self.config.rules.iter().any(|own| own.id == rule)
    }

    pub(crate) fn config(&self) -> &Config {
        &self.config
    }

    /// Lints one source. Never fails: a text that cannot be parsed produces a finding.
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
        self.filter(self.lint_unfiltered(sources, false), sources)
            .report
    }

    /// Returns all findings, accepted or not, and the record of what was not checked. `with_causes` also finds
    /// which findings follow from others.
    pub(crate) fn lint_unfiltered(&self, sources: &[SourceFile], with_causes: bool) -> Review {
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
        let related = RelatedFiles::read(sources);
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
            let mut survey = CibInfo::default();
            survey.links = with_causes.then(Links::default);
            self.add_cluster_findings(sources, cib, related, &secrets, survey, &mut review);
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

    /// Lints one CIB with its related files, and adds the findings to the report of each file.
    fn add_cluster_findings(
        &self,
        sources: &[SourceFile],
        cib: Option<usize>,
        related: &RelatedFiles<'_>,
        secrets: &Secrets<'_>,
        mut survey: CibInfo,
        review: &mut Review,
    ) {
        let nothing = placeholder_cib();
        let source = cib.and_then(|at| sources.get(at)).unwrap_or(&nothing);
        let found = self.lint_source(source, related, &mut survey);
        review.not_checked.extend(unjudged::tasks(source));
        review.not_checked.extend(survey.entries(source, secrets));
        if cib.is_some() || review.upgrades.is_empty() {
            review.upgrades.extend(survey.upgrade.take());
            review.rolling_upgrades.extend(survey.rolling_upgrade);
        }
        let files = &mut review.report.files;
        let at = |file| match file {
            FileId::Cib => cib,
            FileId::Companion(at) => Some(at),
        };
        if let Some(file) = cib.and_then(|at| files.get_mut(at)) {
            file.findings.reserve(found.iter().map(Vec::len).sum());
        }
        let mut suggestions = Suggestions::default();
        for (rule, mut finding) in found.into_iter().flatten() {
            let Some(file_index) = at(finding.primary.file) else {
                continue;
            };
            let source_of = |file| at(file).and_then(|at| sources.get(at));
            if let (Some(source), Some(file)) = (sources.get(file_index), files.get_mut(file_index))
            {
                let plural = finding.plural.take();
                let suggestion = survey.suggestions.get(finding.help.as_deref());
                let mut finding = ReportedFinding::new(rule, finding, secrets, source, source_of);
                if let Some(suggestion) = suggestion {
                    finding.help = Some(suggestions.add(suggestion.redacted(secrets)));
                }
                if let (Some(mut plural), Some(links)) = (plural, &mut survey.links) {
                    secrets.hide_in_message(plural.to_mut());
                    links.plurals.insert(FindingId::of(&finding), plural);
                }
                file.findings.push(finding);
            }
        }
        if let Some(cib) = cib
            && let Some(origin) = review.origins.get_mut(cib)
        {
            origin.main_file = cib;
            origin.identity = survey.identity.redacted(secrets);
            origin.profile_note = survey.profile_note;
            origin.language = survey.language;
            origin.last_written = survey.last_written;
            if let Some(time) = &mut origin.last_written {
                secrets.hide_in_value(time);
            }
            origin.links = survey.links.unwrap_or_default();
            origin.links.suggestions = suggestions;
        }
    }

    /// Returns the number of threads to use for a file of this size.
    fn threads(&self, source: &SourceFile) -> usize {
        self.processors.threads(source.text().len())
    }

    fn push_if_enabled(&self, findings: &mut RuleFindings, rule: &'static Rule, finding: Finding) {
        if self.is_enabled(rule.id) {
            findings.push((rule, finding));
        }
    }
}

//! Runs the rules on source files and builds the report.
//!
//! [`clusters`] sorts the sources, [`loading`] or [`translated`] parses each CIB, and [`running`] calls the rules and orders the
//! steps for one CIB. [`run`](crate::run) calls this module for each cluster, and then for the baselines and the previews.
//!
//! | module | contents |
//! |---|---|
//! | `analysis` | a parsed CIB with the results of its rules, which the steps pass on |
//! | `project` | loads a cluster for the other reports |
//! | `diagnostic`, `found`, `survey` | one finding, all findings, and the other facts about a CIB, until they enter the review |
//! | `whole` | joins the crm files of one cluster |
//! | `checks` | a team's own checks |
//! | `trial` | applies edits to a copy, and defines what counts as harm |
//! | `causes`, `revealed` | the findings that follow from others, and those that a broken device hides |
//! | `core_checks` | gives each node its verdict, and answers the four core checks |
//! | `fencing_first` | puts working fencing before a help that needs it |
//! | `review` | the result, and whether it passes. `core_checks`, `preview` and `suppress` add the methods of their steps |
//! | `shared_machines` | compares the clusters of one run with each other |
//! | `pairing`, `known` | find the earlier state of each cluster, and the findings that it had |
//! | `preview` | judges each suggestion |
//! | `allow`, `suppress` | define allows; apply them and baselines |

pub(crate) mod allow;
mod alternatives;
pub(crate) mod analysis;
mod causes;
#[cfg_attr(
    not(feature = "settings"),
    allow(dead_code, reason = "only the settings file defines checks")
)]
pub(crate) mod checks;
mod clusters;
mod commands;
pub(crate) mod config;
mod continuation;
pub(crate) mod core_checks;
pub(crate) mod diagnostic;
mod document;
mod fencing_first;
mod found;
pub(crate) mod known;
mod loading;
pub(crate) mod pairing;
mod pass_options;
mod periods;
pub(crate) mod preview;
pub(crate) mod project;
mod read_errors;
mod related;
mod revealed;
pub(crate) mod review;
mod role;
mod running;
pub(crate) mod selector;
pub(crate) mod shared_machines;
mod shipped_agents;
pub(crate) mod suppress;
mod survey;
pub(crate) mod threads;
mod translated;
pub(crate) mod trial;
pub(crate) mod whole;

use std::sync::OnceLock;

use analysis::AnalysedFile;
use cib_model::internal::Budget;
use cib_model::{Cluster, SourceFile};
use cib_rules::finding::Finding;
use cib_rules::{Rule, Severity};
pub use config::Config;
use diagnostic::Diagnostic;
use foldhash::HashSet;
use pass_options::PassOptions;
use preview::Previews;
use review::Review;
use threads::Processors;

use crate::report::Report;

type Diagnostics = Vec<Diagnostic>;

/// Runs rules over configurations.
#[derive(Debug, Clone, Default)]
pub struct Linter {
    config: Config,
    /// The ids of the rules in `config`.
    enabled: OnceLock<HashSet<&'static str>>,
    processors: Processors,
    /// Whether only the location, severity and message of each finding are needed.
    is_brief: bool,
    previews: Previews,
    /// Whether the caller shows no fix, so that none has to be tried.
    shows_no_fixes: bool,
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

    /// Skips the previews, and in large XML files the details of infos, for output that does not show them.
    #[cfg(feature = "cli")]
    pub(crate) fn without_details(mut self) -> Self {
        self.is_brief = true;
        self.with_previews(Previews::None)
    }

    /// Skips the verification of fixes, for a caller that shows none. This exists for cib-gen.
    #[doc(hidden)]
    #[must_use]
    pub fn without_fixes(mut self) -> Self {
        self.shows_no_fixes = true;
        self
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

    /// Returns whether the output shows the suggestion of a finding with this severity.
    fn shows_remedy(&self, severity: Severity) -> bool {
        self.previews == Previews::All
            || (self.previews != Previews::None && severity > Severity::Info)
    }

    /// Returns whether the output shows the fix of a finding with this severity.
    pub(crate) fn shows_fix(&self, severity: Severity) -> bool {
        !self.shows_no_fixes && self.shows_remedy(severity)
    }

    pub(crate) fn is_brief(&self) -> bool {
        self.is_brief
    }

    pub(crate) fn is_enabled(&self, rule: &str) -> bool {
        let ids = || self.config.rules.iter().map(|own| own.id).collect();
        self.enabled.get_or_init(ids).contains(rule)
    }

    pub(crate) fn config(&self) -> &Config {
        &self.config
    }

    /// Returns the findings with their suggestions. This is quicker than a review, which also has causes and verdicts.
    #[doc(hidden)]
    pub fn report_only(&self, sources: &[SourceFile]) -> Report {
        self.report_of(sources, self.analyse(sources).as_ref())
    }

    /// Like [`report_only`](Self::report_only). `analysed` is as in [`lint_analysed`](Self::lint_analysed).
    pub(crate) fn report_of(
        &self,
        sources: &[SourceFile],
        analysed: Option<&AnalysedFile>,
    ) -> Report {
        let mut review = self.lint_findings_only(sources, analysed);
        review.add_previews(self.previews(&review, 0, sources, analysed));
        review.report
    }

    /// Runs the rules, and applies the allows. The findings have their proposals, but no causes, and the nodes get no verdicts.
    /// `analysed` is as in [`lint_analysed`](Self::lint_analysed).
    pub(crate) fn lint_findings_only(
        &self,
        sources: &[SourceFile],
        analysed: Option<&AnalysedFile>,
    ) -> Review {
        let all = self.find_all(sources, analysed, PassOptions::ONLY_FINDINGS);
        self.apply_settings(all, sources)
    }

    /// Runs the rules, links the causes, judges the nodes, and applies the allows. No suggestion or fix is tried yet.
    pub(crate) fn lint_with_verdicts(&self, sources: &[SourceFile]) -> Review {
        self.lint_analysed(sources, self.analyse(sources).as_ref())
    }

    /// Like [`lint_with_verdicts`](Self::lint_with_verdicts). `analysed` is the result of [`analyse`](Self::analyse) for
    /// these sources.
    pub(crate) fn lint_analysed(
        &self,
        sources: &[SourceFile],
        analysed: Option<&AnalysedFile>,
    ) -> Review {
        let all = self.find_all(sources, analysed, PassOptions::REVIEW);
        self.apply_settings(all, sources)
    }

    /// Returns what is left for trials in a cluster, after the rules and other work. [`Config::drill`] lifts the limit.
    pub(crate) fn budget(&self, cluster: &Cluster<'_>, other_work: usize) -> Budget {
        if self.config.drill {
            Budget::UNLIMITED
        } else {
            Budget::after(cluster, other_work)
        }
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

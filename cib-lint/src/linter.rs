//! Runs the rules on source files and builds the report.
//!
//! Every lint starts at [`Linter::lint`]. From there, [`clusters`] sorts the sources, [`loading`] or [`translated`] picks the
//! XML of each [`LoadedFile`] that the rules see, and [`running`] calls the rules and orders the steps for one CIB.
//! [`run`](crate::run) has the steps that follow.
//!
//! | module | contents |
//! |---|---|
//! | `options` | selects the steps that a caller needs |
//! | `analysis` | a parsed CIB with the results of its rules, which the steps pass on |
//! | `project` | loads a cluster for the other reports |
//! | `diagnostic`, `cluster_findings`, `survey` | one finding, all findings, and the other facts about a CIB, until they enter the review |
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
mod cluster_findings;
mod clusters;
mod commands;
pub(crate) mod config;
mod continuation;
pub(crate) mod core_checks;
pub(crate) mod diagnostic;
mod document;
mod fencing_first;
pub(crate) mod known;
mod loading;
mod options;
pub(crate) mod pairing;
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

use analysis::LoadedFile;
use cib_model::internal::Budget;
use cib_model::{Cluster, SourceFile};
use cib_rules::Rule;
use cib_rules::finding::Finding;
pub use config::Config;
use diagnostic::Diagnostic;
use foldhash::HashSet;
pub use options::{Detail, LintOptions};
#[cfg(feature = "archives")]
pub(crate) use read_errors::foreign_xml;
use review::Review;
use threads::Processors;

type Diagnostics = Vec<Diagnostic>;

/// Runs rules over configurations.
#[derive(Debug, Clone, Default)]
pub struct Linter {
    config: Config,
    /// The ids of the rules in `config`.
    enabled: OnceLock<HashSet<&'static str>>,
    processors: Processors,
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

    pub(crate) fn is_enabled(&self, rule: &str) -> bool {
        let ids = || self.config.rules.iter().map(|own| own.id).collect();
        self.enabled.get_or_init(ids).contains(rule)
    }

    pub(crate) fn config(&self) -> &Config {
        &self.config
    }

    /// Runs the rules on some files, takes the further steps that `options` select, and applies the allows.
    /// [`review`](Self::review) adds the steps of a whole [run](crate::run), and is what other programs should call.
    ///
    /// `loaded` is the CIB among the sources, if the caller keeps it for further steps.
    #[doc(hidden)]
    pub fn lint(
        &self,
        sources: &[SourceFile],
        loaded: Option<&LoadedFile>,
        options: LintOptions,
    ) -> Review {
        let loaded = loaded.cloned().or_else(|| self.load(sources));
        let mut review = self.lint_clusters(sources, loaded.as_ref(), options);
        if options.detail != Detail::Brief {
            review.compute_fingerprints(sources);
        }
        self.apply_settings(&mut review, sources);
        if options.tries_suggestions {
            review.add_previews(self.previews(
                &review,
                0,
                sources,
                loaded.as_ref(),
                options.detail,
            ));
        }
        review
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

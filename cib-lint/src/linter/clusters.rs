//! Sorts the sources into clusters, lints each, and collects the findings by file.

use std::collections::BTreeSet;

use cib_model::SourceFile;
use cib_model::input::{FileId, FileKind};
use cib_model::internal::StableSort as _;
use cib_model::secrets::Secrets;
use cib_rules::Rule;
use cib_rules::finding::Finding;
use cib_rules::internal::Classification;
use foldhash::{HashMap, HashSet};

use super::Linter;
use super::analysis::LoadedFile;
use super::cluster_findings::ClusterFindings;
use super::diagnostic::Diagnostic;
use super::document::placeholder_cib;
use super::options::LintOptions;
use super::related::RelatedFiles;
use super::review::{ClusterResult, Review};
use super::survey::CibSurvey;
use crate::report::FileReport;
use crate::report::core_outcome::CoreOutcomes;
use crate::report::ids::ClusterId;
use crate::report::not_checked::{syntax, unjudged};

impl Linter {
    /// Returns all findings, accepted or not, and the record of what was not checked. `loaded` is `None` unless there is
    /// exactly one CIB.
    pub(super) fn lint_clusters(
        &self,
        sources: &[SourceFile],
        loaded: Option<&LoadedFile>,
        options: LintOptions,
    ) -> Review {
        let (cibs, others): (Vec<_>, Vec<_>) =
            (0..sources.len()).partition(|index| FileKind::is_read_as_cib(&sources[*index]));
        // With one CIB, all files are one cluster. Otherwise each CIB is one, and the other files are a further one.
        let main_file = match cibs[..] {
            [cib] => cib,
            _ => others.first().copied().unwrap_or_default(),
        };
        let mut main_files = vec![main_file; sources.len()];
        for &cib in &cibs {
            main_files[cib] = cib;
        }

        let secrets = Secrets::of(sources);
        let placeholder = placeholder_cib();
        let mut review = self.empty_review(sources, &main_files);

        let mut add = |cib: Option<usize>, lint: &dyn Fn(&mut CibSurvey) -> ClusterFindings| {
            let source = cib.map_or(&placeholder, |index| &sources[index]);
            let mut survey = CibSurvey::default();
            let findings = lint(&mut survey);
            if options.judges_nodes {
                survey.core.get_or_insert_with(CoreOutcomes::unread);
            }

            add_findings(findings, cib, sources, &secrets, &mut review);
            survey.add_to(&mut review, cib.unwrap_or(main_file), source, &secrets);
        };

        let without_cib;
        let related = if let ([cib], Some(file)) = (&cibs[..], loaded) {
            add(Some(*cib), &|survey| self.lint_file(file, options, survey));
            file.given_files()
        } else {
            // Nothing tells to which of several CIBs the other files belong.
            for cib in cibs {
                let file = self.load_file(&sources[cib], &[]);
                add(Some(cib), &|survey| self.lint_file(&file, options, survey));
            }
            without_cib = RelatedFiles::read(sources);
            if !others.is_empty() || !without_cib.companions.is_empty() {
                add(None, &|survey| {
                    self.lint_without_cib(&without_cib, options, survey)
                });
            }
            &without_cib
        };

        let not_checked = &mut review.not_checked;
        not_checked.extend(syntax::companion_entries(
            sources,
            &related.companions,
            &secrets,
        ));
        not_checked.extend(syntax::host_entries(sources, &related.hosts, &secrets));
        not_checked.extend(unjudged::templates(
            sources,
            &related.companions,
            &related.hosts,
        ));

        for file in &mut review.report.files {
            file.sort();
        }
        review
    }

    /// Returns a review with only these findings about one cluster, to which the settings and comments are applied.
    pub(crate) fn review_of(
        &self,
        mut findings: Vec<(&'static Rule, Finding)>,
        sources: &[SourceFile],
    ) -> Review {
        let cib = sources.iter().position(FileKind::is_read_as_cib);
        let mut review = self.empty_review(sources, &vec![cib.unwrap_or_default(); sources.len()]);
        findings.retain(|(rule, _)| self.reports_all_of(rule));
        if findings.is_empty() {
            return review;
        }

        findings.stable_sort_by_key(|(_, finding)| finding.primary.span);
        let rules: Vec<_> = findings.iter().map(|(rule, _)| *rule).collect();
        let found: Vec<_> = findings
            .into_iter()
            .map(|(rule, finding)| Diagnostic::new(rule, finding))
            .collect();
        add_findings(
            found.into(),
            cib,
            sources,
            &Secrets::of(sources),
            &mut review,
        );

        // The comments for all other rules seem to have no effect here.
        review.compute_fingerprints(sources);
        self.apply_settings(&mut review, sources);
        for file in &mut review.report.files {
            file.all_findings
                .retain(|finding| rules.contains(&finding.rule));
        }
        review
    }

    /// Returns a review with a file for each source. `main_files` has the main file of the cluster of each.
    fn empty_review(&self, sources: &[SourceFile], main_files: &[usize]) -> Review {
        let mut review = Review {
            now: self.config.now,
            lacks_options: self.config.lacks_options,
            ..Review::default()
        };
        review.report.rules.clone_from(&self.config.rules);

        let mut ids = HashMap::default();
        for &main_file in main_files.iter().collect::<BTreeSet<_>>() {
            ids.insert(main_file, ClusterId(review.clusters.len()));
            review.clusters.push(ClusterResult {
                main_file,
                ..ClusterResult::default()
            });
        }
        for (source, main_file) in sources.iter().zip(main_files) {
            review
                .report
                .files
                .push(FileReport::new(source.name(), Some(ids[main_file])));
        }
        review
    }
}

impl Review {
    pub(super) fn compute_fingerprints(&mut self, sources: &[SourceFile]) {
        let secrets = Secrets::of(sources);
        for (source, file) in sources.iter().zip(&mut self.report.files) {
            file.compute_fingerprints(source, &secrets);
        }
    }
}

/// Adds the findings of one cluster to their files. `cib` is the index of the CIB, or `None` if related files are checked without one.
fn add_findings(
    mut found: ClusterFindings,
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
        files[cib].all_findings.reserve(found.len());
    }

    let causes: HashSet<_> = found.iter_mut().filter_map(|found| found.cause).collect();
    for mut found in found.into_iter() {
        let Some(file) = index_of(found.finding.primary.file) else {
            continue;
        };

        // Later steps add a command to the help of the finding.
        if found.core.classification != Classification::NOT_CORE || causes.contains(&found.id) {
            found.core.help = found.finding.help.as_deref().map(str::to_owned);
        }
        let source_of = |file| Some(&sources[index_of(file)?]);
        let finding = found.into_reported(secrets, &sources[file], source_of);
        files[file].all_findings.push(finding);
    }
}

//! Reports the nodes and core checks that are worse than in a baseline.
//!
//! | the finding that explains it is | result |
//! |---|---|
//! | new | nothing is added |
//! | known | it is reported again |
//! | accepted, ignored or lowered to an info | a warning names that entry |
//! | missing, as for a node of a fragment that loses its last device | `node-without-fencing` |
//!
//! What merely becomes unknown gets a warning.

mod candidates;

use candidates::{Candidate, Candidates, Cover, Standing};
use cib_model::internal::in_key_order;
use cib_model::secrets::Secrets;
use cib_model::text::{prose_list, quote_value};
use cib_model::{SourceFile, Span};
use cib_rules::finding::Finding;
use cib_rules::internal::{CoreCheck, Impact, Words, ids};
use cib_rules::{Rule, Subject};
use foldhash::{HashMap, HashSet};

use super::{Baseline, SavedCluster};
use crate::linter::core_checks::CoreResult;
use crate::linter::core_checks::changes::{VerdictChanges, WorseNode};
use crate::linter::diagnostic::Diagnostic;
use crate::linter::project::cibs;
use crate::linter::review::{Excuse, Review};
use crate::report::ReportedFinding;
use crate::report::core_status::Status;
use crate::report::ids::{ClusterId, FindingId};
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::report::objects::{quoted_names, with_open_objects};
use crate::report::state::State;
use crate::text::sanitize::plain;

/// What one cluster adds to the review.
#[derive(Default)]
struct Additions {
    /// The known findings that are reported again, with the nodes for which they are new.
    reopened: HashMap<FindingId, Vec<String>>,
    /// The devices that the node of a new finding has lost.
    lost_devices: HashMap<FindingId, Vec<String>>,
    findings: Vec<Finding>,
    /// The rules whose allows or settings the warnings name.
    covering_rules: Vec<&'static str>,
    warnings: Vec<NotChecked>,
}

/// Compares each cluster, given as its id and its index in the baseline. Returns the indexes of those in which
/// something is worse or has become unknown.
pub(super) fn report(
    baseline: &Baseline,
    review: &mut Review,
    pairs: &[(ClusterId, usize)],
    results: &[CoreResult],
) -> HashSet<usize> {
    let results: HashMap<_, _> = results
        .chunk_by(|one, next| one.cluster == next.cluster)
        .map(|own| (own[0].cluster, own))
        .collect();

    let mut declined = HashSet::default();
    for &(cluster, index) in pairs {
        let old = &baseline.clusters[index];
        let (Some(verdicts), Some(results)) = (&old.verdicts, results.get(&cluster)) else {
            continue;
        };

        let changes = VerdictChanges::new(verdicts, &review.cluster(cluster).verdicts);
        let mut comparison = Comparison {
            review,
            cluster,
            candidates: Candidates::new(review, cluster),
            additions: Additions::default(),
        };
        let has_worse_node = comparison.compare_nodes(&changes, results);
        let has_worse_check = comparison.compare_checks(old, results, has_worse_node);
        if has_worse_node || has_worse_check {
            declined.insert(index);
            let additions = comparison.additions;
            additions.add_to(review, cluster);
        }
    }
    declined
}

/// Warns of the clusters of a revision that the run no longer has. `clusters` has the old cluster of each file.
pub(super) fn report_removed(baseline: &Baseline, review: &mut Review, clusters: &[Option<usize>]) {
    let paired: HashSet<_> = clusters.iter().flatten().collect();
    for (index, cluster) in baseline.clusters.iter().enumerate() {
        // A guide or a fragment without nodes is no cluster.
        let has_nodes = cluster.verdicts.iter().flatten().next().is_some();
        if has_nodes && !paired.contains(&index) {
            let cib = cibs(&cluster.sources).next();
            let file = cib.map_or(&*cluster.files[0], SourceFile::name);
            let message = format!(
                "the cluster of `{}` is no longer checked: the change deletes or replaces it, or `exclude` names it",
                plain(&cluster.identity.title(file))
            );
            review
                .not_checked
                .push(NotChecked::new(Cause::Regression, file, message));
        }
    }
}

/// Records that nothing is predicted for a cluster that is not paired, although an old one may be its earlier version.
pub(super) fn report_ambiguous(
    baseline: &Baseline,
    review: &mut Review,
    own_clusters: &[(ClusterId, Option<usize>)],
    clusters: &[Option<usize>],
) {
    let paired: HashSet<_> = clusters.iter().flatten().collect();
    let mut candidates = Vec::new();
    for (index, cluster) in baseline.clusters.iter().enumerate() {
        let has_nodes = cluster.verdicts.iter().flatten().next().is_some();
        if has_nodes && !cluster.sources.is_empty() && !paired.contains(&index) {
            candidates.push(&cluster.identity);
        }
    }

    for &(id, index) in own_clusters {
        let cluster = review.cluster(id);
        let may_be_old = candidates
            .iter()
            .any(|old| !cluster.identity.differs_from(old));
        if index.is_none() && !cluster.verdicts.is_empty() && may_be_old {
            let file = &review.main_file(id).name;
            let message =
                "the effect of this change, because the old and the new files cannot be paired";
            review.not_checked.push(NotChecked {
                help: Some(
                    "pass only one CIB of each cluster, or keep the names of the files".to_owned(),
                ),
                cluster: Some(id),
                ..NotChecked::new(Cause::Rule, file, message)
                    .about(Topic::Omitted(Omission::Prediction))
            });
        }
    }
}

struct Comparison<'r> {
    review: &'r Review,
    cluster: ClusterId,
    candidates: Candidates<'r>,
    additions: Additions,
}

impl<'r> Comparison<'r> {
    /// Returns whether any node is worse, or has become unknown.
    fn compare_nodes(&mut self, changes: &VerdictChanges<'_>, results: &[CoreResult]) -> bool {
        let is_selected = results[0].outcome.status != Status::NotSelected;
        let worse = changes.worse();
        // One entry can cover many nodes.
        let mut covered: HashMap<_, (Cover<'r>, Vec<String>)> = HashMap::default();
        for node in &worse {
            if let Some(cover) = self.report_node(node, is_selected) {
                let key = (node.decline, cover.rule, cover.excuse.clone());
                let (_, names) = covered.entry(key).or_insert((cover, Vec::new()));
                names.push(node.new.node.clone());
            }
        }
        for ((decline, ..), (cover, names)) in in_key_order(covered) {
            let message = format!(
                "after this change, {} {}",
                quoted_names(&names),
                decline.predicate()
            );
            self.warn(message, names, Some(cover), None);
        }

        let lists_nodes = self.review.cluster(self.cluster).identity.lists_nodes();
        let unknown = changes.unknown(lists_nodes);
        if !unknown.is_empty() {
            let message = format!(
                "after this change, the files do not show the fencing of {}",
                quoted_names(&unknown)
            );
            let cause = results
                .iter()
                .find(|result| result.outcome.is_excerpt())
                .unwrap_or(&results[0]);
            self.warn(message, unknown.clone(), None, cause.outcome.help.clone());
        }
        !worse.is_empty() || !unknown.is_empty()
    }

    /// Makes sure that an open finding reports a node. Otherwise returns the entry that prevents that.
    fn report_node(&mut self, node: &WorseNode<'_>, is_selected: bool) -> Option<Cover<'r>> {
        let causes = self.candidates.causes(node.new);
        let mut is_reported = false;
        for cause in &causes {
            let id = cause.finding.id;
            match cause.standing {
                Standing::New if cause.finding.rule.id == ids::NODE_WITHOUT_FENCING => {
                    self.additions.lost_devices.insert(id, node.lost_devices());
                }
                Standing::New => {}
                Standing::Known => self
                    .additions
                    .reopened
                    .entry(id)
                    .or_default()
                    .push(node.new.node.clone()),
                Standing::Excused(_) => continue,
            }
            is_reported = true;
        }
        if is_reported {
            return None;
        }
        if let Some(cover) = causes.into_iter().find_map(Candidate::cover) {
            return Some(cover);
        }

        let mut excused = self.review.cluster(self.cluster).excused_nodes.iter();
        let excuse = match excused.find(|(name, _)| *name == node.new.node) {
            Some((_, excuse)) => excuse.clone(),
            None if !is_selected => Excuse::Ignore,
            None => {
                self.additions.findings.push(finding_for(node));
                return None;
            }
        };
        Some(Cover {
            rule: ids::NODE_WITHOUT_FENCING,
            excuse,
            place: None,
        })
    }

    /// Returns whether a check now fails, or is no longer possible. What a worse node already explains gets no second warning.
    fn compare_checks(
        &mut self,
        old: &SavedCluster,
        results: &[CoreResult],
        has_worse_node: bool,
    ) -> bool {
        let new = self.review.cluster(self.cluster);
        let files = self.review.report.files_of(self.cluster).count();
        let has_less_input =
            files < old.files.len() || (old.identity.lists_nodes() && !new.identity.lists_nodes());

        let mut is_worse = false;
        let mut unknown: Vec<&CoreResult> = Vec::new();
        for (before, result) in old.checks.into_iter().flatten().zip(results) {
            match (before, result.outcome.status) {
                (Status::Failed, Status::Failed) => continue,
                (_, Status::Failed) => self.report_check(result.check, has_worse_node),
                // Otherwise a repair has only shown what the files never had.
                (Status::Failed, Status::NotChecked) if !has_less_input => continue,
                (Status::Passed | Status::NotApplicable | Status::Failed, Status::NotChecked) => {
                    let is_explained = (has_worse_node && result.check == CoreCheck::Fencing)
                        || self
                            .candidates
                            .about(result.check, Impact::LeavesOpen)
                            .any(|cause| cause.standing == Standing::New);
                    unknown.extend((!is_explained).then_some(result));
                }
                _ => continue,
            }
            is_worse = true;
        }

        for alike in unknown.chunk_by(|one, next| one.outcome == next.outcome) {
            let names = alike.iter().map(|result| Words::of(result.check).id);
            let verb = if alike.len() == 1 { "is" } else { "are" };
            let mut message = format!(
                "after this change, {} {verb} not checked",
                prose_list(names, "and")
            );
            if let Some(reason) = &alike[0].outcome.reason {
                message = format!("{message}: {reason}");
            }
            let cover = self
                .candidates
                .about(alike[0].check, Impact::LeavesOpen)
                .find_map(Candidate::cover);
            self.warn(message, Vec::new(), cover, alike[0].outcome.help.clone());
        }
        is_worse
    }

    /// Makes sure that a finding or a warning reports a check that now fails.
    fn report_check(&mut self, check: CoreCheck, has_worse_node: bool) {
        let causes: Vec<_> = self.candidates.about(check, Impact::Fails).collect();
        if causes.iter().any(|cause| cause.standing == Standing::New) {
            return;
        }

        let known = causes
            .iter()
            .filter(|cause| cause.standing == Standing::Known);
        let known: Vec<_> = known.map(|cause| cause.finding.id).collect();
        let cover = causes.into_iter().find_map(Candidate::cover);
        // A worse node may have been reported with the same finding.
        let is_reported = !known.is_empty()
            || (has_worse_node
                && cover
                    .as_ref()
                    .is_none_or(|cover| self.additions.covering_rules.contains(&cover.rule)));
        for id in known {
            self.additions.reopened.entry(id).or_default();
        }
        if !is_reported {
            let message = format!(
                "after this change, the check of {} fails",
                Words::of(check).id
            );
            self.warn(message, Vec::new(), cover, None);
        }
    }

    fn warn(
        &mut self,
        mut message: String,
        nodes: Vec<String>,
        cover: Option<Cover<'r>>,
        help: Option<String>,
    ) {
        let place = cover.as_ref().and_then(|cover| cover.place);
        let rule = cover.as_ref().map(|cover| cover.rule);
        if let Some(Cover { rule, excuse, .. }) = cover {
            self.additions.covering_rules.push(rule);
            message = format!("{message}; {}", excuse.describe(rule));
        }

        let file = place.map_or(self.review.main_file(self.cluster), |(file, _)| file);
        self.additions.warnings.push(NotChecked {
            position: place.map(|(_, position)| position),
            cluster: Some(self.cluster),
            help,
            nodes,
            rule,
            ..NotChecked::new(Cause::Regression, &file.name, message)
        });
    }
}

/// Creates the finding for a node that no rule reports. It stands at the start of the file.
fn finding_for(node: &WorseNode<'_>) -> Finding {
    let name = quote_value(&node.new.node);
    let lost = node.lost_devices();
    let mut message = format!(
        "after this change, the node {name} {}",
        node.decline.predicate()
    );
    if !lost.is_empty() {
        message = format!("{message}: it loses {}", quoted_names(&lost));
    }
    Finding::new(Subject::new("node", &node.new.node), Span::new(0, 0), message).help(format!(
        "keep a fence device for {name}; if another file has one, accept this with an `[[allow]]` for {name}"
    ))
}

impl Additions {
    fn add_to(mut self, review: &mut Review, cluster: ClusterId) {
        for file in &mut review.report.files {
            if file.cluster != Some(cluster) {
                continue;
            }
            for finding in &mut file.all_findings {
                let id = finding.id;
                if self.reopened.contains_key(&id) {
                    finding.state = State::Open;
                }
                for (label, names) in [
                    ("new for", self.reopened.get(&id)),
                    ("the node loses", self.lost_devices.get(&id)),
                ] {
                    if let Some(names) = names.filter(|names| !names.is_empty()) {
                        finding.message = with_open_objects(&finding.message, label, names);
                    }
                }
            }
        }

        if let Some(rule) = cib_rules::find(ids::NODE_WITHOUT_FENCING) {
            let main_file = review.cluster(cluster).main_file;
            review.report.files[main_file].all_findings.extend(
                self.findings
                    .into_iter()
                    .map(|finding| at_start(rule, finding)),
            );
        }
        review.not_checked.append(&mut self.warnings);
    }
}

/// Resolves a finding at the start of a file. Its names come from verdicts, which have no secrets.
fn at_start(rule: &'static Rule, finding: Finding) -> ReportedFinding {
    Diagnostic::new(rule, finding)
        .into_reported(&Secrets::of([]), &SourceFile::new("", ""), |_| None)
}

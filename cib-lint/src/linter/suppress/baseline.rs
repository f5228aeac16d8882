//! Findings that are known from an earlier report or configuration, so that only new ones are reported.
//! [`KnownFindings`] decides which ones match.
//!
//! | module | step |
//! |---|---|
//! | `reading`, `saved` | create it from a configuration, or from a JSON report |
//! | `renames` | gives the objects of the baseline the ids that they have now |
//! | `joining` | counts the nodes that a change adds to `corosync.conf` as members |
//! | `worse` | reports the nodes and checks that are worse, even if all findings are known |
//! | `solved` | counts the findings that are gone |
//! | `planned` | explains how to accept a new standby or maintenance |

mod joining;
mod planned;
mod reading;
mod renames;
mod saved;
mod solved;
mod worse;

use std::collections::BTreeMap;

use cib_model::SourceFile;
use cib_rules::internal::ids;
use foldhash::{HashMap, HashSet};

use crate::linter::Linter;
use crate::linter::analysis::free_xml_trees;
use crate::linter::core_checks::changes::VerdictChanges;
use crate::linter::core_checks::verdict::NodeVerdict;
use crate::linter::known::{KnownFinding, KnownFindings, Novelty};
use crate::linter::pairing::{self, NewFile, OldCluster, OldSide};
use crate::linter::review::{ClusterResult, Past, Review};
use crate::report::FileReport;
use crate::report::core_status::Status;
use crate::report::identity::Identity;
use crate::report::ids::ClusterId;
use crate::report::not_checked::{Cause, NotChecked};
use crate::report::state::State;

/// The findings of an earlier run. They are recognized even if they have moved in the file.
#[derive(Debug, Clone, Default)]
pub struct Baseline {
    clusters: Vec<SavedCluster>,
    /// The findings about `cib-lint.toml`, which several clusters can share.
    of_settings: KnownFindings,
    side: OldSide,
    /// Whether a version wrote the findings that left out those of [`ONCE_IMPLIED`] if it reported their cause.
    lacks_consequences: bool,
    /// The findings of a saved report that do not list their clusters, by file and with their presumed cluster. Earlier versions saved a
    /// finding once, however many plays had it.
    unassigned: HashMap<String, Vec<(usize, KnownFinding)>>,
}

/// The rules whose findings an older baseline accepts together with their cause.
const ONCE_IMPLIED: [&str; 2] = [ids::NODE_WITHOUT_FENCING, ids::SERVICE_WITHOUT_FAILOVER];

/// A cluster of a baseline.
#[derive(Debug, Clone, Default, serde::Deserialize)]
struct SavedCluster {
    #[serde(flatten)]
    identity: Identity,
    files: Vec<String>,
    #[serde(skip)]
    findings: KnownFindings,
    /// `None` in a report of a version that did not save them, which matches as it did then.
    #[serde(default, deserialize_with = "saved::verdicts")]
    verdicts: Option<Vec<NodeVerdict>>,
    /// The result of each core check.
    #[serde(skip)]
    checks: Option<[Status; 4]>,
    /// The files themselves, if this run has read them.
    #[serde(skip)]
    sources: Vec<SourceFile>,
    /// The ids of the resources that the change removes.
    #[serde(skip)]
    removed: HashSet<String>,
}

/// What a baseline needs to know about the files that it is applied to.
pub(crate) struct NewFiles<'r> {
    /// Returns the names that the baseline may have for the file with this index and name. Empty for a file that has
    /// another baseline.
    pub(crate) names: &'r dyn Fn(usize, &str) -> Vec<String>,
    /// Returns the files of a cluster, if they are at hand.
    pub(crate) sources: &'r dyn Fn(ClusterId) -> Vec<SourceFile>,
    /// Returns the linter of the file with this index, if it is at hand.
    pub(crate) linter: &'r dyn Fn(usize) -> Option<&'r Linter>,
}

/// The files to compare for each cluster that a baseline has.
pub(crate) type OldFiles = BTreeMap<ClusterId, ComparedFiles>;

#[derive(Debug)]
pub(crate) struct ComparedFiles {
    /// Empty for a saved report.
    pub(crate) old: Vec<SourceFile>,
    /// The new files with the nodes that are about to join, if there are any.
    pub(crate) joined: Option<Vec<SourceFile>>,
}

fn is_about_settings(rule: &str, kind: &str) -> bool {
    rule == cib_rules::reading::ALLOW_WITHOUT_EFFECT.id && kind == "setting"
}

/// The reason why a text cannot be used as a baseline.
#[derive(Debug, thiserror::Error)]
pub enum BaselineError {
    /// The text is not JSON, or does not have the structure of a report.
    #[error("is not a JSON report of cib-lint: {0}")]
    Malformed(serde_json::Error),
    /// The report has a newer format version than this release can read.
    #[error("is a report in version {0} of the format, which this release of cib-lint cannot read")]
    TooNew(u32),
}

// With `#[from]`, the cause would be printed twice: in the message, and as its source.
impl From<serde_json::Error> for BaselineError {
    fn from(error: serde_json::Error) -> Self {
        Self::Malformed(error)
    }
}

/// The error of [`Baseline::read`].
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum InvalidBaseline {
    /// The file with this name is JSON, but no report that this release can read.
    #[error("the baseline {0} {1}")]
    Report(String, BaselineError),
    /// The file with this name is of another kind.
    #[error("the baseline {0} is neither a JSON report of cib-lint nor a cluster configuration")]
    OtherFile(String),
}

impl Baseline {
    /// Returns the known findings that those of one file belong to. `None` if the baseline lacks its cluster.
    fn findings_for(
        &mut self,
        file: &FileReport,
        cluster: Option<usize>,
    ) -> Option<&mut KnownFindings> {
        let first = file.findings().next()?;
        if is_about_settings(first.rule.id, first.subject.kind) {
            return Some(&mut self.of_settings);
        }
        Some(&mut self.clusters[cluster?].findings)
    }

    /// Sets the known findings of a review aside. Each baseline entry matches only one: a second mistake of the same
    /// kind is new.
    ///
    /// A finding is known if its cluster, its rule, its object and the offending value are the same, and it is not more severe.
    /// One that stands for several objects is known if it affects no further one. A known finding stays if it now breaks a
    /// further node. What becomes worse or unknown without a finding is among the [`Review::regressions`].
    ///
    /// [`ReviewedChange`](crate::ReviewedChange) also recognizes the findings about renamed objects, and predicts outages.
    pub fn apply(self, review: &mut Review) {
        let new = NewFiles {
            names: &|_, name| vec![name.to_owned()],
            sources: &|_| Vec::new(),
            linter: &|_| None,
        };
        self.apply_to(review, &new);
    }

    /// Applies the baseline to the files of a review for which `new` has names.
    pub(crate) fn apply_to(mut self, review: &mut Review, new: &NewFiles<'_>) -> OldFiles {
        let (wanted, clusters) = self.pair(review, new);
        // Each cluster that the baseline applies to, with its index in the baseline.
        let mut own_clusters = Vec::new();
        for (id, cluster) in review.clusters_with_ids() {
            if wanted.binary_search(&cluster.main_file).is_ok() {
                own_clusters.push((id, clusters[cluster.main_file]));
            }
        }
        let pairs: Vec<_> = own_clusters
            .iter()
            .filter_map(|&(id, index)| Some((id, index?)))
            .collect();
        let mut joined = HashMap::default();
        for &(id, index) in &pairs {
            if !self.clusters[index].sources.is_empty() {
                let sources = (new.sources)(id);
                renames::follow(&mut self.clusters[index], &sources);
                if let Some(linter) = (new.linter)(review.cluster(id).main_file) {
                    let old = &self.clusters[index];
                    joined.insert(
                        id,
                        joining::assume_joined(review, id, old, &sources, linter),
                    );
                }
                if pairs.len() > 1 {
                    free_xml_trees(self.clusters[index].sources.iter().chain(&sources));
                }
            }
        }
        let mut solved = solved::count(&self, review, &clusters);
        self.share_unassigned(review, new, &clusters);
        self.find_gaps(review, &pairs);

        // The findings that match are set aside, and come back if a node or a check is worse.
        let results = review.core_checks();
        for &file in &wanted {
            self.mark_known(review, file, clusters[file]);
        }
        let declined = worse::report(&self, review, &pairs, &results);
        for &file in &wanted {
            let file = &mut review.report.files[file];
            file.sort();
            planned::offer_allows(file, review.now);
        }
        review.report.update_effective_severities();
        worse::report_ambiguous(&self, review, &own_clusters, &clusters);
        // A cluster that has another baseline is not paired, but still there.
        if self.side == OldSide::Revision && wanted.len() == clusters.len() {
            worse::report_removed(&self, review, &clusters);
        }

        // A finding can disappear because something worse hides it.
        solved.retain(|index, _| !declined.contains(index));
        review.solved += solved.values().sum::<usize>();
        for (id, index) in own_clusters {
            let cluster = review.cluster_mut(id);
            let solved = index.and_then(|index| solved.remove(&index));
            cluster.past = Some(self.past(cluster, index, solved.unwrap_or_default()));
        }
        review.accept_unread_commands();

        // Two clusters can have the same earlier version.
        let with_sources = |(id, index): (ClusterId, usize)| {
            let old = self.clusters[index].sources.clone();
            let joined = joined.remove(&id).flatten();
            (id, ComparedFiles { old, joined })
        };
        pairs.into_iter().map(with_sources).collect()
    }

    /// Returns what the baseline says about a cluster, which has this `index` in it.
    fn past(&self, cluster: &ClusterResult, index: Option<usize>, solved: usize) -> Past {
        let old = index.map(|index| &self.clusters[index]);
        let old_verdicts = old.and_then(|old| old.verdicts.as_deref());
        let mut worse_nodes: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for node in VerdictChanges::new(old_verdicts.unwrap_or_default(), &cluster.verdicts).worse()
        {
            worse_nodes
                .entry(node.decline)
                .or_default()
                .push(node.new.node.clone());
        }
        Past {
            is_paired: old.is_some(),
            is_saved: self.side == OldSide::Report,
            checks: old.and_then(|old| old.checks),
            solved,
            worse_nodes,
        }
    }

    /// Returns the indexes of the files that the baseline applies to, and its cluster for each file of the review.
    fn pair(&self, review: &Review, new: &NewFiles<'_>) -> (Vec<usize>, Vec<Option<usize>>) {
        let unknown = Identity::default();
        let mut files = Vec::new();
        for (at, file) in review.report.files.iter().enumerate() {
            let cluster = file.cluster.map(|id| review.cluster(id));
            files.push(NewFile {
                names: (new.names)(at, &file.name),
                main_file: cluster.map_or(0, |cluster| cluster.main_file),
                identity: cluster.map_or(&unknown, |cluster| &cluster.identity),
                is_of_play: file.is_of_play,
            });
        }

        let old = self.clusters.iter().map(|cluster| OldCluster {
            identity: &cluster.identity,
            files: &cluster.files,
        });
        let wanted = (0..files.len()).filter(|at| !files[*at].names.is_empty());
        (
            wanted.collect(),
            pairing::pair(&old.collect::<Vec<_>>(), &files, self.side),
        )
    }

    /// Gives each play the [unassigned](Self::unassigned) findings in its files. `clusters` has the old cluster of each file.
    fn share_unassigned(
        &mut self,
        review: &mut Review,
        new: &NewFiles<'_>,
        clusters: &[Option<usize>],
    ) {
        let unassigned = std::mem::take(&mut self.unassigned);
        let mut ambiguous = None;
        let files = review.report.files.iter().enumerate();
        for (at, file) in files.filter(|(_, file)| file.is_of_play) {
            let names = (new.names)(at, &file.name);
            let saved = names
                .iter()
                .find_map(|name| unassigned.get(name.trim_start_matches("./")));
            ambiguous = ambiguous.or(saved.map(|_| &file.name));
            for (presumed, finding) in saved.into_iter().flatten() {
                if let Some(index) = clusters[at]
                    && index != *presumed
                {
                    self.clusters[index].findings.add(finding.clone());
                }
            }
        }

        let plays = review
            .clusters_with_ids()
            .filter(|(id, _)| review.main_file(*id).is_of_play);
        if let Some(file) = ambiguous
            && plays.count() > 1
        {
            let message = "the baseline does not say which playbook or inventory has its findings, so they count as known for all";
            review.not_checked.push(NotChecked {
                help: Some("save the baseline again".to_owned()),
                ..NotChecked::new(Cause::Regression, file, message)
            });
        }
    }

    /// Records where the fencing of each cluster did not work. Each pair has a cluster and its index in the baseline.
    fn find_gaps(&mut self, review: &Review, pairs: &[(ClusterId, usize)]) {
        for cluster in &mut self.clusters {
            cluster.findings.set_gaps(None);
        }
        for &(id, index) in pairs {
            let cluster = &mut self.clusters[index];
            let old = cluster.verdicts.as_deref().unwrap_or_default();
            let gaps = VerdictChanges::new(old, &review.cluster(id).verdicts).gaps();
            cluster.findings.set_gaps(gaps);
        }
    }

    /// Marks the findings of one file that the baseline has, and says for which objects the others are new.
    fn mark_known(&mut self, review: &mut Review, at: usize, cluster: Option<usize>) {
        let file = &mut review.report.files[at];
        let Some(known) = self.findings_for(file, cluster) else {
            return;
        };
        let results = known.compare(file);

        let mut known_ids = HashSet::default();
        for (finding, result) in file.findings_mut().zip(results) {
            match result {
                // The baseline was checked with the same entry, or saved after it had expired.
                _ if finding.has_expired_allow => {}
                Novelty::Known => {
                    finding.state = State::Known;
                    known_ids.insert(finding.id);
                }
                Novelty::NewFor(new) if new.len() < finding.affected().len() => {
                    finding.name_open_objects("new for", &new);
                }
                _ => {}
            }
        }

        if self.lacks_consequences {
            for finding in file.findings_mut() {
                let has_known_cause = finding.cause.is_some_and(|id| known_ids.contains(&id));
                if has_known_cause
                    && !finding.has_expired_allow
                    && ONCE_IMPLIED.contains(&finding.rule.id)
                {
                    finding.state = State::Known;
                }
            }
        }
    }
}

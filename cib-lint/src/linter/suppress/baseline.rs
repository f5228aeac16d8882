//! Findings that are known from an earlier report or configuration, so that only new ones are reported.
//!
//! | module | step |
//! |---|---|
//! | `reading`, `saved` | create it from a configuration, or from a JSON report |
//! | `renames` | gives the objects of the baseline the ids that they have now |
//! | `known`, `wording` | decide whether two findings are the same |
//! | `worse` | reports the nodes and checks that are worse, even if all findings are known |
//! | `solved` | counts the findings that are gone |

mod known;
mod reading;
mod renames;
mod saved;
mod solved;
mod wording;
mod worse;

use std::collections::{BTreeMap, VecDeque};

use cib_model::SourceFile;
use cib_model::internal::StableSort as _;
use cib_rules::internal::ids;
use foldhash::{HashMap, HashSet};
use known::KnownFinding;

use crate::linter::core_checks::changes::VerdictChanges;
use crate::linter::core_checks::verdict::NodeVerdict;
use crate::linter::pairing::{self, NewFile, OldCluster, OldSide};
use crate::linter::review::{FileInfo, Past, Review};
use crate::report::ReportedFinding;
use crate::report::core_outcome::Status;
use crate::report::identity::Identity;
use crate::report::not_checked::{Cause, NotChecked};
use crate::report::objects::{FencingGaps, KnownObjects, has_arbitrary_id};
use crate::report::record::State;

/// The findings of an earlier run. They are recognized even if they have moved in the file.
#[derive(Debug, Clone, Default)]
pub struct Baseline {
    clusters: Vec<SavedCluster>,
    known: HashMap<FindingKey, VecDeque<KnownFinding>>,
    side: OldSide,
    /// Whether a version wrote the findings that left out those of [`ONCE_IMPLIED`] if it reported their cause.
    lacks_consequences: bool,
    /// The findings of a saved report that do not list their clusters, by file and with their rule. Earlier versions saved a
    /// finding once, however many plays had it.
    unassigned: HashMap<String, Vec<(String, FindingKey, KnownFinding)>>,
}

/// The rules whose findings an older baseline accepts together with their cause.
const ONCE_IMPLIED: [&str; 2] = [ids::NODE_WITHOUT_FENCING, ids::SERVICE_WITHOUT_FAILOVER];

/// A cluster of a baseline.
#[derive(Debug, Clone, Default, serde::Deserialize)]
struct SavedCluster {
    #[serde(flatten)]
    identity: Identity,
    files: Vec<String>,
    /// `None` if its findings do not list their objects.
    #[serde(skip)]
    objects: Option<KnownObjects>,
    /// Where its fencing did not work. This is computed when the cluster is paired.
    #[serde(skip)]
    gaps: FencingGaps,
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

/// What a baseline needs to know about the run that it is applied to.
pub(crate) struct Run<'r> {
    /// Returns the names that the baseline may have for the file with this index and name. Empty for a file that has
    /// another baseline.
    pub(crate) names: &'r dyn Fn(usize, &str) -> Vec<String>,
    /// Returns the files of the cluster with this main file, if they are at hand.
    pub(crate) sources: &'r dyn Fn(usize) -> Vec<SourceFile>,
}

/// The old files of each cluster that a baseline has, by the index of its main file. Empty for a saved report.
pub(crate) type OldFiles = BTreeMap<usize, Vec<SourceFile>>;

/// The lookup key of a finding: its cluster, rule and object.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct FindingKey {
    /// None for a finding about `cib-lint.toml`, which several clusters can share.
    cluster: Option<usize>,
    rule: String,
    kind: String,
    id: String,
}

impl FindingKey {
    fn new(cluster: Option<usize>, rule: &str, kind: &str, id: &str) -> Self {
        let is_of_settings =
            rule == cib_rules::reading::ALLOW_WITHOUT_EFFECT.id && kind == "setting";
        Self {
            cluster: cluster.filter(|_| !is_of_settings),
            rule: cib_rules::find(rule)
                .filter(|it| it.id == rule)
                .map_or(rule, |it| it.original_id())
                .to_owned(),
            kind: kind.to_owned(),
            id: id.to_owned(),
        }
    }

    fn from_finding(cluster: Option<usize>, finding: &ReportedFinding) -> Self {
        let subject = &finding.subject;
        Self::new(cluster, finding.rule.id, subject.kind, &subject.id)
    }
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
    /// Returns whether this run produced the findings, so that no message can have been reworded since.
    fn is_fresh(&self) -> bool {
        self.side != OldSide::Report
    }

    fn add(&mut self, rule: &str, mut key: FindingKey, finding: KnownFinding) {
        if let (Some(cluster), Some(extent)) = (key.cluster, &finding.extent) {
            let objects = self.clusters[cluster].objects.get_or_insert_default();
            objects.add(
                rule,
                &key.id,
                extent.severity,
                extent
                    .objects
                    .iter()
                    .map(|(id, degree)| (id.as_str(), *degree)),
            );
        }
        self.generalize(&mut key, &finding);
        self.known.entry(key).or_default().push_back(finding);
    }

    /// Identifies a finding by its message instead of an id that another tool would write differently.
    fn generalize(&self, key: &mut FindingKey, finding: &KnownFinding) {
        if self.is_fresh() && has_arbitrary_id(&key.kind) {
            key.id = finding.wording.values().collect();
        }
    }

    /// Removes the known findings from a review. Each baseline entry removes only one: a second mistake of the same
    /// kind is new.
    ///
    /// A finding is known if its cluster, its rule, its object and the offending value are the same, and it is not more severe.
    /// One that stands for several objects is known if it affects no further one. A known finding stays if it now breaks a
    /// further node. What becomes worse or unknown without a finding is among the [`Review::regressions`].
    ///
    /// [`ReviewedChange`](crate::ReviewedChange) also recognizes the findings about renamed objects.
    pub fn apply(self, review: &mut Review) {
        let run = Run {
            names: &|_, name| vec![name.to_owned()],
            sources: &|_| Vec::new(),
        };
        self.apply_to(review, &run);
    }

    /// Applies the baseline to the files of a review for which the run has names.
    pub(crate) fn apply_to(mut self, review: &mut Review, run: &Run<'_>) -> OldFiles {
        let (wanted, clusters) = self.pair(review, run);
        let is_main = |file: &&usize| {
            let file_info = review.file_infos.get(**file);
            file_info.is_some_and(|file_info| file_info.main_file == **file)
        };
        let main_files: Vec<_> = wanted.iter().filter(is_main).copied().collect();
        let pairs: Vec<_> = main_files
            .iter()
            .filter_map(|file| Some((*file, clusters[*file]?)))
            .collect();
        for &(main_file, index) in &pairs {
            if !self.clusters[index].sources.is_empty() {
                renames::follow(&mut self, index, &(run.sources)(main_file));
            }
        }
        let mut solved = solved::count(&self, review, &clusters);
        self.share_unassigned(review, run, &clusters);
        self.find_gaps(review, &pairs);

        // The findings that match are set aside, and come back if a node or a check is worse.
        let mut known = BTreeMap::new();
        for &file in &wanted {
            known.insert(file, self.take_known(review, file, clusters[file]));
        }
        let declined = worse::report(&self, review, &pairs, &mut known);
        for (file, findings) in known {
            review.known += findings.len();
            let open = &mut review.report.files[file].findings;
            open.stable_sort_by_key(|finding| (finding.primary.span, finding.rule.id));
            if let Some(file_info) = review.file_infos.get_mut(file) {
                for finding in &findings {
                    file_info.records.close(finding, State::Known);
                }
            }
        }
        // A cluster that has another baseline is not paired, but still there.
        if self.side == OldSide::Revision && wanted.len() == clusters.len() {
            worse::report_removed(&self, review, &clusters);
        }

        // A finding can disappear because something worse hides it.
        solved.retain(|index, _| !declined.contains(index));
        review.solved += solved.values().sum::<usize>();
        for file in main_files {
            review.file_infos[file].past = Some(Past {
                is_paired: clusters[file].is_some(),
                is_saved: !self.is_fresh(),
                checks: clusters[file].and_then(|index| self.clusters[index].checks),
                solved: clusters[file]
                    .and_then(|index| solved.remove(&index))
                    .unwrap_or_default(),
            });
        }
        review.accept_unread_commands();

        let take_sources = |(file, index): (usize, usize)| {
            (file, std::mem::take(&mut self.clusters[index].sources))
        };
        pairs.into_iter().map(take_sources).collect()
    }

    /// Returns the indexes of the files that the baseline applies to, and its cluster for each file of the review.
    fn pair(&self, review: &Review, run: &Run<'_>) -> (Vec<usize>, Vec<Option<usize>>) {
        let unknown = Identity::default();
        let mut files = Vec::new();
        for (at, file) in review.report.files.iter().enumerate() {
            let file_info = review.file_infos.get(at);
            files.push(NewFile {
                names: (run.names)(at, &file.name),
                main_file: file_info.map_or(0, |file_info| file_info.main_file),
                identity: file_info.map_or(&unknown, |file_info| &file_info.identity),
                is_of_play: file_info.is_some_and(|file_info| file_info.is_of_play),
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
    fn share_unassigned(&mut self, review: &mut Review, run: &Run<'_>, clusters: &[Option<usize>]) {
        let unassigned = std::mem::take(&mut self.unassigned);
        let mut ambiguous = None;
        let files = review
            .report
            .files
            .iter()
            .zip(&review.file_infos)
            .enumerate();
        for (at, (file, _)) in files.filter(|(_, (_, file_info))| file_info.is_of_play) {
            let names = (run.names)(at, &file.name);
            let saved = names
                .iter()
                .find_map(|name| unassigned.get(name.trim_start_matches("./")));
            ambiguous = ambiguous.or(saved.map(|_| &file.name));
            for (rule, key, finding) in saved.into_iter().flatten() {
                let cluster = clusters[at];
                if cluster.is_some() && cluster != key.cluster {
                    self.add(
                        rule,
                        FindingKey {
                            cluster,
                            ..key.clone()
                        },
                        finding.clone(),
                    );
                }
            }
        }

        let plays = review
            .file_infos
            .iter()
            .filter(|file_info| file_info.is_of_play && file_info.core.is_some());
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

    /// Records where the fencing of each cluster did not work. Each pair has a main file and the index of its cluster.
    fn find_gaps(&mut self, review: &Review, pairs: &[(usize, usize)]) {
        for cluster in &mut self.clusters {
            let estimate = cluster.objects.as_ref().map(KnownObjects::estimate_gaps);
            cluster.gaps = estimate.unwrap_or_default();
        }
        for &(main_file, index) in pairs {
            let cluster = &mut self.clusters[index];
            let old = cluster.verdicts.as_deref().unwrap_or_default();
            if let Some(gaps) = VerdictChanges::new(old, review.verdicts(main_file)).gaps() {
                cluster.gaps = gaps;
            }
        }
    }

    /// Takes the findings that the baseline has out of one file, and says for which objects the others are new.
    fn take_known(
        &mut self,
        review: &mut Review,
        at: usize,
        cluster: Option<usize>,
    ) -> Vec<ReportedFinding> {
        let file = &mut review.report.files[at];
        let file_info = review.file_infos.get(at);
        let mut known = Vec::new();
        // Identical findings first: a similar one must not use up their entry.
        for is_exact in [true, false] {
            let matches = |finding: &mut ReportedFinding| {
                self.remove_match(cluster, finding, file_info, is_exact)
            };
            known.extend(file.findings.extract_if(.., matches));
        }
        let Some(file_info) = review.file_infos.get_mut(at) else {
            return known;
        };

        if self.lacks_consequences {
            let records = known
                .iter()
                .filter_map(|finding| file_info.records.of(finding));
            let causes: HashSet<_> = records.map(|record| record.id).collect();
            known.extend(file.findings.extract_if(.., |finding| {
                let cause = file_info
                    .records
                    .of(finding)
                    .and_then(|record| record.cause);
                ONCE_IMPLIED.contains(&finding.rule.id)
                    && cause.is_some_and(|id| causes.contains(&id))
            }));
        }
        for finding in &mut file.findings {
            let all = file_info
                .records
                .of(finding)
                .map_or(0, |record| record.affected.len());
            if let Some(new) = self.new_objects(cluster, finding, Some(file_info))
                && new.len() < all
            {
                file_info
                    .records
                    .name_open_objects(finding, "new for", &new);
            }
        }
        known
    }

    /// Returns the objects for which a finding is new. `None` unless both it and the baseline list their objects.
    fn new_objects(
        &self,
        cluster: Option<usize>,
        finding: &ReportedFinding,
        file_info: Option<&FileInfo>,
    ) -> Option<Vec<String>> {
        let cluster = &self.clusters[cluster?];
        let known = cluster.objects.as_ref()?;
        known.new_objects(finding, file_info?.records.of(finding)?, &cluster.gaps)
    }

    fn remove_match(
        &mut self,
        cluster: Option<usize>,
        finding: &ReportedFinding,
        file_info: Option<&FileInfo>,
        is_exact: bool,
    ) -> bool {
        match self.new_objects(cluster, finding, file_info) {
            Some(new) if new.is_empty() => return true,
            Some(_) if !has_arbitrary_id(finding.subject.kind) => return false,
            _ => {}
        }

        let current = KnownFinding::new(finding, file_info);
        let mut key = FindingKey::from_finding(cluster, finding);
        self.generalize(&mut key, &current);
        let is_fresh = self.is_fresh();
        let Some(known) = self.known.get_mut(&key) else {
            return false;
        };

        let same = known.iter().position(|known| {
            if known.is_milder_than(&current) {
                false
            } else if is_exact {
                known.is_identical(&current)
            } else {
                known.matches(&current, is_fresh)
            }
        });
        same.and_then(|at| known.remove(at)).is_some()
    }
}

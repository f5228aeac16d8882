//! Findings that are known from an earlier report or configuration, so that only new ones are reported.

mod known;
mod pairing;
mod saved;
mod solved;
mod wording;

use std::collections::VecDeque;

use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_rules::internal::ids;
use foldhash::{HashMap, HashSet};
use known::KnownFinding;

use crate::linter::Linter;
use crate::linter::review::{Origin, Review};
use crate::report::identity::Identity;
use crate::report::not_checked::Cause;
use crate::report::objects::{KnownObjects, has_arbitrary_id};
use crate::report::record::State;
use crate::report::{Report, ReportedFinding};
use crate::text::sanitize::plain;

/// The findings of an earlier run. They are recognized even if they have moved in the file.
#[derive(Debug, Default)]
pub struct Baseline {
    clusters: Vec<SavedCluster>,
    known: HashMap<FindingKey, VecDeque<KnownFinding>>,
    /// Whether this run produced the findings, so that no message can have been reworded since.
    is_fresh: bool,
    /// Whether a version wrote the findings that left out those of [`ONCE_IMPLIED`] if it reported their cause.
    lacks_consequences: bool,
}

/// The rules whose findings an older baseline accepts together with their cause.
const ONCE_IMPLIED: [&str; 2] = [ids::NODE_WITHOUT_FENCING, ids::SERVICE_WITHOUT_FAILOVER];

/// A cluster of a baseline.
#[derive(Debug, Default, serde::Deserialize)]
struct SavedCluster {
    #[serde(flatten)]
    identity: Identity,
    files: Vec<String>,
    /// `None` if its findings do not list their objects.
    #[serde(skip)]
    objects: Option<KnownObjects>,
}

/// The lookup key of a finding: its cluster, rule and object.
#[derive(Debug, PartialEq, Eq, Hash)]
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
    /// Reads either kind of baseline, like `--baseline`: a saved JSON report, or the earlier files of one cluster.
    ///
    /// ```
    /// use cib_lint::{Baseline, Config, Linter, SourceFile};
    ///
    /// let old = "node 1: a\nnode 2: b\nproperty stonith-enabled=false\n";
    /// let linter = Linter::new(Config::standard());
    /// let mut review = linter.review(&[SourceFile::new("cib.crm", format!("node 3: c\n{old}"))]);
    /// Baseline::read(&[SourceFile::new("cib.crm", old)], &linter)?.apply(&mut review);
    /// assert_eq!((review.report.worst(), review.known), (None, 1));
    /// # Ok::<(), cib_lint::InvalidBaseline>(())
    /// ```
    pub fn read(files: &[SourceFile], linter: &Linter) -> Result<Self, InvalidBaseline> {
        if let [file] = files
            && let Some(saved) = Self::if_saved(file)
        {
            return saved;
        }
        let review = linter.without_previews().review(files);
        match review
            .not_checked
            .iter()
            .find(|entry| entry.cause == Cause::Input)
        {
            Some(entry) => Err(InvalidBaseline::OtherFile(plain(&entry.file).into_owned())),
            None => Ok(Self::from_review(&review)),
        }
    }

    /// Reads a saved report. Returns `None` if the file may be a configuration, which pcs prints as JSON too.
    pub(crate) fn if_saved(file: &SourceFile) -> Option<Result<Self, InvalidBaseline>> {
        let text = file.content();
        if !text.starts_with('{') {
            return None;
        }
        match Self::from_json(text) {
            Ok(baseline) => Some(Ok(baseline)),
            // A damaged report can quote crm and pcs commands.
            Err(_) if !text.contains("\"schema\"") && Translation::reads(file) => None,
            Err(reason) => Some(Err(InvalidBaseline::Report(
                plain(file.name()).into_owned(),
                reason,
            ))),
        }
    }

    /// Reads a saved JSON report.
    pub fn from_json(text: &str) -> Result<Self, BaselineError> {
        saved::read(text)
    }

    /// Creates a baseline from the report of an earlier configuration of one cluster.
    ///
    /// A report does not have the offending values, so only messages are compared. Prefer [`from_review`](Self::from_review).
    pub fn from_report(report: &Report) -> Self {
        Self::from_files(report, &[])
    }

    /// Creates a baseline from the review of an earlier configuration of one or several clusters.
    pub fn from_review(review: &Review) -> Self {
        Self::from_files(&review.report, &review.origins)
    }

    fn from_files(report: &Report, origins: &[Origin]) -> Self {
        let mut baseline = Self {
            is_fresh: true,
            ..Self::default()
        };

        let mut by_main_file = HashMap::default();
        for (at, file) in report.files.iter().enumerate() {
            let origin = origins.get(at);
            let main_file = origin.map_or(0, |it| it.main_file);
            let cluster = *by_main_file.entry(main_file).or_insert_with(|| {
                let identity = origins.get(main_file).map(|it| it.identity.clone());
                baseline.clusters.push(SavedCluster {
                    identity: identity.unwrap_or_default(),
                    ..SavedCluster::default()
                });
                baseline.clusters.len() - 1
            });
            baseline.clusters[cluster].files.push(file.name.clone());

            for finding in &file.findings {
                let key = FindingKey::from_finding(Some(cluster), finding);
                baseline.add(finding.rule.id, key, KnownFinding::new(finding, origin));
            }
        }
        baseline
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
        if self.is_fresh && has_arbitrary_id(&key.kind) {
            key.id = finding.wording.values().collect();
        }
    }

    /// Removes the known findings from a review. Each baseline entry removes only one: a second mistake of the same
    /// kind is new.
    ///
    /// A finding is known if its cluster, its rule, its object and the offending value are the same, and it is not more severe.
    /// One that stands for several objects is known if it affects no further one.
    pub fn apply(self, review: &mut Review) {
        self.apply_to(review, &|_| true, &|_| None);
    }

    /// Applies the baseline to the files of a review whose indexes are `wanted`. `alias` returns another name under which the
    /// baseline may have a file. Returns the indexes of the files whose cluster the baseline does not have.
    pub(crate) fn apply_to(
        mut self,
        review: &mut Review,
        wanted: &dyn Fn(usize) -> bool,
        alias: &dyn Fn(&str) -> Option<String>,
    ) -> Vec<usize> {
        let clusters = pairing::pair(&self, review, wanted, alias);
        review.solved += solved::count(&self, review, &clusters);
        let mut unpaired = Vec::new();
        let files = review.report.files.iter_mut().zip(clusters).enumerate();
        for (at, (file, cluster)) in files.filter(|(at, _)| wanted(*at)) {
            let origin = review.origins.get(at);
            let mut known = Vec::new();
            // Identical findings first: a similar one must not use up their entry.
            for is_exact in [true, false] {
                let matches = |finding: &mut ReportedFinding| {
                    self.remove_match(cluster, finding, origin, is_exact)
                };
                known.extend(file.findings.extract_if(.., matches));
            }

            if let Some(origin) = origin
                && self.lacks_consequences
            {
                let records = known
                    .iter()
                    .filter_map(|finding| origin.records.of(finding));
                let causes: HashSet<_> = records.map(|record| record.id).collect();
                known.extend(file.findings.extract_if(.., |finding| {
                    let cause = origin.records.of(finding).and_then(|record| record.cause);
                    ONCE_IMPLIED.contains(&finding.rule.id)
                        && cause.is_some_and(|id| causes.contains(&id))
                }));
            }
            if let Some(origin) = review.origins.get_mut(at) {
                for finding in &known {
                    origin.records.close(finding, State::Known);
                }
                for finding in &mut file.findings {
                    let all = origin
                        .records
                        .of(finding)
                        .map_or(0, |record| record.affected.len());
                    if let Some(new) = self.new_objects(cluster, finding, Some(origin))
                        && new.len() < all
                    {
                        origin.records.name_open_objects(finding, "new for", &new);
                    }
                }
            }
            review.known += known.len();
            if cluster.is_none() {
                unpaired.push(at);
            }
        }

        review.pass_accepted_commands();
        unpaired
    }

    /// Returns the objects for which a finding is new. `None` unless both it and the baseline list their objects.
    fn new_objects(
        &self,
        cluster: Option<usize>,
        finding: &ReportedFinding,
        origin: Option<&Origin>,
    ) -> Option<Vec<String>> {
        let known = self.clusters[cluster?].objects.as_ref()?;
        known.new_objects(finding, origin?.records.of(finding)?)
    }

    fn remove_match(
        &mut self,
        cluster: Option<usize>,
        finding: &ReportedFinding,
        origin: Option<&Origin>,
        is_exact: bool,
    ) -> bool {
        match self.new_objects(cluster, finding, origin) {
            Some(new) if new.is_empty() => return true,
            Some(_) if !has_arbitrary_id(finding.subject.kind) => return false,
            _ => {}
        }

        let current = KnownFinding::new(finding, origin);
        let mut key = FindingKey::from_finding(cluster, finding);
        self.generalize(&mut key, &current);
        let Some(known) = self.known.get_mut(&key) else {
            return false;
        };

        let same = known.iter().position(|known| {
            if known.is_milder_than(&current) {
                false
            } else if is_exact {
                known.is_identical(&current)
            } else {
                known.matches(&current, self.is_fresh)
            }
        });
        same.and_then(|at| known.remove(at)).is_some()
    }
}

//! What a lint has found out about a cluster, apart from the findings in its files.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::Version;
use cib_model::internal::ReleaseOrigin;
use cib_rules::{Area, CoreCheck};

use super::excuse::Excuse;
use super::machines::ClusterMachines;
use crate::linter::core_checks::changes::Decline;
use crate::linter::core_checks::verdict::NodeVerdict;
use crate::report::core_outcome::CoreOutcomes;
use crate::report::core_status::Status;
use crate::report::identity::Identity;

/// The verdicts and core checks of one cluster. Related files that are linted without a CIB count as a cluster too.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClusterResult {
    /// The index in the report of the file that stands for the cluster: the CIB, if there is one.
    pub(crate) main_file: usize,
    /// Empty without a CIB.
    pub(crate) identity: Identity,
    /// The machines that it fences, for the comparison with the other clusters of a run.
    pub(crate) machines: ClusterMachines,
    /// The release of Pacemaker that was assumed. `None` without a readable CIB.
    pub(crate) release: Option<(Version, ReleaseOrigin)>,
    /// The verdict on each node. Empty unless the nodes are listed or named.
    pub(crate) verdicts: Vec<NodeVerdict>,
    /// The answers to the core checks, before [`Review::core_checks`](super::Review::core_checks) adds the findings. `None` if
    /// only the findings were wanted.
    pub(crate) preliminary_checks: Option<CoreOutcomes>,
    /// The nodes without a device, for which the settings accept or ignore `node-without-fencing`.
    pub(crate) excused_nodes: Vec<(String, Excuse)>,
    /// What a baseline says about the cluster. `None` unless one was applied.
    pub(crate) past: Option<Past>,
    /// The areas that were checked.
    pub(crate) areas: Vec<Area>,
    /// The part of the budget that trials have used.
    pub(crate) work: usize,
    /// The part of `work` for the previews of edits that the user has to make by hand.
    pub(crate) work_for_manual_edits: usize,
    /// The value of `cib-last-written`: the local time of a node, without a zone.
    pub(crate) last_written: Option<String>,
    /// The nodes that are offline according to the status section.
    pub(crate) offline_nodes: BTreeSet<String>,
    /// The profiles that were checked, or the one that would fit.
    pub(crate) profile_note: Option<String>,
    /// The release and the verdict on fencing in words, if the report has a table of clusters.
    pub(crate) release_and_fencing: Option<[String; 2]>,
}

impl ClusterResult {
    /// Returns whether this is only a part without nodes and devices, such as a template of `corosync.conf`.
    pub(crate) fn is_only_a_part(&self) -> bool {
        self.verdicts.is_empty()
            && self
                .preliminary_checks
                .as_ref()
                .is_none_or(CoreOutcomes::lack_devices)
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

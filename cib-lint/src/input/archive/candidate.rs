//! A CIB in an archive, and how reliably it shows the current state of its cluster.

use cib_model::input::Translation;
use cib_model::xml::Root;
use cib_model::{Cib, parse};

use super::DecodedFile;
use super::member::{Role, folder};
use super::texts::NodeMarkers;
use crate::report::identity::Identity;
use crate::text::stable_hash;

/// The source of a CIB, least reliable first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CibSource {
    /// The output of crm or pcs, which omits some details.
    CrmOrPcs,
    /// A backup, or a file of an earlier report.
    Copy,
    /// A past input of the scheduler (`pe-input-*`).
    SchedulerInput,
    /// The CIB on the disk of a node.
    Saved,
    /// The CIB of the running cluster.
    Live,
}

/// A CIB in the archive that may be chosen for linting.
#[derive(Debug)]
pub(super) struct Candidate<'t> {
    /// The index among the decoded files.
    pub(super) at: usize,
    pub(super) name: &'t str,
    pub(super) folder: &'t str,
    pub(super) state: CibSource,
    /// `None` if the CIB is not well-formed.
    pub(super) content: Option<CibSummary>,
    /// Whether a support tool collected the CIB from a node. Other CIBs can belong to any cluster, whatever their node
    /// names.
    pub(super) is_from_node: bool,
    pub(super) is_from_controller: bool,
}

/// The properties by which two CIBs are compared.
#[derive(Debug)]
pub(super) struct CibSummary {
    pub(super) identity: Identity,
    pub(super) version: [u32; 3],
    /// A hash of the configuration.
    pub(super) configuration: u64,
}

impl<'t> Candidate<'t> {
    /// Returns the CIBs among the texts.
    pub(super) fn all(texts: &'t [DecodedFile], marks: &NodeMarkers) -> Vec<Self> {
        let live: Vec<_> = texts
            .iter()
            .filter(|text| text.role == Role::LiveCib)
            .map(|text| folder(&text.path))
            .collect();
        let cibs = texts
            .iter()
            .enumerate()
            .filter(|(_, text)| !matches!(text.role, Role::Corosync | Role::Host));
        cibs.map(|(at, text)| Self::new(at, text, marks, &live))
            .collect()
    }

    fn new(at: usize, text: &'t DecodedFile, marks: &NodeMarkers, live: &[&str]) -> Self {
        let folder = folder(&text.path);
        let is_marked = |folders: &[String]| folders.iter().any(|it| it == folder);
        let has_live = live.contains(&folder);
        let content = CibSummary::parse(text);
        let last = folder.rsplit(['/', '!']).next().unwrap_or_default();
        let is_node_folder = has_live
            || is_marked(&marks.running)
            || is_marked(&marks.stopped)
            || ["pacemaker/cib", "heartbeat/crm"]
                .iter()
                .any(|it| folder.ends_with(it))
            || content
                .as_ref()
                .is_some_and(|it| it.identity.has_node(last));
        let has_usual_name = text.path.rsplit(['/', '!']).next() == Some("cib.xml");
        Self {
            at,
            name: text.source.name(),
            folder,
            state: match text.role {
                Role::LiveCib => CibSource::Live,
                // If the folder also has the output of cibadmin, this file is the copy from the disk.
                Role::Cib if is_marked(&marks.running) && !has_live => CibSource::Live,
                Role::Cib | Role::Xml => CibSource::Saved,
                Role::Copy => CibSource::Copy,
                Role::SchedulerInput => CibSource::SchedulerInput,
                _ => CibSource::CrmOrPcs,
            },
            content,
            is_from_node: text.is_part
                || text.role == Role::LiveCib
                || (has_usual_name && is_node_folder),
            is_from_controller: is_marked(&marks.controller),
        }
    }

    pub(super) fn version(&self) -> [u32; 3] {
        self.content.as_ref().map_or([0; 3], |it| it.version)
    }

    /// Returns `admin_epoch` and `epoch`. The last number of a version counts changes of the status only.
    pub(super) fn epoch(&self) -> [u32; 2] {
        let [admin_epoch, epoch, _] = self.version();
        [admin_epoch, epoch]
    }

    pub(super) fn has_same_configuration(&self, other: &Self) -> bool {
        let contents = self.content.as_ref().zip(other.content.as_ref());
        contents.is_some_and(|(one, other)| one.configuration == other.configuration)
    }
}

impl CibSummary {
    fn parse(text: &DecodedFile) -> Option<Self> {
        if let Some(translation) = Translation::of(&text.source) {
            return Some(Self::new(&translation.parse().ok()?.cib));
        }
        let parsed = parse(&text.source).ok()?;
        text.source.free_xml_tree();
        (parsed.root != Root::Unknown).then(|| Self::new(&parsed.cib))
    }

    fn new(cib: &Cib<'_>) -> Self {
        let xml = cib
            .configuration
            .as_ref()
            .map(|it| it.to_xml("configuration"));
        Self {
            identity: Identity::from_cib(cib),
            version: cib.version(),
            configuration: stable_hash::hash(xml.as_deref().into_iter()),
        }
    }
}

//! A CIB of an archive, and how much it tells about the current state of its cluster.

use cib_model::input::Translation;
use cib_model::xml::Root;
use cib_model::{Cib, parse};

use super::member::{Role, folder};
use super::texts::Marks;
use super::{Text, version};
use crate::report::identity::Identity;
use crate::text::stable_hash;

/// The source of a CIB, the least reliable first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum State {
    /// The output of crm or pcs, which omits some details.
    Text,
    /// A backup, or a file of an earlier report.
    Copy,
    /// What the scheduler worked with at some time.
    SchedulerInput,
    /// What a node had on its disk.
    Saved,
    /// What the running cluster had.
    Live,
}

/// A CIB of the archive.
#[derive(Debug)]
pub(super) struct Candidate<'t> {
    /// The index of its text.
    pub(super) at: usize,
    pub(super) name: &'t str,
    pub(super) folder: &'t str,
    pub(super) state: State,
    /// None if it is not well-formed.
    pub(super) content: Option<Content>,
    /// Whether a support tool has collected it from a node. Other CIBs can be of any cluster, whatever their nodes are called.
    pub(super) is_of_node: bool,
    pub(super) is_of_controller: bool,
}

/// What is compared of two CIBs.
#[derive(Debug)]
pub(super) struct Content {
    pub(super) identity: Identity,
    pub(super) version: [u32; 3],
    /// A hash of the configuration.
    pub(super) configuration: u64,
}

impl<'t> Candidate<'t> {
    /// Returns the CIBs among the texts.
    pub(super) fn all(texts: &'t [Text], marks: &Marks) -> Vec<Self> {
        let live = texts.iter().filter(|text| text.role == Role::LiveCib);
        let live: Vec<_> = live.map(|text| folder(&text.path)).collect();
        let cibs = texts.iter().enumerate();
        let cibs = cibs.filter(|(_, text)| text.role != Role::Corosync);
        cibs.map(|(at, text)| Self::new(at, text, marks, &live))
            .collect()
    }

    fn new(at: usize, text: &'t Text, marks: &Marks, live: &[&str]) -> Self {
        let folder = folder(&text.path);
        let is_marked = |folders: &[String]| folders.iter().any(|it| it == folder);
        let has_live = live.contains(&folder);
        let content = Content::of(text);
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
                Role::LiveCib => State::Live,
                // Beside the output of cibadmin it is from the disk.
                Role::Cib if is_marked(&marks.running) && !has_live => State::Live,
                Role::Cib | Role::Xml => State::Saved,
                Role::Copy => State::Copy,
                Role::SchedulerInput => State::SchedulerInput,
                _ => State::Text,
            },
            content,
            is_of_node: text.is_part
                || text.role == Role::LiveCib
                || has_usual_name && is_node_folder,
            is_of_controller: is_marked(&marks.controller),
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

    pub(super) fn has_configuration_of(&self, other: &Self) -> bool {
        let contents = self.content.as_ref().zip(other.content.as_ref());
        contents.is_some_and(|(one, other)| one.configuration == other.configuration)
    }
}

impl Content {
    fn of(text: &Text) -> Option<Self> {
        if let Some(translation) = Translation::of(&text.source) {
            return Some(Self::new(&translation.parse().ok()?.cib));
        }
        let parsed = parse(&text.source).ok()?;
        (parsed.root != Root::Unknown).then(|| Self::new(&parsed.cib))
    }

    fn new(cib: &Cib<'_>) -> Self {
        let xml = cib
            .configuration
            .as_ref()
            .map(|it| it.to_xml("configuration"));
        Self {
            identity: Identity::of(cib),
            version: version(cib),
            configuration: stable_hash::hash(xml.as_deref().into_iter()),
        }
    }
}

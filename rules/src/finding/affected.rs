//! The objects of a finding that stands for several of them.

use cib_model::value::Duration;
use cib_model::{Cluster, Span};

use super::{Finding, Subject};

/// One of the objects that a finding affects. Baselines, allows and `cib-lint diff` treat each on its own.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Affected {
    /// The object.
    pub object: Subject,
    /// Further names by which an allow can accept it, such as the fence device or the hypervisor of a node.
    pub aliases: Vec<String>,
    /// How bad it is for this object, if that can be measured: the seconds that a timeout lacks. A higher degree is a new finding.
    pub degree: u64,
    /// The place in the CIB and the message for a finding about this object alone, which a review shows if only it is new.
    pub alone: Option<Box<(Span, String)>>,
}

impl From<Subject> for Affected {
    fn from(object: Subject) -> Self {
        Self {
            object,
            aliases: Vec::new(),
            degree: 0,
            alone: None,
        }
    }
}

impl Affected {
    /// Sets [`alone`](Self::alone).
    #[must_use]
    pub(crate) fn alone_at(mut self, span: Span, message: String) -> Self {
        self.alone = Some(Box::new((span, message)));
        self
    }

    /// Creates the entry for a node whose fencing is affected, with its devices as aliases.
    pub(crate) fn fencing_of(cluster: &Cluster<'_>, node: &str) -> Self {
        let devices = cluster.devices_for(node).unwrap_or_default();
        Self {
            object: Subject::new("node", node),
            degree: 0,
            alone: None,
            aliases: devices
                .iter()
                .map(|device| device.id().to_owned())
                .collect(),
        }
    }

    /// Creates the entry for an object whose timeout is shorter than it should be.
    pub(crate) fn short_timeout(object: Subject, given: Duration, needed: Duration) -> Self {
        Self {
            degree: needed.milliseconds().saturating_sub(given.milliseconds()) / 1000,
            ..object.into()
        }
    }
}

impl Finding {
    /// Lists every object that the finding stands for, also if there is only one this time.
    ///
    /// If the subject is among them, it is merely the first. Otherwise it owns them, as a resource owns its parameters.
    #[must_use]
    pub fn affects(mut self, objects: impl IntoIterator<Item = impl Into<Affected>>) -> Self {
        self.affected.extend(objects.into_iter().map(Into::into));
        self
    }

    /// Like [`affects`](Self::affects), for the ids of objects of one kind.
    #[must_use]
    pub(crate) fn affects_all(
        self,
        kind: &'static str,
        ids: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        self.affects(ids.into_iter().map(|id| Subject::new(kind, id)))
    }
}

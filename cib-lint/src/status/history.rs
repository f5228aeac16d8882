//! Lists what happened to a cluster, by comparing the inputs that its scheduler has saved.

mod changes;
mod events;
mod moment;

use std::collections::BTreeSet;

use cib_model::input::Companions;
use cib_model::internal::{secret_values, without_secrets};
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile, Version, parse};
use moment::Moment;
use serde::Serialize;

use super::{StatusError, StatusOptions, StatusReport};
use crate::linter::Config;
use crate::report::not_checked::{Cause, NotChecked};
use crate::text::sanitize::plain;

/// Something that happened between two scheduler inputs.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Event {
    /// The time, such as `2026-07-01T02:41:07Z`: that of the operation, or else that of the input.
    pub time: Option<String>,
    /// The kind of the event.
    pub kind: EventKind,
    /// The resource that it concerns.
    pub resource: Option<String>,
    /// The node that it concerns. For a move, this is the new node.
    pub node: Option<String>,
    /// The description.
    pub message: String,
    /// The first file that shows the event.
    pub file: String,
}

/// The kind of an [`Event`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum EventKind {
    /// An operation failed.
    Failure,
    /// A resource started.
    Start,
    /// A resource stopped.
    Stop,
    /// A resource stopped and started on the same node.
    Restart,
    /// A resource stopped on one node, and started on another.
    Move,
    /// An instance was promoted.
    Promote,
    /// An instance was demoted.
    Demote,
    /// The failures of a resource were cleaned up, or have expired.
    Cleanup,
    /// A node left unexpectedly.
    Lost,
    /// A node was fenced.
    Fenced,
    /// A node joined or left in an orderly way.
    Node,
    /// The cluster lost or gained quorum.
    Quorum,
    /// A ticket was granted or revoked.
    Ticket,
    /// The configuration changed.
    Configuration,
}

impl EventKind {
    pub(super) fn label(self) -> &'static str {
        match self {
            Self::Failure => "FAILURE",
            Self::Start => "start",
            Self::Stop => "stop",
            Self::Restart => "restart",
            Self::Move => "move",
            Self::Promote => "promote",
            Self::Demote => "demote",
            Self::Cleanup => "cleanup",
            Self::Lost => "LOST",
            Self::Fenced => "FENCED",
            Self::Node => "node",
            Self::Quorum => "QUORUM",
            Self::Ticket => "ticket",
            Self::Configuration => "config",
        }
    }
}

impl Event {
    fn new(kind: EventKind, time: Option<i64>, message: String) -> Self {
        Self {
            time: time.map(|it| DateTime::from_epoch_seconds(it).to_string()),
            kind,
            resource: None,
            node: None,
            message,
            file: String::new(),
        }
    }
}

/// The files of a history, which stay compressed: a cluster keeps thousands.
struct Series<'f> {
    files: &'f [(String, Vec<u8>)],
    config: &'f Config,
    /// The secrets of the files, if they have changed. An exit reason can repeat an earlier one.
    secrets: BTreeSet<String>,
}

impl Series<'_> {
    /// Parses a file, and calls `read` on its cluster. The error is the reason why it cannot be parsed.
    fn with_cluster<T>(
        &self,
        index: usize,
        read: impl FnOnce(&Cluster<'_>) -> T,
    ) -> Result<T, String> {
        let (name, bytes) = &self.files[index];
        let source = SourceFile::from_bytes(&**name, bytes.clone()).map_err(|it| it.to_string())?;
        let source = if self.secrets.is_empty() {
            source
        } else {
            without_secrets(&source, &self.secrets)
        };
        let parsed = parse(&source).map_err(|it| it.message)?;
        Ok(read(&self.config.cluster(&parsed, &Companions::default())))
    }

    /// Returns the moments in chronological order, and an entry for each file that cannot be read.
    fn moments(&mut self, now: DateTime) -> (Vec<Moment>, Vec<NotChecked>) {
        let (mut moments, mut unread) = (Vec::new(), Vec::new());
        let mut secrets = BTreeSet::<BTreeSet<_>>::new();
        for (index, (name, _)) in self.files.iter().enumerate() {
            let read = |cluster: &Cluster<'_>| {
                secrets.insert(
                    secret_values(cluster.parsed().source)
                        .map(str::to_owned)
                        .collect(),
                );
                Moment::new(index, cluster, now)
            };
            match self.with_cluster(index, read) {
                Ok(moment) => moments.extend(moment),
                Err(reason) => {
                    let message = format!("the history skips {}: {}", plain(name), plain(&reason));
                    unread.push(NotChecked::new(Cause::Input, name, message));
                }
            }
        }
        if secrets.len() > 1 && self.secrets.is_empty() {
            self.secrets = secrets.into_iter().flatten().collect();
            return self.moments(now);
        }
        moments.sort_by_key(|it| (it.time.is_none(), it.time, it.version));
        // A CIB without a time, such as that of the running cluster, can only continue the series.
        let last_input = moments
            .iter()
            .rfind(|it| it.time.is_some())
            .map(|it| it.version);
        moments.retain(|it| it.time.is_some() || last_input.is_none_or(|last| it.version > last));
        moments.dedup_by_key(|it| (it.time, it.version));
        (moments, unread)
    }
}

impl StatusReport {
    /// Reports on the last of a series of scheduler inputs, and lists the events that led to it. `files` are names and
    /// contents, compressed or not, in any order. They may include the CIB of the running cluster.
    pub fn with_history(
        files: &[(String, Vec<u8>)],
        pacemaker: Option<Version>,
        options: &StatusOptions,
    ) -> Result<Self, StatusError> {
        Self::from_history(files, &Config::for_release(pacemaker), options)
    }

    /// Like [`with_history`](Self::with_history), with all settings.
    pub(crate) fn from_history(
        files: &[(String, Vec<u8>)],
        config: &Config,
        options: &StatusOptions,
    ) -> Result<Self, StatusError> {
        let mut series = Series {
            files,
            config,
            secrets: BTreeSet::new(),
        };
        let (moments, not_checked) = series.moments(options.now);
        let [first, .., last] = &moments[..] else {
            let unread = not_checked.first().map(|it| format!(" ({})", it.message));
            return Err(StatusError::NoHistory(format!(
                "a history needs at least two scheduler inputs{}; name the folder /var/lib/pacemaker/pengine, or an archive from `crm_report`",
                unread.unwrap_or_default()
            )));
        };
        if let Some(other) = moments
            .iter()
            .find(|it| it.identity.differs_from(&first.identity))
        {
            let [first, other] = [first, other].map(|it| plain(&files[it.file].0));
            return Err(StatusError::NoHistory(format!(
                "{first} and {other} belong to different clusters; name the files of one cluster"
            )));
        }
        let mut events = events::failures(None, first);
        for event in &mut events {
            event.file.clone_from(&files[first.file].0);
        }
        for (old, new) in moments.iter().zip(&moments[1..]) {
            let mut step = events::between(old, new);
            if old.version[..2] != new.version[..2] {
                let changes = series.with_cluster(old.file, |old_cluster| {
                    series.with_cluster(new.file, |it| changes::between(old_cluster, it, new.time))
                });
                step.extend(changes.into_iter().flatten().flatten());
            }
            for event in &mut step {
                event.file.clone_from(&files[new.file].0);
            }
            events.append(&mut step);
        }
        let report = series.with_cluster(last.file, |cluster| {
            let selected = options
                .resource
                .as_deref()
                .and_then(|it| cluster.resource(it));
            if let Some(selected) = selected {
                let mut ids: Vec<_> = cluster
                    .primitives_within(selected)
                    .iter()
                    .map(|it| it.id())
                    .collect();
                ids.push(selected.id());
                events.retain(|event| event.resource.as_deref().is_none_or(|it| ids.contains(&it)));
            }
            Self::new(cluster, options)
        });
        Ok(Self {
            history: Some(events),
            not_checked,
            ..report.map_err(StatusError::NoHistory)??
        })
    }
}

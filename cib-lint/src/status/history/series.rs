//! Sorts the files of a history into one timeline. They stay compressed: a cluster keeps thousands.

use std::collections::BTreeSet;

use cib_model::cib::Attr;
use cib_model::cluster::{Membership, UncleanReason};
use cib_model::input::Companions;
use cib_model::internal::{StableSort as _, secret_values, without_secrets};
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile, parse};
use foldhash::HashMap;

use crate::linter::{Config, threads};
use crate::report::identity::Identity;
use crate::report::not_checked::{Cause, NotChecked};
use crate::status::StatusError;
use crate::status::build::check_complete;
use crate::status::snapshot::execution_date;
use crate::text::sanitize::plain;

/// The longest time between the inputs of two partitions, in seconds.
const SPLIT_SECONDS: u64 = 300;

/// A scheduler input or CIB.
pub(crate) struct SavedCib {
    pub(crate) name: String,
    pub(crate) bytes: Vec<u8>,
    /// The modification time of a scheduler input, for old releases that record no time in it.
    pub(crate) modified: Option<i64>,
}

/// What is needed to put a file in its place.
pub(super) struct Header {
    pub(super) file: usize,
    pub(super) time: Option<i64>,
    /// `admin_epoch`, `epoch` and `num_updates`.
    pub(super) version: [u32; 3],
    /// The designated controller.
    pub(super) dc: String,
    pub(super) has_quorum: bool,
    /// The controller of the other partition, in the first input of a split.
    pub(super) rival: Option<String>,
    /// Whether the numbers of the files show that the one before is missing.
    pub(super) skips_a_number: bool,
    /// The ids of all primitives.
    pub(super) resources: BTreeSet<String>,
    identity: Identity,
    members: Vec<String>,
    /// The nodes that have left, and whether each is unclean.
    absent: Vec<(String, bool)>,
}

impl Header {
    fn new(file: usize, cluster: &Cluster<'_>) -> Option<Self> {
        check_complete(cluster).ok()?;
        let cib = cluster.cib;
        let mut dc = String::new();
        let mut absent = Vec::new();
        for status in cluster.node_statuses() {
            if status.state.id.as_ref().map(Attr::as_str) == cib.dc_uuid.as_ref().map(Attr::as_str)
            {
                status.name.clone_into(&mut dc);
            }
            match cluster.membership(&status) {
                Membership::Unclean(UncleanReason::Gone) => {
                    absent.push((status.name.to_owned(), true));
                }
                Membership::Offline if status.state.in_ccm.is_some() => {
                    absent.push((status.name.to_owned(), false));
                }
                _ => {}
            }
        }

        Some(Self {
            file,
            dc,
            absent,
            time: execution_date(cluster),
            version: [&cib.admin_epoch, &cib.epoch, &cib.num_updates].map(|counter| {
                counter
                    .as_ref()
                    .and_then(|it| it.as_str().parse().ok())
                    .unwrap_or_default()
            }),
            has_quorum: cib
                .have_quorum
                .as_ref()
                .is_none_or(|it| it.get() != Ok(false)),
            rival: None,
            skips_a_number: false,
            resources: cluster
                .primitives()
                .iter()
                .map(|it| it.id().to_owned())
                .collect(),
            identity: Identity::from_cib(cib),
            members: cluster
                .members()
                .unwrap_or_default()
                .iter()
                .map(|node| node.name.to_string())
                .collect(),
        })
    }

    fn lacks(&self, node: &str) -> bool {
        self.absent.iter().any(|(name, _)| name == node)
    }
}

pub(super) struct Series<'f> {
    pub(super) files: &'f [SavedCib],
    pub(super) config: &'f Config,
    /// The secrets of all files. An exit reason or a log can repeat an earlier one.
    pub(super) secrets: BTreeSet<String>,
    have_secrets_changed: bool,
    pub(super) unread: Vec<NotChecked>,
    /// The cluster nodes of which there is no scheduler input.
    pub(super) absent_nodes: BTreeSet<String>,
}

impl<'f> Series<'f> {
    pub(super) fn new(files: &'f [SavedCib], config: &'f Config) -> Self {
        Self {
            files,
            config,
            secrets: BTreeSet::new(),
            have_secrets_changed: false,
            unread: Vec::new(),
            absent_nodes: BTreeSet::new(),
        }
    }

    /// Parses a file, and calls `read` on its cluster. The error is the reason why it cannot be parsed.
    pub(super) fn with_cluster<T>(
        &self,
        index: usize,
        read: impl FnOnce(&Cluster<'_>) -> T,
    ) -> Result<T, String> {
        let SavedCib { name, bytes, .. } = &self.files[index];
        let mut source =
            SourceFile::from_bytes(&**name, bytes.clone()).map_err(|it| it.to_string())?;
        if self.have_secrets_changed {
            source = without_secrets(&source, &self.secrets);
        }
        let parsed = parse(&source).map_err(|it| it.message)?;
        let cluster = self.config.cluster(&parsed, &Companions::default());
        let time = execution_date(&cluster).map(DateTime::from_epoch_seconds);
        Ok(read(&cluster.at(time.or(self.config.now))))
    }

    /// Returns at least one file of one cluster, in chronological order.
    pub(super) fn sort(&mut self) -> Result<Vec<Header>, StatusError> {
        let mut headers = self.read_headers();
        headers.stable_sort_by_key(|it| (it.time.is_none(), it.time, it.version));
        // A CIB without a time, such as that of the running cluster, can only continue the series.
        let last_input = headers
            .iter()
            .rfind(|it| it.time.is_some())
            .map(|it| it.version);
        headers.retain(|it| it.time.is_some() || last_input.is_none_or(|last| it.version > last));
        self.find_skipped_numbers(&mut headers);
        headers.dedup_by_key(|it| (it.time, it.version, it.dc.clone()));
        // Copying changes the times of files, so they count only if they agree with the versions.
        let modified: Vec<_> = headers
            .iter()
            .filter_map(|it| self.files[it.file].modified)
            .collect();
        if last_input.is_none() && modified.is_sorted() && modified.first() != modified.last() {
            for header in &mut headers {
                header.time = self.files[header.file].modified;
            }
        }
        let Some(first) = headers.first() else {
            return Err(self.too_few_inputs());
        };
        if let Some(other) = headers
            .iter()
            .find(|it| it.identity.differs_from(&first.identity))
        {
            let [first, other] = [first, other].map(|it| plain(&self.files[it.file].name));
            return Err(StatusError::NoHistory(format!(
                "{first} and {other} belong to different clusters; name the files of one cluster"
            )));
        }

        self.absent_nodes
            .extend(headers.iter().flat_map(|header| &header.members).cloned());
        let is_input = |it: &&Header| it.time.is_some() || self.files[it.file].modified.is_some();
        for input in headers.iter().filter(is_input) {
            self.absent_nodes.remove(&input.dc);
        }

        drop_losing_partitions(&mut headers);
        Ok(headers)
    }

    pub(super) fn too_few_inputs(&self) -> StatusError {
        let unread = self
            .unread
            .first()
            .map(|entry| format!(" ({})", entry.message));
        StatusError::NoHistory(format!(
            "a history needs at least two scheduler inputs, or a CIB and a record of a fencing{}; name the folder /var/lib/pacemaker/pengine of every node, or an archive from `crm_report`",
            unread.unwrap_or_default()
        ))
    }

    fn read_headers(&mut self) -> Vec<Header> {
        let read = |file: &usize| {
            self.with_cluster(*file, |cluster| {
                let secrets: BTreeSet<_> = secret_values(cluster.parsed().source)
                    .map(str::to_owned)
                    .collect();
                (Header::new(*file, cluster), secrets)
            })
        };
        let results = threads::map(
            threads::available(),
            &(0..self.files.len()).collect::<Vec<_>>(),
            || read,
        );

        let mut headers = Vec::new();
        for (result, SavedCib { name, .. }) in results.into_iter().zip(self.files) {
            match result {
                Ok((header, secrets)) => {
                    self.have_secrets_changed |= !headers.is_empty() && secrets != self.secrets;
                    self.secrets.extend(secrets);
                    headers.extend(header);
                }
                Err(reason) => self.unread.push(NotChecked::new(
                    Cause::Input,
                    name,
                    format!("the history skips {}: {}", plain(name), plain(&reason)),
                )),
            }
        }
        headers
    }

    /// Each node counts its `pe-input` files, and starts again at 0.
    fn find_skipped_numbers(&self, headers: &mut [Header]) {
        let mut latest = HashMap::default();
        for header in headers {
            let name = self.files[header.file].name.rsplit_once("pe-input-");
            if let Some(number) =
                name.and_then(|(_, rest)| rest.strip_suffix(".bz2")?.parse::<u32>().ok())
            {
                header.skips_a_number = latest
                    .insert(header.dc.clone(), number)
                    .is_some_and(|last| number.saturating_sub(last) > 1);
            }
        }
    }
}

/// In a split, each side saves inputs in which the other is lost. Keeps those of the side that went on.
fn drop_losing_partitions(headers: &mut Vec<Header>) {
    let mut at = 1;
    while let Some([one, other]) = headers.get(at - 1..=at) {
        let is_close = one
            .time
            .zip(other.time)
            .is_some_and(|(one, other)| one.abs_diff(other) <= SPLIT_SECONDS);
        if !(is_close && one.lacks(&other.dc) && other.lacks(&one.dc) && one.dc != other.dc) {
            at += 1;
            continue;
        }

        let sides = [one.dc.clone(), other.dc.clone()];
        let is_apart =
            |it: &&Header| (0..2).any(|side| it.dc == sides[side] && it.lacks(&sides[1 - side]));
        let start = at - headers[..at].iter().rev().take_while(is_apart).count();
        let end = at + headers[at..].iter().take_while(is_apart).count();
        let next_dc = headers.get(end).map(|it| &it.dc);
        let strength = |it: &&Header| {
            (
                it.absent.iter().all(|(_, is_unclean)| !is_unclean),
                it.has_quorum,
                Some(&it.dc) == next_dc,
            )
        };
        let winner = headers[start..end]
            .iter()
            .max_by_key(strength)
            .map_or_default(|it| it.dc.clone());
        let dropped = headers.extract_if(start..end, |it| it.dc != winner).count();
        headers[start].rival = sides.into_iter().find(|side| *side != winner);
        at = end - dropped;
    }
}

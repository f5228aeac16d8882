//! Reads the existing cluster's CIB and `corosync.conf`.

use std::ffi::OsString;
use std::path::Path;

use cib_lint::NotChecked;
use cib_lint::cli::LiveCorosync;
use cib_lint::system::live_cib::LiveCib;
use cib_lint::system::{cibadmin, crash, privacy};
use cib_model::{SourceFile, Version};
use clap::Args;

use super::input;
use super::message::{Failure, Messages};
use crate::base::context::ClusterContext;

#[derive(Debug, Args)]
pub(super) struct ClusterArguments {
    /// Read the existing configuration from this file; - is stdin
    #[arg(long, value_name = "FILE", conflicts_with = "live")]
    pub(super) base: Option<OsString>,
    /// Read the existing configuration from the running cluster (cibadmin --query), and the votes from this node's corosync
    #[arg(long)]
    pub(super) live: bool,
    /// Read node names and quorum settings from this corosync.conf
    #[arg(long, value_name = "FILE")]
    pub(super) corosync: Option<OsString>,
}

/// The loaded CIB and `corosync.conf` of the existing cluster.
pub(super) struct ClusterFiles {
    base: Option<SourceFile>,
    corosync: Option<SourceFile>,
    /// The output of `corosync-quorumtool -s`.
    pub(super) running_votes: Option<SourceFile>,
    /// What is assumed about the votes, because corosync could not be asked.
    pub(super) note: Option<NotChecked>,
}

impl ClusterArguments {
    /// Returns the path of `--base`, which is `/dev/stdin` for `-`.
    pub(super) fn base_path(&self) -> Option<&Path> {
        self.base.as_deref().map(input::path_of)
    }

    /// Returns whether the base comes from a file, and not from the cluster or another program.
    pub(super) fn has_base_file(&self) -> bool {
        self.base_path().is_some_and(Path::is_file)
    }

    /// Reads the files, or queries the running cluster. `others` are the remaining input files, to check that only one
    /// is stdin.
    pub(super) fn read<'f>(
        &'f self,
        others: impl IntoIterator<Item = &'f OsString>,
        messages: &mut Messages,
    ) -> Result<ClusterFiles, Failure> {
        let files = others.into_iter().chain(&self.base).chain(&self.corosync);
        if files.filter(|file| *file == "-").count() > 1 {
            return Err(Failure::Usage("only one file can be read from stdin"));
        }
        let file =
            |path: &Option<OsString>| path.as_deref().map(input::read_nonempty_file).transpose();
        let base = if self.live {
            let live = LiveCib::from_environment();
            let name = live.to_string();
            crash::add_input(&name);
            privacy::record_other_input();
            let bytes = cibadmin::query().map_err(Failure::Live)?;
            if let Some(note) = live.note() {
                messages.remark(&note);
            }
            let cib = input::decode_text(&name, bytes)?;
            // The result would lack the hidden parts, and so delete them.
            if cibadmin::may_be_filtered(&cib) {
                let [reason, help] = cibadmin::FILTERED_REPLY.map(str::to_owned);
                return Err(Failure::refusal("gen/invalid-base", reason, help));
            }
            Some(cib)
        } else {
            file(&self.base)?
        };
        let mut corosync = file(&self.corosync)?;
        let live = match &base {
            Some(base) if self.live => LiveCorosync::read(base, corosync.as_ref()),
            _ => LiveCorosync::default(),
        };
        corosync = corosync.or(live.conf);

        for (source, role) in [(&base, "the existing CIB"), (&corosync, "corosync.conf")] {
            if let Some(source) = source {
                log::debug!("{}: read as {role}", source.name());
            }
        }
        Ok(ClusterFiles {
            base,
            corosync,
            running_votes: live.running,
            note: live.note,
        })
    }
}

impl ClusterFiles {
    pub(super) fn context(&self, pacemaker: Option<Version>) -> ClusterContext<'_> {
        ClusterContext {
            base: self.base.as_ref(),
            corosync: self.corosync.as_ref(),
            pacemaker,
        }
    }
}

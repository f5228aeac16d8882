//! Where the guests come from: a specification, or the command line.

use std::ffi::OsString;

use cib_model::SourceFile;
use clap::Args;

use super::guests::GuestArguments;
use super::input;
use super::message::Failure;
use crate::base::context::ClusterContext;
use crate::spec::Spec;

#[derive(Debug, Args)]
pub(super) struct SourceArguments {
    /// The specification, a TOML file; - is stdin. With --uri, the guests instead; by default, the cluster nodes. With --domains or --discover, only the nodes
    /// whose domain name differs, as NODE:DOMAIN. In a cluster of two nodes, the first guest survives a split, unless delays already decide that
    #[arg(value_name = "SPEC", required_unless_present_any = ["uri", "discover"])]
    pub(super) words: Vec<OsString>,
    #[command(flatten)]
    guests: GuestArguments,
}

impl SourceArguments {
    /// Returns the input files: the specification, or the domain files.
    pub(super) fn files(&self) -> impl Iterator<Item = &OsString> {
        let spec = self
            .words
            .iter()
            .filter(|_| !self.guests.has_hypervisor_flag());
        spec.chain(self.guests.files())
    }

    /// Returns the advice to probe the same guests.
    pub(super) fn probe_advice(&self) -> String {
        match &self.words[..] {
            [file] if !self.guests.has_hypervisor_flag() && file != "-" => {
                format!(
                    "run `cib-gen probe {}`",
                    cib_model::text::shell_word(&file.to_string_lossy())
                )
            }
            _ => "run `cib-gen probe` with the same hypervisors and guests".to_owned(),
        }
    }

    /// Returns the specification, and its source if it came from a file.
    pub(super) fn read(
        &self,
        context: &ClusterContext<'_>,
    ) -> Result<(Spec, Option<SourceFile>), Failure> {
        if let Some(spec) = self.guests.read(&self.words, context)? {
            return Ok((spec, None));
        }
        let [file] = self.words.as_slice() else {
            return Err(Failure::Usage(
                "several arguments without `--uri`: pass only one specification, a CIB with `--base` and corosync.conf with `--corosync`; for guests, add `--uri` with their hypervisor",
            ));
        };
        let (spec, file) = input::read_spec(file, self.guests.encryption())?;
        Ok((spec, Some(file)))
    }
}

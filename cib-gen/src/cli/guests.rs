//! Guests without a specification: from the command line, from domain files, or from libvirt.

use std::ffi::OsString;
use std::path::Path;

use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser as _};

use super::message::Failure;
use super::{discover, input};
use crate::agent::{Agent, Layout};
use crate::base::context::ClusterContext;
use crate::diagnostic::error::Error;
use crate::inventory::{CalledBy, Inventory, Naming};
use crate::spec::{Encryption, Hypervisor, Spec};

#[derive(Debug, Args)]
pub(super) struct GuestArguments {
    /// The hypervisor of all guests. For several hypervisors, write a specification or use --discover
    #[arg(long, visible_alias = "hypervisor-uri")]
    uri: Option<String>,
    /// Read the guests from these files, each the output of `virsh dumpxml`; requires --uri
    #[arg(long, value_name = "FILE", num_args = 1.., requires = "uri")]
    domains: Vec<OsString>,
    /// Query this hypervisor for its domains with virsh; can be repeated
    #[arg(long, value_name = "URI", conflicts_with_all = ["uri", "domains"])]
    discover: Vec<String>,
    /// With --discover, use only domains whose name matches this glob pattern, such as `web*`
    #[arg(long = "match", value_name = "PATTERN")]
    pattern: Option<String>,
    /// With --discover, every guest may run on any of the hypervisors
    #[arg(long, requires = "discover")]
    migrating: bool,
    /// With --domains or --discover, identify the domains by UUID instead of name
    #[arg(long)]
    uuid: bool,
    /// The fence agent, if there is no specification [default: external/libvirt, or `fence_virsh` if the
    /// distribution lacks it]
    #[arg(long, value_parser = agent_value_parser())]
    agent: Option<Agent>,
    /// One fence device per guest or per hypervisor, if there is no specification [default: hypervisor for `fence_xvm` and
    /// `fence_virt`, otherwise guest]
    #[arg(long, value_parser = layout_value_parser())]
    layout: Option<Layout>,
    /// Allow URIs without encryption (+tcp)
    #[arg(long)]
    allow_insecure: bool,
}

fn agent_value_parser() -> impl clap::builder::TypedValueParser<Value = Agent> {
    let known = Agent::ALL.map(Agent::name);
    PossibleValuesParser::new(known).map(|name| Agent::named(&name).unwrap_or_default())
}

fn layout_value_parser() -> impl clap::builder::TypedValueParser<Value = Layout> {
    let known = Layout::ALL.map(Layout::name);
    PossibleValuesParser::new(known).map(|name| Layout::named(&name).unwrap_or_default())
}

impl GuestArguments {
    /// Returns the paths given with `--domains`.
    pub(super) fn files(&self) -> &[OsString] {
        &self.domains
    }

    /// Whether `--uri` or `--discover` names a hypervisor.
    pub(super) fn has_hypervisor_flag(&self) -> bool {
        self.uri.is_some() || !self.discover.is_empty()
    }

    /// Builds a specification from the flags. `words` are the guests, or `NODE:DOMAIN` mappings. `None` if no
    /// hypervisor is named.
    pub(super) fn read(
        &self,
        words: &[OsString],
        context: &ClusterContext<'_>,
    ) -> Result<Option<Spec>, Failure> {
        let mut spec = self.read_guests(words, context)?;
        if let Some(spec) = &mut spec {
            spec.agent_choice.follows_platform = self.agent.is_none();
            spec.is_from_flags = true;
        }
        Ok(spec)
    }

    fn read_guests(
        &self,
        words: &[OsString],
        context: &ClusterContext<'_>,
    ) -> Result<Option<Spec>, Failure> {
        let words: Option<Vec<_>> = words.iter().map(|word| word.to_str()).collect();
        let words = words.ok_or(Failure::Usage("a guest name is not valid UTF-8"))?;
        if !self.discover.is_empty() {
            cib_lint::system::privacy::record_other_input();
            return self.spec_from_discovery(&words, context).map(Some);
        }
        if self.pattern.is_some() {
            return Err(Failure::Usage(
                "`--match` requires `--discover`: it selects from the domains found",
            ));
        }
        let Some(uri) = &self.uri else {
            self.reject_guest_flags()?;
            return Ok(None);
        };

        if self.domains.is_empty() {
            self.spec_from_names(uri, &words, context).map(Some)
        } else {
            self.spec_from_files(uri, &words, context).map(Some)
        }
    }

    /// Rejects flags that have no effect with a specification file.
    fn reject_guest_flags(&self) -> Result<(), Failure> {
        if self.agent.is_some() || self.layout.is_some() {
            return Err(Failure::Usage(
                "`--agent` and `--layout` have no effect with a specification: set `agent` and `layout` in the file instead",
            ));
        }
        self.check_uuid()
    }

    /// Builds a specification from the guests named on the command line, or else from the cluster nodes.
    fn spec_from_names(
        &self,
        uri: &str,
        guests: &[&str],
        context: &ClusterContext<'_>,
    ) -> Result<Spec, Failure> {
        let is_a = |guest: &&str, kind| {
            let extension = Path::new(guest).extension();
            extension.is_some_and(|extension| extension.eq_ignore_ascii_case(kind))
        };
        if guests.iter().any(|guest| is_a(guest, "toml")) {
            return Err(Failure::Usage(
                "a `.toml` file is not a guest: remove `--uri`, because the specification already lists its hypervisors",
            ));
        }
        if guests.iter().any(|guest| is_a(guest, "xml")) {
            return Err(Failure::Usage(
                "an `.xml` file is not a guest: use `--base` for a configuration, or `--domains` for domain files",
            ));
        }

        self.check_uuid()?;
        if guests.is_empty() {
            return Spec::for_cluster_nodes(self.hypervisor(uri), context, self.encryption())
                .map_err(|error| Failure::from_input_error(error, None, context));
        }

        Spec::on(
            self.hypervisor(uri),
            guests.iter().copied(),
            self.encryption(),
        )
        .map_err(unlocated_failure)
    }

    fn spec_from_files(
        &self,
        uri: &str,
        mapping: &[&str],
        context: &ClusterContext<'_>,
    ) -> Result<Spec, Failure> {
        let is_mapping = |path: &OsString| path.to_str().is_some_and(|path| path.contains(':'));
        let mut domains = self.domains.iter();
        if domains.any(|path| is_mapping(path) && !Path::new(path).exists()) {
            return Err(Failure::Usage(
                "a `NODE:DOMAIN` after `--domains` is read as a file: put it before `--domains`, or after `--`",
            ));
        }

        let files = self
            .domains
            .iter()
            .map(|path| input::read_nonempty_file(path))
            .collect::<Result<Vec<_>, _>>()?;
        let located = |error| Failure::from_domain_file_error(error, &files);
        let inventory = Inventory::of_files(self.hypervisor(uri), &files).map_err(located)?;
        self.spec_from_inventory(&inventory, mapping, context, located)
    }

    fn spec_from_discovery(
        &self,
        mapping: &[&str],
        context: &ClusterContext<'_>,
    ) -> Result<Spec, Failure> {
        let hypervisors: Vec<_> = self
            .discover
            .iter()
            .map(|uri| self.hypervisor(uri))
            .collect();

        for hypervisor in &hypervisors {
            hypervisor
                .check(self.encryption())
                .map_err(unlocated_failure)?;
        }

        let mut inventory =
            Inventory::new(discover::list_domains(hypervisors).map_err(Failure::DiscoveryError)?);
        if let Some(pattern) = &self.pattern {
            inventory = inventory.matching(pattern).map_err(unlocated_failure)?;
        }
        self.spec_from_inventory(&inventory, mapping, context, unlocated_failure)
    }

    fn spec_from_inventory(
        &self,
        inventory: &Inventory,
        mapping: &[&str],
        context: &ClusterContext<'_>,
        located: impl FnOnce(Error) -> Failure,
    ) -> Result<Spec, Failure> {
        let nodes = context.nodes();
        let nodes = nodes.map_err(|error| Failure::from_input_error(error, None, context))?;
        let by = if self.uuid {
            CalledBy::Uuid
        } else {
            CalledBy::Name
        };
        let naming = Naming {
            mapping,
            nodes: nodes.as_deref(),
            by,
            encryption: self.encryption(),
        };
        let spec = if self.migrating {
            inventory.migrating_spec(&naming)
        } else {
            inventory.spec(&naming)
        };
        spec.map_err(located)
    }

    fn check_uuid(&self) -> Result<(), Failure> {
        if self.uuid {
            return Err(Failure::Usage(
                "`--uuid` requires `--domains` or `--discover`: otherwise use `NODE:UUID`",
            ));
        }
        Ok(())
    }

    fn hypervisor(&self, uri: &str) -> Hypervisor {
        Hypervisor::new(uri, self.agent.unwrap_or_default(), self.layout)
    }

    pub(super) fn encryption(&self) -> Encryption {
        if self.allow_insecure {
            Encryption::Optional
        } else {
            Encryption::Required
        }
    }
}

/// Converts an error in the arguments, which has no file location.
fn unlocated_failure(error: Error) -> Failure {
    Failure::from_domain_file_error(error, &[])
}

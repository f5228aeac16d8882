//! Resolves what the fencer would pass to the agent of a device, for one node.
//!
//! Source: `target_list_type` in Pacemaker's `daemons/fenced/fenced_commands.c`; read in 2.1.5 and 3.0.1.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use cib_model::cluster::{FenceDevice, Targets, host_map_has_escapes};
use cib_model::facts::{self, Agent, FenceAgent, Through};
use cib_model::internal::{
    Argument, agent_arguments, is_passed_to_agent, mapped_plug, mask_log_message,
};
use cib_model::libvirt::LibvirtUri;
use cib_model::secrets::{has_secret, password_in_uri};
use cib_model::{Cluster, Version};

use super::claims::Claims;
use super::ssh_options;

/// The default of `stonith-timeout`.
const DEFAULT_LIMIT: Duration = Duration::from_secs(60);
/// The value of a parameter that `cibsecret` stores.
const STORED: &str = "lrm://";
/// The parameters that select a machine, as opposed to those of the connection.
pub(super) const TARGET_PARAMETERS: [&str; 5] = ["plug", "port", "domain", "hostlist", "nodename"];

/// The question whether one device can fence one node. It has no `Debug`, because it contains secrets.
#[derive(Clone)]
#[non_exhaustive]
pub struct Check {
    /// The id of the device.
    pub device: String,
    /// The name of the agent.
    pub agent: String,
    /// The name of the node.
    pub node: String,
    /// The plug, domain or instance that the agent switches. By default, this is the name of the node.
    pub machine: String,
    /// The parameters that the fencer passes to the agent, sorted by name.
    pub parameters: Vec<(String, String)>,
    /// The URI under which this node can ask libvirt about the domain.
    pub libvirt_uri: Option<String>,
    /// The machines that are in use. Without them, no remedy suggests a domain.
    pub claims: Option<Arc<Claims>>,
    pub(super) uses_sudo: bool,
    pub(super) known: Option<&'static FenceAgent>,
    /// The features of the agent, if its metadata is known.
    pub(super) interface: Option<Interface>,
    pub(super) listing: HostCheck,
    /// The name of the node after `pcmk_host_map`.
    pub(super) alias: String,
    /// A parameter whose value is not known.
    pub(super) undecided: Option<String>,
    /// The [key file](Self::key_file), if this node is known to lack it.
    pub(super) missing_key: Option<String>,
    /// The time limit for each command.
    pub limit: Duration,
    host_argument: Option<String>,
    version: Version,
    endpoint: String,
    secrets: BTreeSet<String>,
}

/// The features of an agent that decide how it is called.
#[derive(Debug, Clone)]
pub(super) struct Interface {
    pub(super) has_status: bool,
    pub(super) has_list: bool,
    /// The pairs that the fencer adds to name the target.
    pub(super) target: Vec<(String, String)>,
}

/// Whether the fencer asks the agent for its targets before it uses the device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum HostCheck {
    /// It does not run `list`.
    NoList,
    /// It runs `list` if the agent has it, and falls back to `status` if that fails.
    Default,
    /// It relies on `list` alone.
    DynamicList,
}

impl Check {
    /// Resolves the parameters of a device for a node. Values that `cibsecret` stores remain `lrm://`.
    pub fn new<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>, node: &str) -> Self {
        let value = |name| Some(device.parameter(name)?.value.as_str());
        let settings = device.parameters();
        let names: BTreeSet<_> = settings.iter().map(|setting| setting.name).collect();
        let passed = names
            .into_iter()
            .filter(|name| is_passed_to_agent(name))
            .filter_map(|name| Some((name.to_owned(), value(name)?.to_owned())));
        let undecided = settings.iter().find(|setting| {
            let selects_target = setting.name.starts_with("pcmk_host_");
            (setting.conditional && is_passed_to_agent(setting.name))
                || (selects_target && (setting.conditional || setting.is_hidden()))
        });
        let alias = alias(value("pcmk_host_map"), node, cluster.version);
        // cluster-glue passes the name of the node in lower case.
        let lower_case = node.to_ascii_lowercase();
        let machine = match cluster.plug(device, node) {
            Some(plug) if cluster.fixed_plug(device).is_some() => plug,
            plug if device.resource.is_of_cluster_glue() => plug.unwrap_or(&lower_case),
            _ => &alias,
        };
        let metadata = device.resource.known_agent();
        let mut check = Self {
            device: device.id().to_owned(),
            agent: device.agent().to_owned(),
            node: node.to_owned(),
            machine: machine.to_owned(),
            parameters: passed.collect(),
            libvirt_uri: None,
            claims: None,
            uses_sudo: cluster.agent_flag(device, &["use_sudo", "sudo"]).is_some(),
            known: device.known,
            interface: None,
            listing: host_check(device, value("pcmk_host_check")),
            alias,
            undecided: undecided.map(|setting| setting.name.to_owned()),
            missing_key: None,
            limit: time_limit(cluster, device),
            host_argument: value("pcmk_host_argument").map(str::to_owned),
            version: cluster.version,
            endpoint: cluster
                .endpoint(device)
                .map_or_else(|| device.agent().to_owned(), |endpoint| endpoint.host),
            secrets: BTreeSet::new(),
        };
        check.interface = metadata.map(|agent| check.interface_of(Some(agent)));
        check.add_secrets(&check.parameters.clone());
        check.libvirt_uri = libvirt_uri(&check);
        check
    }

    /// Replaces each `lrm://` with the value that `read` returns for the name of the parameter.
    #[cfg(feature = "cli")]
    pub(super) fn fill_in_secrets<E>(
        &mut self,
        read: impl Fn(&str) -> Result<String, E>,
    ) -> Result<(), E> {
        for (name, value) in &mut self.parameters {
            if value != STORED {
                continue;
            }
            *value = read(name)?;
            self.secrets.insert(value.clone());
            if self.machine == STORED && TARGET_PARAMETERS.contains(&name.as_str()) {
                self.machine.clone_from(value);
            }
        }
        self.add_secrets(&self.parameters.clone());
        self.libvirt_uri = libvirt_uri(self);
        Ok(())
    }

    /// Returns a parameter that has a placeholder instead of its value.
    pub(super) fn hidden_parameter(&self) -> Option<&str> {
        let mut parameters = self.parameters.iter();
        let hidden = parameters.find(|(_, value)| value == STORED || value == "****");
        hidden.map(|(name, _)| name.as_str())
    }

    /// Makes all messages mask the secrets among these parameters or variables.
    pub(super) fn add_secrets(&mut self, pairs: &[(String, String)]) {
        let secrets = &mut self.secrets;
        for (name, value) in pairs {
            // A shell exports its working directory under these names.
            if matches!(name.as_str(), "PWD" | "OLDPWD") && value.starts_with('/') {
                continue;
            }
            match password_in_uri(value) {
                Some(range) if !facts::is_secret(name) => secrets.insert(value[range].to_owned()),
                _ => has_secret(name, value) && secrets.insert(value.clone()),
            };
        }
    }

    /// Returns the value of the first of these parameters that is set.
    pub(super) fn parameter(&self, names: &[&str]) -> Option<&str> {
        names.iter().find_map(|name| {
            let found = self.parameters.iter().find(|(own, _)| own == name);
            found.map(|(_, value)| value.as_str())
        })
    }

    /// Returns the path of the private key with which the device logs in over SSH, if it names one.
    #[cfg(feature = "cli")]
    pub(super) fn key_file(&self) -> Option<String> {
        if let Some(path) = self.parameter(&["identity_file", "identity-file"]) {
            return Some(path.to_owned());
        }
        let uri = LibvirtUri::parse(self.libvirt_uri.as_deref()?).ok()?;
        let path = uri.effective_parameter("keyfile")?.value.decoded();
        Some(path.into_owned())
    }

    /// Returns the parameters that do not select the machine.
    pub fn connection_parameters(&self) -> impl Iterator<Item = &(String, String)> {
        let parameters = self.parameters.iter();
        parameters.filter(|(name, _)| !TARGET_PARAMETERS.contains(&name.as_str()))
    }

    /// Returns the features of the agent. Without its metadata, these are the usual ones.
    pub(super) fn interface_of(&self, metadata: Option<&Agent>) -> Interface {
        let names: Vec<_> = self.parameters.iter().map(|(name, _)| &**name).collect();
        let host_argument = self.host_argument.as_deref();

        let mut target = Vec::new();
        for (name, value) in
            agent_arguments(&self.agent, metadata, &names, host_argument, self.version)
        {
            match value {
                Argument::NodeName => target.push((name.to_owned(), self.node.clone())),
                Argument::MappedName => target.push((name.to_owned(), self.alias.clone())),
                _ => {}
            }
        }

        Interface {
            has_status: metadata.is_none_or(|agent| agent.can("status")),
            has_list: metadata.is_some_and(|agent| agent.can("list")),
            target,
        }
    }

    /// Returns a key that is equal for all checks that log in to the same host and port.
    pub fn endpoint(&self) -> (&str, Option<&str>) {
        let uri = self.parameter(&["hypervisor_uri"]);
        let uri = uri.and_then(|uri| LibvirtUri::parse(uri.trim()).ok());
        let port = uri.and_then(|uri| uri.port).map(|port| port.text);
        (&self.endpoint, port.or(self.parameter(&["ipport"])))
    }

    pub(super) fn through(&self) -> Option<Through> {
        self.known?.through
    }

    /// Returns whether the agent fences libvirt domains.
    pub(crate) fn is_for_libvirt(&self) -> bool {
        self.known.is_some_and(|agent| agent.libvirt)
    }

    /// Returns whether the agent is one of cluster-glue.
    pub(super) fn is_of_cluster_glue(&self) -> bool {
        !self.agent.starts_with("fence_")
    }

    /// Returns the program that the fencer runs for the device.
    pub(super) fn program(&self) -> &str {
        if self.is_of_cluster_glue() {
            "fence_legacy"
        } else {
            &self.agent
        }
    }

    /// Returns whether the agent sends its requests to `fence_virtd`.
    pub(super) fn uses_virtd(&self) -> bool {
        matches!(self.agent.as_str(), "fence_virt" | "fence_xvm")
    }

    /// Returns a text in which the secrets of the device are masked.
    pub(super) fn mask(&self, text: &str) -> String {
        mask_log_message(text, &self.secrets)
    }

    /// Returns a value for a message: in backticks, and with the secrets masked.
    pub(super) fn quote(&self, value: &str) -> String {
        format!("`{}`", self.mask(value))
    }

    /// Returns a line of a program's output with the secrets masked, or `None` if it may still reveal one.
    pub(super) fn quotable(&self, line: &str) -> Option<String> {
        /// The length from which a part of a secret is not found by accident.
        const MIN_PART_LENGTH: usize = 3;
        // Only the agent knows the password that a script prints.
        let mut names = self.parameters.iter().map(|(name, _)| name);
        if names.any(|name| name.ends_with("script")) {
            return None;
        }
        // An agent may escape a secret for a shell or a URL, which keeps only its letters and digits.
        let masked = self.mask(line);
        let secrets = self.secrets.iter();
        let mut parts = secrets.flat_map(|it| it.split(|c: char| !c.is_ascii_alphanumeric()));
        let reveals = parts.any(|part| part.len() >= MIN_PART_LENGTH && masked.contains(part));
        (!reveals).then_some(masked)
    }
}

/// Returns how long the fencer waits for a `status`, or else for the fencing, which starts with the same question.
fn time_limit<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Duration {
    let limit = device
        .parameter("pcmk_status_timeout")
        .and_then(|setting| cluster.device_timeout(setting.value.as_str()))
        .or_else(|| cluster.uniform_requested_action(device)?.timeout)
        .or_else(|| cluster.fencing_timeout());

    limit.map_or(DEFAULT_LIMIT, |limit| {
        Duration::from_millis(limit.milliseconds())
    })
}

fn alias(host_map: Option<&str>, node: &str, version: Version) -> String {
    match host_map.and_then(|map| mapped_plug(map, node, version)) {
        Some(plug) if host_map_has_escapes(version) => plug.replace('\\', ""),
        Some(plug) => plug.to_owned(),
        None => node.to_owned(),
    }
}

fn host_check(device: &FenceDevice<'_>, setting: Option<&str>) -> HostCheck {
    match setting {
        _ if device.targets != Targets::Unknown => HostCheck::NoList,
        None => HostCheck::Default,
        Some(setting) if setting.eq_ignore_ascii_case("dynamic-list") => HostCheck::DynamicList,
        Some(_) => HostCheck::NoList,
    }
}

/// Returns the URI under which this node reaches the libvirt of a device.
///
/// For `fence_virsh`, this is the agent's own login. There is none with a password, which `virsh` cannot send.
fn libvirt_uri(check: &Check) -> Option<String> {
    if check.agent == "external/libvirt" {
        return check
            .parameter(&["hypervisor_uri"])
            .map(|uri| uri.trim().to_owned());
    }
    if check.agent != "fence_virsh" {
        return None;
    }

    let key = check.parameter(&["identity_file", "identity-file"])?;
    let user = check.parameter(&["username", "login"])?;
    let host = check.parameter(&["ip", "ipaddr"])?;
    let port = check.parameter(&["ipport"]).unwrap_or("22");
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "._-/:".contains(c);
    if ![key, user, host, port].concat().chars().all(is_plain) {
        return None;
    }

    let options = check.parameter(&["ssh_options", "ssh-options"]);
    let local = options.and_then(ssh_options::default_uri);
    let local = LibvirtUri::parse(local.unwrap_or("qemu:///system")).ok()?;
    let driver = local.driver.text;
    let path = local.path.text;
    let host = if host.contains(':') {
        format!("[{host}]")
    } else {
        host.to_owned()
    };
    Some(format!(
        "{driver}+ssh://{user}@{host}:{port}{path}?keyfile={key}&no_tty=1"
    ))
}

//! Translates a parameter of a similar fence agent, such as `userid` of `external/ipmi` on a `fence_ipmilan` device.

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::Agent;
use cib_model::internal::parameter_synonyms;
use cib_model::value::{Boolean, Scalar as _};

/// The equivalent of a parameter for the agent of a device.
pub(crate) enum Equivalent {
    /// The same value belongs under this name.
    Name(&'static str),
    /// This name and value have the same meaning.
    Pair(&'static str, String),
    /// The user must decide, with this advice. Deleting the parameter would lose information.
    Manual(String),
}

impl Equivalent {
    /// Returns the name of the equivalent parameter, if the translation is mechanical.
    pub(crate) fn name(&self) -> Option<&'static str> {
        match self {
            Self::Name(name) | Self::Pair(name, _) => Some(name),
            Self::Manual(_) => None,
        }
    }
}

/// Returns the equivalent of a parameter that the agent of a fence device does not know.
pub(crate) fn equivalent<'c>(
    cluster: &Cluster<'c>,
    device: &ResolvedPrimitive<'c>,
    setting: &Setting<'_>,
) -> Option<Equivalent> {
    if device.class() != "stonith" {
        return None;
    }

    let agent = device.known_agent()?;
    let knows = |name: &str| agent.parameter(name).is_some();
    let is_set = |name: &str| device.parameter(name).is_some();
    let manual = |advice: &str| Some(Equivalent::Manual(advice.to_owned()));
    let value = setting.value.as_str();
    match setting.name {
        "hostname" | "hostlist" | "HOSTLIST"
            if !knows("hostname") && !knows("hostlist") && !knows("HOSTLIST") =>
        {
            match targets(cluster, agent, value) {
                // A map names the targets too, and `hostname=node1` adds nothing to it.
                Some(Equivalent::Name(_)) if is_set("pcmk_host_map") => None,
                // A fixed plug overrides a map.
                Some(Equivalent::Pair(..)) if is_set("plug") || is_set("port") => None,
                None if !is_set("pcmk_host_list") && !is_set("pcmk_host_map") => manual(
                    "list the nodes that this device fences in `pcmk_host_list` or `pcmk_host_map` instead",
                ),
                translated => translated,
            }
        }
        "interface" if value == "lanplus" && knows("lanplus") => {
            Some(Equivalent::Pair("lanplus", "1".to_owned()))
        }
        "lanplus" if Boolean::read(value) == Ok(true) && agent.kind() == "external/ipmi" => {
            Some(Equivalent::Pair("interface", "lanplus".to_owned()))
        }
        "passwd_method" if value == "file" && knows("password_script") => manual(
            "replace `passwd_method` and `passwd` with `password_script`: this agent would use the file name itself as the password",
        ),
        "password_script" | "passwd_script" if knows("passwd_method") && !is_set("passwd") => {
            manual(
                "store the password in a file instead, put its path in `passwd`, and set `passwd_method=file`",
            )
        }
        "VI_CREDSTORE" if knows("password_script") && !is_set("username") && !is_set("login") => {
            manual(
                "replace `VI_CREDSTORE` with `username` and either `password` or `password_script`",
            )
        }
        "hypervisor_uri" if knows("ip") && !is_set("ip") && !is_set("ipaddr") => {
            manual("replace `hypervisor_uri` with `ip` for the host and `username` for the user")
        }
        _ => synonym(agent, setting),
    }
}

fn synonym(agent: &Agent, setting: &Setting<'_>) -> Option<Equivalent> {
    let mut names = parameter_synonyms(setting.name).iter();
    let (name, parameter) = names.find_map(|name| Some((*name, agent.parameter(name)?)))?;
    let value = setting.value.as_str();
    Some(match name {
        // `fence_sbd` separates disks with commas, and `external/sbd` with semicolons.
        "devices" if value.contains(';') => Equivalent::Pair(name, value.replace(';', ",")),
        "sbd_device" if value.contains(',') => Equivalent::Pair(name, value.replace(',', ";")),
        _ if agent.unfit(parameter, value).is_some() => Equivalent::Manual(format!(
            "use `{name}` instead, with a value that this agent accepts"
        )),
        _ => Equivalent::Name(name),
    })
}

/// Translates the host list of a cluster-glue plugin: `node1 node2`, `node1:vm1,node2:vm2` or `node1=vm1;node2=vm2`.
/// Returns `None` unless each entry starts with a node, because `hostname` can also be meant as the address.
fn targets(cluster: &Cluster<'_>, agent: &Agent, list: &str) -> Option<Equivalent> {
    let mut map = Vec::new();
    for entry in list
        .split([' ', ',', ';'])
        .filter(|entry| !entry.is_empty())
    {
        let (node, plug) = entry.split_once([':', '=']).unwrap_or((entry, entry));
        cluster.node(node)?;
        map.push(format!("{node}:{plug}"));
    }

    if map.is_empty() {
        None
    } else if !list.contains([':', '=']) {
        Some(Equivalent::Name("pcmk_host_list"))
    } else if agent
        .parameter("plug")
        .or(agent.parameter("port"))
        .is_some()
    {
        Some(Equivalent::Pair("pcmk_host_map", map.join(";")))
    } else {
        None
    }
}

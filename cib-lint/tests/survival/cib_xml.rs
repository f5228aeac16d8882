//! Writes the CIB of a generated cluster.

use std::fmt::Write as _;

use crate::cluster::{Agent, Cluster, Delay, Device, Location, Node, Priority, REMOTE, SERVICE};
use crate::period::Period;

type Pair = (&'static str, String);

/// Returns the CIB, with an empty status section.
pub(crate) fn cib(cluster: &Cluster) -> String {
    let options = options(cluster);
    let nodes = lines(cluster.nodes(), |node| {
        format!(r#"<node id="{}" uname="{node}"/>"#, node.0)
    });
    let devices = lines(&cluster.devices, |device| primitive(cluster, device));
    let services = services(cluster);
    let mut defaults = String::new();
    if cluster.priority == Some(Priority::InDefaults) {
        defaults = format!("<rsc_defaults>{}</rsc_defaults>\n", priority("defaults"));
    }
    let locations = lines(&cluster.locations, location);
    let topology = topology(cluster);
    format!(
        r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="9" num_updates="0">
<configuration>
<crm_config>
{options}</crm_config>
<nodes>
{nodes}</nodes>
<resources>
{devices}{services}</resources>
<constraints>
{locations}</constraints>
{topology}{defaults}</configuration>
<status/>
</cib>
"#
    )
}

/// Returns one line for each item.
pub(crate) fn lines<T>(items: impl IntoIterator<Item = T>, line: impl Fn(T) -> String) -> String {
    items.into_iter().map(|item| line(item) + "\n").collect()
}

fn nvset(tag: &str, id: &str, pairs: &[Pair]) -> String {
    let pairs = lines(pairs, |(name, value)| nvpair(id, name, value));
    format!("<{tag} id=\"{id}\">\n{pairs}</{tag}>\n")
}

fn nvpair(set: &str, name: &str, value: &str) -> String {
    format!(r#"  <nvpair id="{set}-{name}" name="{name}" value="{value}"/>"#)
}

fn options(cluster: &Cluster) -> String {
    let mut permanent = vec![
        ("dc-version", "2.1.5-a3f44794f94".to_owned()),
        ("cluster-infrastructure", "corosync".to_owned()),
        ("cluster-name", "lab".to_owned()),
        ("stonith-timeout", "150s".to_owned()),
    ];
    let mut dated_sets = String::new();
    for (index, option) in cluster.options.iter().enumerate() {
        let id = format!("window-{index}");
        let Some(date) = option.period.expression(&format!("{id}-date")) else {
            permanent.push((option.name, option.value.to_owned()));
            continue;
        };
        let pair = nvpair(&id, option.name, option.value);
        let _ = writeln!(
            dated_sets,
            r#"<cluster_property_set id="{id}" score="{}">
  <rule id="{id}-rule" score="INFINITY">{date}</rule>
{pair}
</cluster_property_set>"#,
            index + 1
        );
    }

    // Pacemaker reads `cib-bootstrap-options` before all other sets, whatever their scores. So an option that a rule
    // overrides needs another set.
    let is_overridden = |(name, _): &Pair| {
        let mut options = cluster.options.iter();
        options.any(|option| option.name == *name && option.period != Period::Always)
    };
    let (overridden, bootstrap): (Vec<_>, Vec<_>) = permanent.into_iter().partition(is_overridden);
    let mut xml = nvset("cluster_property_set", "cib-bootstrap-options", &bootstrap) + &dated_sets;
    if !overridden.is_empty() {
        xml += &nvset("cluster_property_set", "otherwise", &overridden);
    }
    xml
}

fn primitive(cluster: &Cluster, device: &Device) -> String {
    let id = &device.id;
    let (agent, mut parameters) = agent_and_parameters(device);
    parameters.extend(target_parameter(device));
    parameters.extend(delay_parameter(cluster, device.delay));

    let mut sets = nvset("instance_attributes", &format!("{id}-params"), &parameters);
    if device.is_stopped {
        let role = ("target-role", "Stopped".to_owned());
        sets += &nvset("meta_attributes", &format!("{id}-meta"), &[role]);
    }
    format!(
        r#"<primitive id="{id}" class="stonith" type="{agent}">
{sets}<operations><op id="{id}-monitor" name="monitor" interval="120s" timeout="60s"/></operations>
</primitive>"#
    )
}

/// Returns the name of the agent, and the parameters with which it connects. Each guest has its own hypervisor.
fn agent_and_parameters(device: &Device) -> (&'static str, Vec<Pair>) {
    let number = match device.machine {
        Some(machine) => machine.0,
        None if device.id == "power-b" => 21,
        None => 20,
    };
    let address = if device.has_bad_address {
        format!("198.51.100.{}", 300 + number)
    } else {
        format!("198.51.100.{number}")
    };
    let fixed = |name, value: &str| (name, value.to_owned());
    match device.agent {
        Agent::Libvirt => {
            let slashes = if device.has_bad_address { "/" } else { "//" };
            let uri = format!("qemu+ssh:{slashes}kvm{number}.example.com/system");
            ("external/libvirt", vec![("hypervisor_uri", uri)])
        }
        Agent::Virsh => {
            let key = fixed("identity_file", "/root/.ssh/id_ed25519");
            let login = vec![("ip", address), fixed("username", "root"), key];
            ("fence_virsh", login)
        }
        Agent::Xvm => {
            let key = fixed("key_file", "/etc/cluster/fence_xvm.key");
            ("fence_xvm", vec![key])
        }
        Agent::Ipmi => {
            let login = vec![
                ("ip", address),
                fixed("username", "fencer"),
                fixed("password_script", "/usr/local/sbin/bmc-password"),
                fixed("lanplus", "1"),
            ];
            ("fence_ipmilan", login)
        }
        Agent::Gce => {
            let mut parameters = vec![fixed("project", "lab-123456"), fixed("zone", "us-east1-b")];
            parameters.extend(device.machine.map(|node| ("port", node.to_string())));
            ("fence_gce", parameters)
        }
        Agent::Sbd => {
            let disk = fixed("devices", "/dev/disk/by-id/scsi-36001405a1b2c3d4e");
            ("fence_sbd", vec![disk])
        }
        Agent::PowerSwitch => {
            let login = vec![("ip", address), fixed("community", "racks")];
            ("fence_apc_snmp", login)
        }
    }
}

/// Returns the host list or map in the form that is usual for the agent.
fn target_parameter(device: &Device) -> Option<Pair> {
    let targets = device.host_list.as_ref()?;
    let join = |separator, entry: &dyn Fn(Node) -> String| {
        let entries: Vec<_> = targets.iter().map(|node| entry(*node)).collect();
        entries.join(separator)
    };
    let with_domain = |node| format!("{node}:lab-{node}");
    let with_outlet = |node| format!("{node}:{}", device.switches(node).0);
    Some(match device.agent {
        Agent::Libvirt => ("hostlist", join(",", &with_domain)),
        Agent::Virsh | Agent::Xvm => ("pcmk_host_map", join(";", &with_domain)),
        Agent::PowerSwitch => ("pcmk_host_map", join(";", &with_outlet)),
        Agent::Ipmi | Agent::Gce | Agent::Sbd => {
            ("pcmk_host_list", join(" ", &|node| node.to_string()))
        }
    })
}

fn delay_parameter(cluster: &Cluster, delay: Delay) -> Option<Pair> {
    match delay {
        Delay::None => None,
        Delay::Fixed => Some(("pcmk_delay_base", "10s".to_owned())),
        Delay::FixedFor(node) => {
            let other = cluster.nodes_except(&[node])[0];
            Some(("pcmk_delay_base", format!("{node}:10s;{other}:0s")))
        }
        Delay::Random => Some(("pcmk_delay_max", "15s".to_owned())),
    }
}

fn services(cluster: &Cluster) -> String {
    let address = |id: &str, ip: &str| {
        let parameters = [("ip", ip.to_owned()), ("cidr_netmask", "24".to_owned())];
        let mut sets = nvset("instance_attributes", &format!("{id}-params"), &parameters);
        if matches!(
            cluster.priority,
            Some(Priority::OnService | Priority::OnTwoServices)
        ) {
            sets += &priority(id);
        }
        ocf_primitive(id, "heartbeat", "IPaddr2", &sets)
    };

    let mut xml = address(SERVICE, "192.0.2.100");
    match cluster.priority {
        Some(Priority::OnTwoServices) => xml += &address("second", "192.0.2.101"),
        Some(Priority::OnClone) => {
            let worker = ocf_primitive("worker", "heartbeat", "Dummy", "");
            let _ = writeln!(
                xml,
                r#"<clone id="workers">{}{worker}</clone>"#,
                priority("workers")
            );
        }
        _ => {}
    }
    if cluster.has_remote {
        xml += &ocf_primitive(&REMOTE.to_string(), "pacemaker", "remote", "");
    }
    xml
}

fn priority(id: &str) -> String {
    nvset(
        "meta_attributes",
        &format!("{id}-meta"),
        &[("priority", "10".to_owned())],
    )
}

fn ocf_primitive(id: &str, provider: &str, agent: &str, sets: &str) -> String {
    format!(
        r#"<primitive id="{id}" class="ocf" provider="{provider}" type="{agent}">
{sets}<operations><op id="{id}-monitor" name="monitor" interval="10s" timeout="30s"/></operations>
</primitive>
"#
    )
}

fn location(location: &Location) -> String {
    let Location {
        id,
        resource,
        node,
        score,
        period,
    } = location;
    let Some(date) = period.expression(&format!("{id}-date")) else {
        return format!(
            r#"<rsc_location id="{id}" rsc="{resource}" node="{node}" score="{score}"/>"#
        );
    };
    format!(
        r##"<rsc_location id="{id}" rsc="{resource}">
  <rule id="{id}-rule" score="{score}" boolean-op="and">
    <expression id="{id}-node" attribute="#uname" operation="eq" value="{node}" type="string"/>
    {date}
  </rule>
</rsc_location>"##
    )
}

fn topology(cluster: &Cluster) -> String {
    if cluster.levels.is_empty() {
        return String::new();
    }
    let levels_of = |node| -> Vec<_> {
        let levels = cluster.levels.iter().filter(|level| level.target == node);
        levels.map(|level| level.devices.join(",")).collect()
    };
    let has_pattern = cluster.prefers_pattern
        && cluster
            .nodes()
            .into_iter()
            .all(|node| levels_of(node) == levels_of(Node(1)));

    let mut xml = "<fencing-topology>\n".to_owned();
    for node in cluster.targets() {
        let target = match node {
            _ if !has_pattern || node == REMOTE => format!(r#"target="{node}""#),
            Node(1) => r#"target-pattern="^node[1-5]$""#.to_owned(),
            _ => continue,
        };
        for (index, devices) in (1..).zip(levels_of(node)) {
            let _ = writeln!(
                xml,
                r#"<fencing-level id="level-{node}-{index}" {target} index="{index}" devices="{devices}"/>"#
            );
        }
    }
    xml + "</fencing-topology>\n"
}

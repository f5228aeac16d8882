//! Damages the parameters of a fence device, or of its template. The judges are the agent's `validate-all`, and for
//! `external/libvirt` its status, which calls virsh. They run on a libvirt host without a route.

use cib_tests::libvirt_host::LibvirtHost;
use cib_tests::sample_size::sweep;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::values::{damaged, misspelt};
use super::{Judgement, Variant, assert_agreement, corosync, lint};
use crate::cib_xml::lines;
use crate::parallel;

const WHAT: &str = "damaged parameters of fence devices";

/// Each agent, its parameters for the connection, and its others.
const AGENTS: [(&str, &str, &str); 10] = [
    (
        "fence_ipmilan",
        "ip=198.51.100.2 ipport=623 username=fencer password=Sesame7",
        "lanplus=1 privlvl=operator method=onoff power_wait=4",
    ),
    (
        "fence_ilo4",
        "ipaddr=198.51.100.2 login=fencer passwd_script=/bin/hostname",
        "delay=5",
    ),
    (
        "fence_redfish",
        "ip=198.51.100.2 ipport=443 username=fencer password=Sesame7",
        "ssl_insecure=1 login_timeout=10",
    ),
    (
        "fence_apc_snmp",
        "ip=198.51.100.2 community=racks",
        "snmp_version=2c retry_on=3",
    ),
    (
        "fence_vmware_rest",
        "ip=198.51.100.2 username=fencer password=Sesame7",
        "ssl=1 power_timeout=40",
    ),
    (
        "fence_sbd",
        "",
        "devices=/dev/disk/by-id/wwn-0x5001 method=onoff",
    ),
    (
        "fence_virsh",
        "ip=198.51.100.2 ipport=22 username=root identity_file=/etc/passwd",
        "use_sudo=1 shell_timeout=10",
    ),
    (
        "fence_xvm",
        "multicast_address=225.0.0.12 ipport=1229 key_file=/etc/passwd",
        "hash=sha256 auth=sha256 ip_family=ipv4 retrans=20 timeout=30",
    ),
    (
        "fence_virt",
        "ipaddr=198.51.100.2 ipport=1229 key_file=/etc/passwd",
        "timeout=30 delay=5",
    ),
    (
        "external/libvirt",
        "hypervisor_uri=lxc+tcp://192.0.2.2/system",
        "hostlist=node1 reset_method=power_cycle",
    ),
];

/// The parameters whose values the agents do not validate, but use when they connect or fence.
const USED_LATER: [&str; 7] = [
    "ip",
    "ipaddr",
    "multicast_address",
    "ipport",
    "hostlist",
    "delay",
    "power_wait",
];

type Pairs = Vec<(String, String)>;

/// One damaged parameter.
struct Case {
    agent: &'static str,
    name: String,
    is_for_connection: bool,
    replacement: Pairs,
    others: Pairs,
}

fn pairs(text: &str) -> Pairs {
    let pairs = text.split(' ').filter_map(|pair| pair.split_once('='));
    pairs
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect()
}

fn cases() -> Vec<Case> {
    let mut cases = Vec::new();
    for (agent, connection, rest) in AGENTS {
        let all = [pairs(connection), pairs(rest)].concat();
        for index in 0..all.len() {
            let mut others = all.clone();
            let (name, value) = others.remove(index);
            let mut replacements = vec![
                Vec::new(),
                vec![all[index].clone(); 2],
                vec![(misspelt(&name), value.clone())],
            ];
            replacements.extend(
                damaged(&value)
                    .into_iter()
                    .map(|form| vec![(name.clone(), form)]),
            );
            cases.extend(replacements.into_iter().map(|replacement| Case {
                agent,
                name: name.clone(),
                is_for_connection: index < pairs(connection).len(),
                replacement,
                others: others.clone(),
            }));
        }
    }
    cases
}

fn nvset(id: &str, pairs: &Pairs) -> String {
    let pairs = lines(pairs.iter().enumerate(), |(index, (name, value))| {
        let value = value.replace('"', "&quot;");
        format!(r#"<nvpair id="{id}-{index}" name="{name}" value="{value}"/>"#)
    });
    format!(r#"<instance_attributes id="{id}">{pairs}</instance_attributes>"#)
}

/// Returns a pair in which only this agent fences `node1`. It has a template if that has parameters.
fn cib(agent: &str, own: &Pairs, inherited: &Pairs) -> String {
    let mut kind = format!(r#"class="stonith" type="{agent}""#);
    let mut template = String::new();
    if !inherited.is_empty() {
        template = format!(
            r#"<template id="base" {kind}>{}</template>"#,
            nvset("base-params", inherited)
        );
        kind = String::from(r#"template="base""#);
    }
    let targets = match agent {
        "external/libvirt" => "",
        "fence_apc_snmp" => "pcmk_host_map=node1:1",
        _ => "pcmk_host_list=node1",
    };
    let first = nvset("first-params", &[own.clone(), pairs(targets)].concat());
    let second = nvset(
        "second-params",
        &pairs(
            "ip=198.51.100.9 username=fencer password_script=/bin/hostname pcmk_host_list=node2 pcmk_delay_base=15s",
        ),
    );
    let monitor = |id| {
        format!(
            r#"<operations><op id="{id}-monitor" name="monitor" interval="120s" timeout="60s"/></operations>"#
        )
    };
    format!(
        r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="9" num_updates="0"><configuration>
<crm_config><cluster_property_set id="options"><nvpair id="timeout" name="stonith-timeout" value="150s"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="5" uname="node2"/></nodes>
<resources>{template}
<primitive id="first" {kind}>{first}{}</primitive>
<primitive id="second" class="stonith" type="fence_redfish">{second}{}</primitive>
</resources>
<constraints><rsc_location id="ban" rsc="first" node="node1" score="-INFINITY"/></constraints>
</configuration><status/></cib>"#,
        monitor("first"),
        monitor("second")
    )
}

/// Returns the undamaged CIB of a pair.
pub(super) fn healthy() -> String {
    let (agent, connection, rest) = AGENTS[0];
    cib(
        agent,
        &[pairs(connection), pairs(rest)].concat(),
        &Vec::new(),
    )
}

fn ask_agent(host: &LibvirtHost, agent: &str, pairs: &Pairs) -> Judgement {
    let arguments = pairs.iter().map(|(name, value)| format!("{name}={value}"));
    let invocation = if agent == "external/libvirt" {
        // `-E` takes the parameters from the environment, as under the fencer.
        host.invocation("env")
            .args(arguments)
            .args(["stonith", "-t", agent, "-E", "-S"])
    } else {
        // The fencer names the target, unless the agent has a single machine.
        let is_bmc = ["fence_ipmilan", "fence_ilo4", "fence_redfish"].contains(&agent);
        let target = if is_bmc { "" } else { "port=1\n" };
        let input = format!(
            "action=validate-all\n{target}{}",
            lines(arguments, |line| line)
        );
        host.invocation(agent).stdin(input)
    };
    let ran = invocation.run().unwrap();
    if ran.code == 0 {
        Judgement::Accepted
    } else if ran.stderr.contains("Identity file /") || ran.stdout.contains("key file: '/") {
        // Another machine may have this file.
        Judgement::Open
    } else {
        Judgement::Refused
    }
}

fn judge(host: &LibvirtHost, case: &Case, all: &Pairs) -> Judgement {
    // fence_sbd checks its disks only after `validate-all`. Without one, its monitor fails.
    let has_disks = all
        .iter()
        .any(|(name, value)| name == "devices" && !value.is_empty());
    if case.agent == "fence_sbd" && !has_disks {
        return Judgement::Refused;
    }
    let judgement = ask_agent(host, case.agent, all);
    let ([(name, value)], Judgement::Accepted) = (&case.replacement[..], judgement) else {
        return judgement;
    };
    // `validate-all` accepts an empty value where it requires one.
    if value.is_empty() && ask_agent(host, case.agent, &case.others) == Judgement::Refused {
        return Judgement::Refused;
    }
    if USED_LATER.contains(&name.as_str()) {
        return Judgement::Open;
    }
    judgement
}

#[test]
#[ignore = "offline: needs the fence agents, libvirt, and namespaces"]
fn what_an_agent_refuses_does_not_pass() {
    if !require(WHAT, &[Tool::FenceVirsh, Tool::FenceXvm, Tool::Stonith]) {
        return;
    }
    let Some(host) = LibvirtHost::require(WHAT, &["node1"]) else {
        return;
    };
    // The libvirt host has the addresses of the nodes.
    let conf = corosync::healthy().replace("192.0.2.", "192.0.2.1");
    for (agent, connection, rest) in AGENTS {
        let all = [pairs(connection), pairs(rest)].concat();
        assert_eq!(
            ask_agent(&host, agent, &all),
            Judgement::Accepted,
            "{agent}"
        );
        let report = lint(&cib(agent, &all, &Vec::new()), &conf);
        assert_eq!(
            report.core_check("fencing")["result"],
            "passed",
            "{report:?}"
        );
    }

    let sample = sweep(cases(), |case| {
        format!("{} {} {:?}", case.agent, case.name, case.replacement)
    });
    let variants = parallel::map(parallel::processors(), &sample, |case| {
        let all = [&case.others[..], &case.replacement].concat();
        let judgement = judge(&host, case, &all);
        let none = Vec::new();
        [("device", &all, &none), ("template", &none, &all)].map(|(place, own, inherited)| {
            Variant {
                program: case.agent,
                damage: format!("{:?} for {} of the {place}", case.replacement, case.name),
                judgement,
                checks: if case.is_for_connection {
                    &["connections", "fencing"]
                } else {
                    &["fencing"]
                },
                report: lint(&cib(case.agent, own, inherited), &conf),
            }
        })
    });
    assert_agreement(variants.as_flattened());
}

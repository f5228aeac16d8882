//! Checks the facts about fence agents that go beyond their metadata against the installed agents. No call contacts a
//! device.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use cib_model::facts::{self, Agent, ParameterKind};
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

/// Agents that notice a missing parameter only when they perform an action, not during validation.
const VALIDATE_LATE: [&str; 11] = [
    "fence_aliyun",
    "fence_azure_arm",
    "fence_compute",
    "fence_cyberpower_ssh",
    "fence_docker",
    "fence_evacuate",
    "fence_mpath",
    "fence_openstack",
    "fence_pve",
    "fence_raritan",
    "fence_xenapi",
];

/// Runs a fence agent as Pacemaker does, with the parameters as lines on stdin.
fn run_fence_agent<'a>(
    agent: &str,
    parameters: impl IntoIterator<Item = (&'a str, &'a str)>,
) -> RunOutput {
    let lines: Vec<String> = parameters
        .into_iter()
        .map(|(name, value)| format!("{name}={value}\n"))
        .collect();
    Invocation::new(agent).stdin(lines.concat()).run().unwrap()
}

/// Returns the installed fence agents that need at least one of a group of nominally optional parameters.
fn installed() -> impl Iterator<Item = Agent> {
    facts::agent_names()
        .filter_map(|name| name.strip_prefix("stonith:"))
        .filter(|kind| kind.starts_with("fence_") && Path::new("/usr/sbin").join(kind).exists())
        .map(|kind| facts::agent(&format!("stonith:{kind}")).unwrap())
        .filter(|agent| !agent.one_of.is_empty())
}

/// Returns whether the agent validates with its required parameters and one from each `one_of` group, except the group
/// at index `without`.
fn validates_without(agent: &Agent, without: usize) -> bool {
    let required = agent
        .parameters
        .iter()
        .filter(|parameter| parameter.required);
    let mut names: BTreeSet<&str> = required.map(|parameter| &*parameter.name).collect();
    let missing = agent.one_of.get(without).map_or(&[][..], Vec::as_slice);
    for group in &agent.one_of {
        names.extend(
            group
                .iter()
                .map(|name| &**name)
                .find(|name| !missing.iter().any(|it| it == name)),
        );
    }
    let told = [
        ("action", "validate-all"),
        ("nodename", "n1"),
        ("plug", "n1"),
    ];
    let told = told
        .into_iter()
        .filter(|(name, _)| !missing.iter().any(|it| it == name));
    let values = names.into_iter().map(|name| (name, "1"));
    run_fence_agent(agent.kind(), told.chain(values)).code == 0
}

#[test]
#[ignore = "offline: needs fence-agents"]
fn fence_agents_require_one_of_each_group() {
    if !require("what fence agents cannot do without", &[Tool::FenceVirsh]) {
        return;
    }
    let mut refused = 0;
    let mut later = BTreeSet::new();
    for agent in installed() {
        let kind = agent.kind();
        assert!(
            validates_without(&agent, usize::MAX),
            "{kind} wants more than is known"
        );
        for number in 0..agent.one_of.len() {
            if validates_without(&agent, number) {
                later.insert(kind.to_owned());
            } else {
                refused += 1;
            }
        }
    }
    assert!(
        later
            .iter()
            .all(|kind| VALIDATE_LATE.contains(&kind.as_str())),
        "{later:?}"
    );
    assert!(
        refused >= 60,
        "only {refused} groups were missed by an agent"
    );
}

/// Returns whether the facts list this value as invalid, because it does not mean what it seems to.
fn is_known_invalid(agent: &str, name: &str, value: &str) -> bool {
    let agent = facts::agent(agent).unwrap();
    let parameter = agent.parameter(name).unwrap();
    matches!(&parameter.kind, ParameterKind::Values(words) if !words.iter().any(|word| word == value))
}

#[test]
#[ignore = "offline: needs fence-agents"]
fn help_parameter_makes_fence_agent_report_success() {
    if !require("what fence agents make of `help`", &[Tool::FenceVirsh]) {
        return;
    }
    for name in ["help", "version"] {
        let ran = run_fence_agent("fence_virsh", [("action", "off"), (name, "0")]);
        assert_eq!(ran.code, 0, "{name}: {}", ran.stderr);
        assert!(!ran.stdout.contains("Success"), "{name}: {}", ran.stdout);
        assert!(is_known_invalid("stonith:fence_virsh", name, "0"));
    }
}

#[test]
#[ignore = "offline: needs fence-agents"]
fn fence_agent_treats_zero_as_true() {
    if !require("what fence agents make of booleans", &[Tool::FenceVirsh]) {
        return;
    }
    let folder = tempfile::tempdir().unwrap();
    let told = folder.path().join("told");
    let tool = folder.path().join("ipmitool");
    let script = format!(
        "#!/bin/sh\necho \"$0 $*\" >{}\necho Chassis Power is on\n",
        told.display()
    );
    let script_at = |path: &Path| {
        fs::write(path, &script).unwrap();
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    };
    let sudo = folder.path().join("sudo");
    script_at(&tool);
    script_at(&sudo);
    let known = [
        ("action", "status"),
        ("ip", "192.0.2.1"),
        ("plug", "n1"),
        ("ipmitool_path", tool.to_str().unwrap()),
        ("sudo_path", sudo.to_str().unwrap()),
    ];
    for (name, host, program) in [
        ("quiet", "-H 192.0.2.1 ", &tool),
        ("port_as_ip", "-H n1 ", &tool),
        ("use_sudo", "-H 192.0.2.1 ", &sudo),
    ] {
        let ran = run_fence_agent("fence_ipmilan", known.into_iter().chain([(name, "0")]));
        assert_eq!(ran.code, 0, "{name}: {}", ran.stderr);
        let told = fs::read_to_string(&told).unwrap();
        assert!(
            told.starts_with(program.to_str().unwrap()),
            "{name}: {told}"
        );
        assert!(told.contains(host), "{name}: {told}");
        if name != "quiet" {
            assert!(is_known_invalid("stonith:fence_ipmilan", name, "0"));
        }
    }
}

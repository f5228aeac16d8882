//! Gives each parameter of common agents odd values, and compares our errors with the agent's `validate-all`.

#![expect(clippy::print_stdout, reason = "the counts are for the manual")]

use cib_lint::{Config, Linter, Severity};
use cib_model::SourceFile;
use cib_tests::lint::ReportOnly as _;
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

/// Each agent, valid parameters, and the further ones to vary. Values that name a file or interface depend on the machine.
const AGENTS: [(&str, &str, &str); 9] = [
    (
        "IPaddr2",
        "ip=192.0.2.9 cidr_netmask=24 nic=eth0",
        "ip cidr_netmask broadcast arp_count arp_interval iflabel unique_clone_address",
    ),
    (
        "IPaddr2",
        "ip=2001:db8::9 cidr_netmask=64 nic=eth0",
        "cidr_netmask lvs_support",
    ),
    (
        "ethmonitor",
        "interface=eth0",
        "multiplier repeat_count repeat_interval pktcnt_timeout arping_count",
    ),
    (
        "portblock",
        "protocol=tcp portno=80 action=block",
        "protocol portno action reset_local_on_unblock_stop",
    ),
    ("azure-lb", "nc=/bin/true", "port"),
    (
        "Filesystem",
        "device=tmpfs directory=/mnt fstype=tmpfs",
        "directory fast_stop",
    ),
    (
        "VirtualDomain",
        "config=/etc/passwd hypervisor=test:///default",
        "migration_speed migration_downtime",
    ),
    ("Delay", "", "startdelay"),
    ("MailTo", "email=root", "subject"),
];

const VALUES: [&str; 12] = [
    "1",
    "33",
    "129",
    "-1",
    "5s",
    "true",
    "/",
    "192.0.2.300",
    "192.0.2",
    "192.0.2.255",
    "255.255.255.0",
    "80,443",
];

/// Creates an interface in the new network namespace, and runs the agent.
const VALIDATE: &str = "ip link add eth0 type bridge && ip link set eth0 up && ip address add 192.0.2.1/24 dev eth0 && \
    exec /usr/lib/ocf/resource.d/heartbeat/$0 validate-all";

#[test]
#[ignore = "live: needs the resource agents and a network namespace"]
fn errors_agree_with_validate_all() {
    if !require("the validation of agents", &[Tool::Ip, Tool::Pacemakerd]) {
        return;
    }
    let linter = Linter::new(Config::default());
    let (mut tried, mut refused, mut missed, mut false_alarms) = (0, 0, Vec::new(), Vec::new());
    for (agent, valid, varied) in AGENTS {
        let accepts = |parameters: &[&str]| {
            let variables = parameters.iter().map(|pair| format!("OCF_RESKEY_{pair}"));
            let command = Invocation::new("unshare").args([
                "--net",
                "env",
                "OCF_ROOT=/usr/lib/ocf",
                "OCF_RESOURCE_INSTANCE=a",
                "OCF_CHECK_LEVEL=10",
            ]);
            command
                .args(variables)
                .args(["sh", "-c", VALIDATE, agent])
                .run()
                .unwrap()
                .code
                == 0
        };
        let valid: Vec<_> = valid.split_whitespace().collect();
        if !accepts(&valid) {
            println!("not checked: {agent} does not run here");
            continue;
        }
        for (name, value) in varied
            .split(' ')
            .flat_map(|name| VALUES.map(|value| (name, value)))
        {
            let pair = format!("{name}={value}");
            let mut parameters = valid.clone();
            parameters.retain(|other| !other.starts_with(&format!("{name}=")));
            parameters.push(&pair);
            let text = format!(
                "node 1: n1\nprimitive a ocf:heartbeat:{agent} params {} op monitor interval=60 timeout=9000\nproperty o: dc-version=2.1.5\n",
                parameters.join(" ")
            );
            let report = linter.report_only(&[SourceFile::new("a.crm", text)]);
            let found = report
                .findings()
                .filter(|it| it.subject.id == "a" && it.message.contains(name));
            let worst = found.map(|it| it.severity).max();
            tried += 1;
            if accepts(&parameters) {
                false_alarms
                    .extend((worst == Some(Severity::Error)).then(|| format!("{agent} {pair}")));
            } else {
                refused += 1;
                missed.extend((worst < Some(Severity::Warning)).then(|| format!("{agent} {pair}")));
            }
        }
    }
    println!("{tried} values, {refused} refused, missed: {missed:?}");
    assert!(false_alarms.is_empty(), "{false_alarms:?}");
    assert!(refused > 50 && missed.len() * 10 <= refused);
}

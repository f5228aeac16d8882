//! The action that the fencer passes to an agent.

use std::collections::BTreeSet;

use cib_lint::{Config, Linter};
use cib_model::facts::{FenceAction, leaves_node_running};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::lint::ReportOnly as _;

use super::{INSTALLED_VERSION, cib, device, start_with_mock_agent};

/// A device's parameters, and the actions that its agent receives for a reboot and for a power-off.
type Case = (&'static [(&'static str, &'static str)], [&'static str; 2]);

const CASES: [Case; 13] = [
    (&[], ["reboot", "off"]),
    (&[("action", "monitor")], ["monitor"; 2]),
    (&[("action", "status")], ["status"; 2]),
    (&[("action", "on")], ["on"; 2]),
    (&[("action", "list")], ["list"; 2]),
    (&[("action", "metadata")], ["metadata"; 2]),
    (&[("action", "off")], ["off"; 2]),
    (&[("action", "OFF")], ["OFF"; 2]),
    (&[("action", "reboot")], ["reboot", "off"]),
    (&[("action", "")], ["reboot", "off"]),
    (
        &[("action", "monitor"), ("pcmk_reboot_action", "reboot")],
        ["reboot", "monitor"],
    ),
    (
        &[("action", "monitor"), ("pcmk_off_action", "off")],
        ["monitor", "off"],
    ),
    (
        &[("action", "off"), ("pcmk_reboot_action", "reboot")],
        ["reboot", "off"],
    ),
];

/// The agent that the mock script replaces.
const AGENT: &str = "fence_ipmilan";

/// A mock agent that records the requested action and succeeds.
const SCRIPT: &str = r#"#!/bin/sh
in=$(cat)
action=$(printf '%s\n' "$in" | sed -n 's/^action=//p')
case $in in *nodename=*) echo "$action" >> /run/told ;; esac
if [ "$1" = -o ]; then action=$2; fi
if [ "$action" = metadata ]; then cat <<END
<?xml version="1.0"?><resource-agent name="stub" shortdesc="stub"><longdesc>stub</longdesc><parameters>
<parameter name="plug"><content type="string"/></parameter>
</parameters><actions><action name="on"/><action name="off"/><action name="reboot"/><action name="status"/><action name="list"/><action name="monitor"/><action name="metadata"/></actions></resource-agent>
END
fi
"#;

#[test]
#[ignore = "live: needs a cluster"]
fn agent_actions_match_model_and_rules() {
    let devices = CASES.iter().enumerate().map(|(number, (parameters, _))| {
        let target = format!("n{number}");
        let mut all = vec![("pcmk_host_list", target.as_str())];
        all.extend(*parameters);
        device(&format!("d{number}"), AGENT, "", &all)
    });
    let text = cib(&devices.collect::<String>());
    let what = "what agents are told to do";
    let Some(live) = start_with_mock_agent(what, AGENT, SCRIPT, &text, CASES.len()) else {
        return;
    };
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
    let asks = [
        ("--reboot", FenceAction::Reboot),
        ("--fence", FenceAction::Off),
    ];
    let mut stop_nothing = BTreeSet::new();
    for (device, (parameters, expected)) in cluster.fence_devices().iter().zip(CASES) {
        let target = device.only_target().unwrap();
        for ((option, asked), expected) in asks.into_iter().zip(expected) {
            let ran = live.run("stonith_admin", &[option, target.name], "");
            // The fencer treats any successful action as fencing.
            assert_eq!(ran.unwrap().code, 0, "{parameters:?}");
            let received = live.run("tail", &["-n", "1", "/run/told"], "").unwrap();
            let received = received.stdout.trim();
            assert_eq!(received, expected, "{option} {parameters:?}");
            let replaced = cluster.replaced_action(device, asked);
            let ours = replaced.map_or(asked.name(), |setting| setting.value.as_str());
            assert_eq!(ours, received, "{option} {parameters:?}");
            if leaves_node_running(received) {
                stop_nothing.insert(device.id().to_owned());
            }
        }
    }
    let mut config = Config::default();
    config.pacemaker = Some(INSTALLED_VERSION);
    let report = Linter::new(config).report_only(std::slice::from_ref(&source));
    let findings = report.findings();
    let found = findings.filter(|finding| finding.rule.id == "fence-action-stops-nothing");
    let found: BTreeSet<_> = found.map(|finding| finding.subject.id.clone()).collect();
    assert_eq!(found, stop_nothing);
    assert_eq!(found.len(), 7);
}

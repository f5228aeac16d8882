//! The command that retries a fencing, with an agent that needs more time than `stonith_admin` allows by default.

use std::thread;
use std::time::Duration;

use cib_model::internal::RebootCommand;
use cib_model::{Cluster, SourceFile, parse};

use super::{cib, device, start_with_mock_agent};

const AGENT: &str = "fence_ipmilan";

/// A mock agent whose reboot takes 125 seconds.
const SCRIPT: &str = r#"#!/bin/sh
action=$(sed -n 's/^action=//p')
if [ "$1" = -o ]; then action=$2; fi
case $action in
reboot) exec sleep 125 ;;
metadata) echo '<resource-agent name="stub"><parameters/><actions><action name="off"/><action name="reboot"/><action name="monitor"/></actions></resource-agent>' ;;
esac
"#;

#[test]
#[ignore = "live: needs a cluster"]
fn printed_retry_outlasts_a_slow_agent() {
    let devices = [
        device("d0", AGENT, "", &[("pcmk_host_list", "n0")]),
        device("d1", AGENT, "", &[("pcmk_host_list", "n1")]),
        device(
            "d2",
            AGENT,
            "",
            &[("pcmk_host_list", "n2"), ("pcmk_reboot_timeout", "200s")],
        ),
    ];
    let text = cib(&devices.concat());
    let Some(live) = start_with_mock_agent("the retry of a slow fencing", AGENT, SCRIPT, &text, 3)
    else {
        return;
    };
    let option = ["--name", "stonith-timeout", "--update", "200s"];
    assert_eq!(live.run("crm_attribute", &option, "").unwrap().code, 0);
    let source = SourceFile::new("cib.xml", live.cib().unwrap());
    let parsed = parse(&source).unwrap();
    let printed = RebootCommand::of(&Cluster::new(&parsed, None));

    // The tool ignores the option of the cluster, but the fencer applies the timeout of a device.
    let cases = [
        (printed.for_node("n0"), true),
        (RebootCommand::default().for_node("n1"), false),
        (RebootCommand::default().for_node("n2"), true),
    ];
    thread::scope(|scope| {
        for (command, succeeds) in cases {
            let shell = live.invocation("sh").args(["-c", &command]);
            scope.spawn(move || {
                let ran = shell.limit(Duration::from_secs(600)).run().unwrap();
                assert_eq!(ran.code == 0, succeeds, "{command}: {ran:?}");
            });
        }
    });
}

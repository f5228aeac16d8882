//! The plug that the fencer passes to an agent.

use cib_model::{Cluster, SourceFile, parse};

use super::{INSTALLED_VERSION, cib, device, start_with_mock_agent};

/// Parameters to combine with a host map that assigns the plug `vm` to each node.
const CASES: [&[(&str, &str)]; 11] = [
    &[],
    &[("plug", "own")],
    &[("port", "own")],
    &[("pcmk_host_argument", "none")],
    &[("pcmk_host_argument", "None")],
    &[("pcmk_host_argument", "none"), ("plug", "own")],
    &[("pcmk_host_argument", "plug")],
    &[("pcmk_host_argument", "plug"), ("port", "own")],
    &[("pcmk_host_argument", "plug"), ("plug", "own")],
    &[("pcmk_host_argument", "uuid")],
    &[("pcmk_host_argument", "uuid"), ("uuid", "own")],
];

/// The agent that the stub replaces. It has both `plug` and `port`.
const AGENT: &str = "fence_virsh";

/// A mock agent that logs its parameters, one line for each request to stop a node.
const STUB: &str = r#"#!/bin/sh
in=$(cat)
action=$(printf '%s\n' "$in" | sed -n 's/^action=//p')
if [ "$1" = -o ]; then action=$2; fi
case $action in
metadata) cat <<END
<?xml version="1.0"?><resource-agent name="stub" shortdesc="stub"><longdesc>stub</longdesc><parameters>
<parameter name="plug"><content type="string"/></parameter><parameter name="port"><content type="string"/></parameter>
</parameters><actions><action name="on"/><action name="off"/><action name="reboot"/><action name="status"/><action name="list"/><action name="monitor"/><action name="metadata"/></actions></resource-agent>
END
;;
off) printf '%s ' $in >> /run/told; echo >> /run/told ;;
esac
"#;

fn document() -> String {
    let devices = CASES.iter().enumerate().map(|(number, parameters)| {
        let map = format!("n{number}:vm");
        let mut all = vec![("pcmk_host_map", map.as_str())];
        all.extend(*parameters);
        device(&format!("d{number}"), AGENT, "", &all)
    });
    cib(&devices.collect::<String>())
}

/// Returns the plug that the agent would use: the last of `port` and `plug`, or else `uuid`.
fn effective_plug(line: &str) -> Option<&str> {
    let value = |name: &str| {
        let mut words = line.split(' ').rev();
        words.find_map(|word| word.strip_prefix(name)?.strip_prefix('='))
    };
    let mut words = line.split(' ').rev();
    let last = words.find_map(|word| {
        let (name, value) = word.split_once('=')?;
        ["port", "plug"].contains(&name).then_some(value)
    });
    last.or_else(|| value("uuid"))
}

#[test]
#[ignore = "live: needs a cluster"]
fn agent_plugs_match_model() {
    let what = "what agents are told to switch";
    let text = document();
    let Some(live) = start_with_mock_agent(what, AGENT, STUB, &text, CASES.len()) else {
        return;
    };
    let source = SourceFile::new("cib", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
    for (device, case) in cluster.fence_devices().iter().zip(CASES) {
        let target = device.only_target().unwrap();
        let ran = live.run("stonith_admin", &["--fence", target.name], "");
        assert_eq!(ran.unwrap().code, 0, "{case:?}");
        let received = live.run("tail", &["-n", "1", "/run/told"], "").unwrap();
        let theirs = effective_plug(received.stdout.trim());
        assert_eq!(cluster.plug(device, target.name), theirs, "{case:?}");
    }
}

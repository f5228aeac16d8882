//! Compares the input that an agent receives from the probe with that from the fencer of a live cluster.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use cib_tests::cluster::OneNodeCluster;
use cib_tests::skip::announce;

use super::node::device;

/// Parameters to combine with a login, and with a host map that assigns the plug `my vm` to the node.
const CASES: [&[(&str, &str)]; 9] = [
    &[],
    &[("plug", "own")],
    &[("port", "own")],
    &[("port", "own"), ("pcmk_host_argument", "port")],
    &[("pcmk_host_argument", "plug")],
    &[("pcmk_host_argument", "none"), ("plug", "own")],
    &[
        ("nodename", "own"),
        ("delay", "0"),
        ("ssh_options", "-o 'A=b c'"),
    ],
    &[
        ("Action", "reboot"),
        ("pcmk_off_timeout", "30"),
        ("stonith-timeout", "30"),
        ("pcmk_delay_max", "0"),
    ],
    &[("password", "lrm://")],
];

/// Replaces `fence_vbox`. It writes its input to a file that is named after the action and the address.
const AGENT: &str = r#"#!/bin/sh
input=$(cat)
value() { printf '%s\n' "$input" | sed -n "s/^$1=//p"; }
printf '%s\n' "$input" | grep -v '^action=' >"/run/$(value action)-$(value ip)"
[ "$(value action)" != metadata ] || echo '<resource-agent name="fence_vbox"><parameters>
<parameter name="plug"/><parameter name="port"/></parameters>
<actions><action name="off"/><action name="status"/><action name="monitor"/></actions></resource-agent>'
"#;

/// Stores the password of the last device as `cibsecret` does.
const STORE_SECRET: &str =
    "mkdir -p /var/lib/pacemaker/lrm/secrets/d8 && cd /var/lib/pacemaker/lrm/secrets/d8 &&
    echo swordfish >password && printf swordfish | md5sum | cut -d ' ' -f 1 >password.sign";

fn configuration() -> String {
    let (mut nodes, mut devices) = (String::new(), String::new());
    for (number, parameters) in CASES.iter().enumerate() {
        nodes += &[
            r#"<node id="1"#,
            &number.to_string(),
            r#"" uname="n"#,
            &number.to_string(),
            r#""/>"#,
        ]
        .concat();
        let (ip, map) = (
            format!("192.0.2.{}", number + 1),
            format!(r"n{number}:my\ vm"),
        );
        let mut all = parameters.to_vec();
        for usual in [
            ("ip", &*ip),
            ("username", "fence"),
            ("password", "hunter2"),
            ("pcmk_host_map", &map),
        ] {
            if all.iter().all(|(name, _)| *name != usual.0) {
                all.push(usual);
            }
        }
        devices += &device(&format!("d{number}"), "fence_vbox", &all);
    }
    format!(
        r#"<configuration><crm_config><cluster_property_set id="own"><nvpair id="own-1" name="startup-fencing" value="false"/>
           </cluster_property_set></crm_config><nodes>{nodes}</nodes><resources>{devices}</resources></configuration>"#
    )
}

#[test]
#[ignore = "live: needs a cluster"]
fn probe_passes_the_same_input_as_the_fencer() {
    let what = "the input of a probe on a running cluster";
    let Some(cluster) = OneNodeCluster::require(what, None) else {
        return;
    };
    if !cluster.is_isolated() {
        // The mount would hide the real agent of this machine.
        announce(what, "a node in namespaces of its own");
        return;
    }
    let run = |program: &str, args: &[&str], stdin: &str| {
        let ran = cluster.run(program, args, stdin).unwrap();
        assert_eq!(ran.code, 0, "{program} {args:?}: {ran:?}");
        ran.stdout
    };
    let folder = tempfile::tempdir().unwrap();
    let agent = folder.path().join("agent");
    fs::write(&agent, AGENT).unwrap();
    fs::set_permissions(&agent, fs::Permissions::from_mode(0o755)).unwrap();
    run(
        "mount",
        &["--bind", &agent.to_string_lossy(), "/usr/sbin/fence_vbox"],
        "",
    );
    run("sh", &["-c", STORE_SECRET], "");
    run(
        "cibadmin",
        &["--modify", "--allow-create", "--xml-pipe"],
        &configuration(),
    );
    let is_registered = |cluster: &OneNodeCluster| {
        let devices = cluster
            .run("stonith_admin", &["--list-registered"], "")?
            .stdout;
        Ok((0..CASES.len()).all(|number| devices.contains(&format!("d{number}"))))
    };
    cluster
        .wait_until(
            "all devices are registered",
            Duration::from_secs(600),
            is_registered,
        )
        .unwrap();
    let probe = cluster
        .run(
            env!("CARGO_BIN_EXE_cib-lint"),
            &["fencing", "--live", "--probe"],
            "",
        )
        .unwrap();
    probe.assert_stdout_lacks("swordfish");
    for (number, case) in CASES.iter().enumerate() {
        run("stonith_admin", &["--fence", &format!("n{number}")], "");
        let [probed, fenced] = ["status", "off"].map(|action| {
            let input = run(
                "cat",
                &[&format!("/run/{action}-192.0.2.{}", number + 1)],
                "",
            );
            input.lines().map(str::to_owned).collect::<BTreeSet<_>>()
        });
        assert_eq!(probed, fenced, "{case:?}: {probe:?}");
    }
}

//! All commands read the same files and settings in the same way.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

/// Pacemaker 2.0.5 ignores `fencing-enabled`, and the newest release disables fencing with it.
const CLUSTER: &str = "node 1: n1\nnode 2: n2
primitive a ocf:heartbeat:IPaddr2 params ip=192.0.2.1 op monitor interval=10s
property cib-bootstrap-options: fencing-enabled=false\n";
const OLD_RELEASE: &[u8] = b"pacemaker = \"2.0.5\"\n";
const REPORTS: [&str; 4] = ["fencing", "drill", "needs", "status"];

fn output(result: RunOutput) -> (i32, String) {
    (result.code, result.stdout + &result.stderr)
}

/// A cluster with a status section, in which the second node is lost.
const WITH_STATUS: &str = r#"<cib validate-with="pacemaker-3.0" have-quorum="1" dc-uuid="1" epoch="1" admin_epoch="0" num_updates="0"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="fencing-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources><primitive id="a" class="ocf" provider="example" type="report"/></resources><constraints/></configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="down" expected="member"/></status></cib>"#;

#[test]
fn release_in_settings_file_equals_flag() {
    let sandbox = Sandbox::new(&[
        ("c/cluster.crm", CLUSTER.as_bytes()),
        ("c/cib-lint.toml", OLD_RELEASE),
    ]);
    sandbox.write("c/cib.xml", WITH_STATUS);
    sandbox.write(
        "plain/cluster.crm",
        CLUSTER.replace("fencing-enabled=false", "cluster-name=a"),
    );
    for command in [
        "check c/cluster.crm",
        "check --format html c/cluster.crm",
        "fencing c/cluster.crm",
        "drill c/cluster.crm",
        "status c/cib.xml",
        "diff plain/cluster.crm c/cluster.crm",
    ] {
        let run = |options: &str| {
            let words = command.split(' ').chain(options.split_whitespace());
            output(sandbox.run(&words.collect::<Vec<_>>()))
        };
        let with_file = run("");
        assert_ne!(with_file.0, 2, "{command}: {}", with_file.1);
        assert_eq!(run("--no-config --pacemaker 2.0.5"), with_file, "{command}");
        assert_eq!(run("--config c/cib-lint.toml"), with_file, "{command}");
        assert_ne!(run("--no-config"), with_file, "{command}");
        assert_eq!(
            run("--pacemaker 3.0.2"),
            run("--no-config --pacemaker 3.0.2"),
            "{command}"
        );
    }
}

#[test]
fn invalid_settings_stop_every_command() {
    for settings in ["pacemaker = \"x\"", "agents = [\"missing\"]"] {
        let sandbox = Sandbox::new(&[("c/cib-lint.toml", settings.as_bytes())]);
        sandbox.write("c/cib.xml", WITH_STATUS);
        let expected = output(sandbox.run(&["c/cib.xml"]));
        assert_eq!(expected.0, 2);
        let others = [vec!["diff", "c/cib.xml"], vec!["status", "--history"]];
        for mut command in REPORTS.map(|it| vec![it]).into_iter().chain(others) {
            command.push("c/cib.xml");
            assert_eq!(output(sandbox.run(&command)), expected, "{command:?}");
        }
    }
}

#[test]
fn needs_uses_agent_metadata() {
    let metadata = br#"<resource-agent name="report"><parameters/></resource-agent>"#;
    let sandbox = Sandbox::new(&[("agents/ocf/example/report.xml", metadata)]);
    sandbox.write("cib.xml", WITH_STATUS);
    let (_, text) = output(sandbox.run(&["needs", "cib.xml"]));
    text.assert_has("unknown agent");
    let (_, text) = output(sandbox.run(&["needs", "cib.xml", "--agents", "agents"]));
    text.assert_lacks("unknown agent");
}

#[test]
fn unread_related_file_never_passes() {
    for (name, text) in [
        ("corosync.conf", "totem {\n"),
        (
            "r0.res",
            "resource r0 {\n  on n1 {\n    device /dev/drbd0;\n",
        ),
    ] {
        let sandbox = Sandbox::new(&[]);
        sandbox.write("c/cib.xml", WITH_STATUS);
        sandbox.write(&format!("c/{name}"), text);
        for mut command in REPORTS
            .map(|it| vec![it])
            .into_iter()
            .chain([vec!["diff", "c"]])
        {
            command.push("c");
            let RunOutput { code, stderr, .. } = sandbox.run(&command);
            assert!(
                code != 0 && stderr.contains(name),
                "{command:?} {name}: {stderr}"
            );
        }
    }
}

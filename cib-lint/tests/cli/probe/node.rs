//! A cluster node on which every program that a probe could run is a stand-in that records its input.

use std::fmt::Write as _;
use std::fs;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::process::Command;

use cib_model::facts;
use cib_tests::run::as_root;
use serde_json::Value;

use crate::support::sandbox::{RunOutput, Sandbox};

/// Records the call, and then runs the file `NAME.sh` if there is one. `$input` is the standard input.
const RECORDER: &str = r#"#!/bin/sh
name=${0##*/}
input=$(cat; echo .)
input=${input%.}
printf '%s\0' "$name" "$*" "$input" >"calls/$$"
has() { case "
$input" in *"
$1
"*) ;; *) return 1 ;; esac; }
if [ -f "$name.sh" ]; then . "./$name.sh"; fi
"#;

/// A fencer without a history, which has registered every device but `unregistered`.
const STONITH_ADMIN: &str = r#"#!/bin/sh
if [ "$1" = --list-registered ]; then
    grep -o '<primitive id="[^"]*' cib.xml | cut -d '"' -f 2 | grep -vx unregistered
    echo '2 fence devices found'
else
    echo '<pacemaker-result><fence_history/><status code="0"/></pacemaker-result>'
fi
"#;

/// The node `node1` of a cluster with three nodes, of which `node3` is offline.
pub(super) struct Node(pub(super) Sandbox);

/// One call of a stand-in.
#[derive(Debug)]
pub(super) struct Call {
    pub(super) program: String,
    pub(super) args: String,
    pub(super) stdin: String,
}

/// Returns the names of all known fence agents, without their class.
pub(super) fn known_agents() -> impl Iterator<Item = &'static str> {
    facts::agent_names().filter_map(|name| name.strip_prefix("stonith:"))
}

/// Builds a fence device.
pub(super) fn device(id: &str, agent: &str, parameters: &[(&str, &str)]) -> String {
    let escape = |text: &str| {
        text.chars().fold(String::new(), |mut escaped, c| {
            write!(escaped, "&#{};", u32::from(c)).unwrap();
            escaped
        })
    };
    let mut pairs = String::new();
    for (at, (name, value)) in parameters.iter().enumerate() {
        let is_plain = |text: &str| !text.contains(|c: char| c.is_control() || "&<\"".contains(c));
        let [name, value] = [name, value].map(|it| {
            if is_plain(it) {
                (*it).to_owned()
            } else {
                escape(it)
            }
        });
        writeln!(
            pairs,
            r#"<nvpair id="{id}-{at}" name="{name}" value="{value}"/>"#
        )
        .unwrap();
    }
    format!(
        r#"<primitive id="{id}" class="stonith" type="{agent}"><instance_attributes id="{id}-p">{pairs}</instance_attributes></primitive>"#
    )
}

/// Builds the topology of `node2` from the devices of each level.
pub(super) fn levels(devices: &[&str]) -> String {
    let mut text = "<constraints/><fencing-topology>".to_owned();
    for (index, devices) in (1..).zip(devices) {
        write!(
            text,
            r#"<fencing-level id="l{index}" target="node2" index="{index}" devices="{devices}"/>"#
        )
        .unwrap();
    }
    text + "</fencing-topology>"
}

impl Node {
    /// Creates a cluster in which only `node2` matters: another device fences the other nodes.
    pub(super) fn new(devices: &str) -> Self {
        Self::with(devices, "<constraints/>")
    }

    /// Like [`Node::new`], with the sections that follow the resources.
    pub(super) fn with(devices: &str, sections: &str) -> Self {
        let others = [
            ("ip", "192.0.2.250"),
            ("username", "fence"),
            ("password", "unrelated"),
            ("pcmk_host_map", "node1:1;node3:3"),
        ];
        let others = device("others", "fence_wti", &others);
        let cib = format!(
            r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1"><configuration>
  <crm_config><cluster_property_set id="o"><nvpair id="v" name="dc-version" value="2.1.5-a3f44794f94"/></cluster_property_set></crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
  <resources>{devices}{others}</resources>{sections}
</configuration><status>
  <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
  <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  <node_state id="3" uname="node3" in_ccm="false" crmd="offline" join="down" expected="down"/>
</status></cib>"#
        );
        let node = Self(Sandbox::new(&[("cib.xml", cib.as_bytes())]));
        fs::create_dir(node.0.path("calls")).unwrap();
        for (name, script) in [
            ("recorder", RECORDER),
            ("cibadmin", "#!/bin/sh\ncat cib.xml\n"),
            ("crm_node", "#!/bin/sh\necho node1\n"),
            ("stonith_admin", STONITH_ADMIN),
        ] {
            let path = format!("bin/{name}");
            node.0.write(&path, script);
            fs::set_permissions(node.0.path(&path), fs::Permissions::from_mode(0o755)).unwrap();
        }
        // Without a stand-in, the installed program would run.
        let agents = known_agents().filter(|name| name.starts_with("fence_"));
        for name in agents.chain(["virsh", "fence_own"]) {
            symlink("recorder", node.0.path(&format!("bin/{name}"))).unwrap();
        }
        node
    }

    /// Sets the shell commands with which a stand-in answers. By default, it prints nothing and succeeds.
    pub(super) fn answers(self, program: &str, script: &str) -> Self {
        self.0.write(&format!("{program}.sh"), script);
        self
    }

    pub(super) fn path_variable(&self) -> String {
        format!("{}:/bin:/usr/bin", self.0.path("bin").display())
    }

    pub(super) fn command(&self, args: &[&str]) -> Command {
        self.command_through(as_root(), args)
    }

    /// Prepares to run cib-lint through another command, such as `unshare`.
    pub(super) fn command_through(&self, wrapper: &[&str], args: &[&str]) -> Command {
        let mut command = Command::new("env");
        command
            .args(wrapper)
            .arg(env!("CARGO_BIN_EXE_cib-lint"))
            .args(args);
        command.env_clear().current_dir(self.0.path(""));
        command.env("PATH", self.path_variable());
        command
    }

    pub(super) fn run(&self, args: &[&str]) -> RunOutput {
        self.command(args).output().unwrap().into()
    }

    /// Runs the probe, and returns the exit status and the result for `node2`.
    pub(super) fn probe(&self) -> (i32, Value) {
        let ran = self.run(&["fencing", "--live", "--probe", "--format", "json"]);
        assert!(ran.code < 2, "{ran:?}");
        let report: Value = serde_json::from_str(&ran.stdout).unwrap();
        let mut nodes = report["probe"]["nodes"].as_array().unwrap().iter();
        (
            ran.code,
            nodes.find(|node| node["name"] == "node2").unwrap().clone(),
        )
    }

    /// Returns all calls so far, except those for the other nodes.
    pub(super) fn calls(&self) -> Vec<Call> {
        let mut calls = Vec::new();
        for entry in fs::read_dir(self.0.path("calls")).unwrap() {
            let text = fs::read_to_string(entry.unwrap().path()).unwrap();
            let mut parts = text.split('\0').map(str::to_owned);
            let [program, args, stdin] = [(); 3].map(|()| parts.next().unwrap());
            if !stdin.contains("ip=192.0.2.250\n") {
                calls.push(Call {
                    program,
                    args,
                    stdin,
                });
            }
        }
        calls.sort_by(|one, other| (&one.program, &one.stdin).cmp(&(&other.program, &other.stdin)));
        calls
    }
}

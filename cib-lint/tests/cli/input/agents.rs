//! `--agents` and `--installed-agents`, with a mock `crm_resource`.

use std::fs;
use std::os::unix::fs::{PermissionsExt as _, symlink};

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

/// A resource with an unknown agent whose name resembles that of a known one.
const CIB: &[u8] = br#"<resources>
  <primitive id="a" class="ocf" provider="heartbeat" type="Dumy">
    <operations><op id="a-monitor" name="monitor" interval="10s" timeout="60s"/></operations>
  </primitive>
</resources>
"#;
const METADATA: &[u8] =
    b"<?xml version=\"1.0\"?>\n<!DOCTYPE resource-agent SYSTEM \"ra-api-1.dtd\">\n\
    <resource-agent name=\"Dumy\"><parameters/></resource-agent>\n";

fn sandbox_with(files: &[(&str, &[u8])]) -> Sandbox {
    let sandbox = Sandbox::new(&[("cib.xml", CIB)]);
    for (name, bytes) in files {
        let path = sandbox.0.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }
    sandbox
}

#[track_caller]
fn assert_agent_unknown(result: &RunOutput) {
    assert_eq!((result.code, &*result.other_messages()), (1, ""));
    result.assert_stderr_has("the unknown agent `ocf:heartbeat:Dumy`");
    result.assert_stdout_has("[agent-misspelt]");
}

#[track_caller]
fn assert_agent_known(result: &RunOutput) {
    assert_eq!(
        (result.code, &*result.other_messages()),
        (0, ""),
        "{}",
        result.stdout
    );
    result.assert_stdout_lacks("agent-misspelt");
}

#[track_caller]
fn assert_refused(result: &RunOutput, words: &str) {
    assert_eq!((result.code, &*result.stdout), (2, ""), "{}", result.stderr);
    let start = result.stderr.starts_with("cib-lint: ");
    assert!(start && result.stderr.contains(words), "{}", result.stderr);
    assert_eq!(result.stderr.lines().count(), 1, "{}", result.stderr);
}

#[test]
fn loads_agent_metadata_from_directory() {
    let sandbox = sandbox_with(&[("md/ocf/heartbeat/Dumy.xml", METADATA)]);
    assert_agent_unknown(&sandbox.run(&["cib.xml"]));
    assert_agent_known(&sandbox.run(&["--agents", "md", "cib.xml"]));
    // Any level of the directory layout is accepted, including `.`.
    assert_agent_known(&sandbox.run(&["--agents", "md/ocf", "cib.xml"]));
    assert_agent_known(&sandbox.run(&["--agents=md/ocf/heartbeat", "cib.xml"]));
    let mut command = sandbox.command(&["--agents", ".", "../../../cib.xml"]);
    command.current_dir(sandbox.0.path().join("md/ocf/heartbeat"));
    assert_agent_known(&command.output().unwrap().into());
    assert_agent_known(&sandbox.feed(&["--agents", "md", "-"], CIB));
}

#[test]
fn combines_several_metadata_directories() {
    let other = METADATA;
    let sandbox = sandbox_with(&[
        ("one/ocf/heartbeat/Dumy.xml", METADATA),
        ("two/stonith/external/own.xml", other),
        ("three/stonith/fence_own.xml", other),
    ]);
    let args = [
        "--agents", "one", "--agents", "two", "--agents", "three", "cib.xml",
    ];
    assert_agent_known(&sandbox.run(&args));
    assert_agent_unknown(&sandbox.run(&["--agents", "two", "cib.xml"]));
}

#[test]
fn skips_non_xml_files_in_metadata_directory() {
    let sandbox = sandbox_with(&[
        ("md/ocf/heartbeat/Dumy.xml", METADATA),
        ("md/packages.tsv", b"a\tb"),
        ("md/ocf/heartbeat/Dummy", b"#!/bin/sh\nreboot\n"),
        ("md/ocf/heartbeat/program", b"\x7fELF\0\0"),
    ]);
    symlink("..", sandbox.0.path().join("md/ocf/up")).unwrap();
    symlink("nowhere", sandbox.0.path().join("md/ocf/gone")).unwrap();
    assert_agent_known(&sandbox.run(&["--agents", "md", "cib.xml"]));
}

#[test]
fn invalid_metadata_exits_2_with_location() {
    let name = "md/ocf/heartbeat/Dumy.xml";
    let result = |bytes: &[u8]| sandbox_with(&[(name, bytes)]).run(&["--agents", "md", "cib.xml"]);
    let here = |rest: &str| format!("{name}{rest}");
    assert_refused(
        &result(b"<resource-agent>\n <parameters>\n</resource-agent>"),
        &here(":3:"),
    );
    assert_refused(
        &result(b"<cib/>"),
        &here(":1:2: expected the element `resource-agent`"),
    );
    assert_refused(&result(b""), &here(" is empty"));
    assert_refused(&result(b"<a\0>"), &here(" is a binary file"));
    assert_refused(
        &result(b"<a b='\xff'/>"),
        &here(" is not valid UTF-8 at line 1, column 7"),
    );
    let long = format!("<resource-agent>{}</resource-agent>", " ".repeat(1 << 20));
    assert_refused(&result(long.as_bytes()), &here(":1:1: "));
    let bomb = "<!DOCTYPE a [<!ENTITY b 'b'>]>\n<resource-agent/>";
    assert_refused(&result(bomb.as_bytes()), &here(":1:14: "));
    let refused = sandbox_with(&[("md/own/Dumy.xml", METADATA)]);
    let result = refused.run(&["--agents", "md", "cib.xml"]);
    assert_refused(&result, "the path md/own/Dumy.xml does not tell");
}

#[test]
fn directory_without_metadata_exits_2() {
    let sandbox = sandbox_with(&[("scripts/ocf/heartbeat/Dumy", b"#!/bin/sh\ntouch was-run\n")]);
    let script = sandbox.0.path().join("scripts/ocf/heartbeat/Dumy");
    fs::set_permissions(script, fs::Permissions::from_mode(0o755)).unwrap();
    let result = sandbox.run(&["--agents", "scripts", "cib.xml"]);
    assert_refused(&result, "contains no agent metadata");
    assert!(!sandbox.0.path().join("was-run").exists());
    assert_refused(
        &sandbox.run(&["--agents", "none", "cib.xml"]),
        "cannot read none: ",
    );
    assert_refused(
        &sandbox.run(&["--agents", "cib.xml", "cib.xml"]),
        "cannot read cib.xml: ",
    );
    symlink(
        "nowhere",
        sandbox.0.path().join("scripts/ocf/heartbeat/gone.xml"),
    )
    .unwrap();
    let result = sandbox.run(&["--agents", "scripts", "cib.xml"]);
    assert_refused(&result, "cannot read scripts/ocf/heartbeat/gone.xml: ");
}

/// Runs cib-lint with mocks of `cibadmin` and `crm_resource` first in `PATH`. `script` is the body of `crm_resource`.
fn run_with_mock_tools(sandbox: &Sandbox, script: &str, args: &[&str]) -> RunOutput {
    let folder = sandbox.0.path();
    let cibadmin = format!("#!/bin/sh\ncat {}/cib.xml\n", folder.display());
    let crm_resource = format!("#!/bin/sh\ncd {}\n{script}\n", folder.display());
    for (name, text) in [("cibadmin", cibadmin), ("crm_resource", crm_resource)] {
        fs::write(folder.join(name), text).unwrap();
        fs::set_permissions(folder.join(name), fs::Permissions::from_mode(0o755)).unwrap();
    }
    let mut command = sandbox.command(args);
    command.env("PATH", format!("{}:/bin:/usr/bin", folder.display()));
    command.output().unwrap().into()
}

const PRINTS_METADATA: &str = r#"echo "$*" >>asked; cat Dumy.xml"#;

#[test]
fn queries_installed_agents_only_with_flag() {
    let sandbox = sandbox_with(&[("Dumy.xml", METADATA)]);
    assert_agent_unknown(&run_with_mock_tools(
        &sandbox,
        PRINTS_METADATA,
        &["cib.xml"],
    ));
    assert_agent_unknown(&run_with_mock_tools(&sandbox, PRINTS_METADATA, &["--live"]));
    let log = sandbox.0.path().join("asked");
    assert!(!log.exists());
    assert_agent_known(&run_with_mock_tools(
        &sandbox,
        PRINTS_METADATA,
        &["--installed-agents", "cib.xml"],
    ));
    assert_agent_known(&run_with_mock_tools(
        &sandbox,
        PRINTS_METADATA,
        &["--installed-agents", "--live"],
    ));
    let text = fs::read_to_string(log).unwrap();
    assert_eq!(text, "--show-metadata ocf:heartbeat:Dumy\n".repeat(2));
}

#[test]
fn does_not_query_agents_found_in_directory() {
    let sandbox = sandbox_with(&[("md/ocf/heartbeat/Dumy.xml", METADATA)]);
    let args = ["--installed-agents", "--agents", "md", "cib.xml"];
    assert_agent_known(&run_with_mock_tools(&sandbox, PRINTS_METADATA, &args));
    assert!(!sandbox.0.path().join("asked").exists());
}

#[test]
fn failed_query_warns_and_uses_builtin_metadata() {
    for (script, words) in [
        ("exit 105", "is not installed here or has no metadata"),
        (
            "echo '<cib/>'",
            "does not print metadata: expected the element",
        ),
        (
            "printf 'a\\000b'",
            "does not print metadata: its output is a binary file",
        ),
        ("true", "does not print metadata: its output is empty"),
    ] {
        let result = run_with_mock_tools(
            &sandbox_with(&[]),
            script,
            &["--installed-agents", "cib.xml"],
        );
        assert_eq!(result.code, 1);
        result.assert_stdout_has("[agent-misspelt]");
        let start = "cib-lint: the agent `ocf:heartbeat:Dumy` ";
        let messages = result.other_messages();
        let message = messages.strip_prefix(start).unwrap();
        message.assert_starts(words);
        message.assert_ends("using the built-in metadata, if there is any\n");
    }
}

#[test]
fn ignores_placeholder_metadata_from_pacemaker() {
    let cib = br#"<resources><primitive id="f" class="stonith" type="external/own"/></resources>"#;
    let sandbox = sandbox_with(&[("f.xml", cib)]);
    let script =
        "echo '<resource-agent><actions><action name=\"start\"/></actions></resource-agent>'";
    let result = run_with_mock_tools(&sandbox, script, &["--installed-agents", "f.xml"]);
    let message =
        "cib-lint: the agent `stonith:external/own` is not installed here or has no metadata;";
    result.stderr.assert_starts(message);
}

#[test]
fn queries_only_agents_with_valid_names() {
    let cib = br#"<resources>
        <primitive id="a" class="ocf" provider="heartbeat" type="../../../../bin/sh"/>
        <primitive id="b" class="stonith" type="--version"/>
        <primitive id="c" class="systemd" type="nginx"/>
        <primitive id="d" class="lsb" type="nginx"/>
        <primitive id="e" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="f" class="ocf" provider="heartbeat" type="Dummy"/>
    </resources>"#;
    let sandbox = sandbox_with(&[("odd.xml", cib), ("Dumy.xml", METADATA)]);
    let result = run_with_mock_tools(
        &sandbox,
        PRINTS_METADATA,
        &["--installed-agents", "odd.xml"],
    );
    let messages = result.other_messages();
    let lines = messages.lines().map(|line| line.split(';').next().unwrap());
    let lines: Vec<_> = lines.collect();
    assert_eq!(
        lines,
        [
            "cib-lint: the agent `ocf:heartbeat:../../../../bin/sh` does not have a valid name",
            "cib-lint: the agent `stonith:--version` does not have a valid name",
        ]
    );
    let text = fs::read_to_string(sandbox.0.path().join("asked")).unwrap();
    assert_eq!(text, "--show-metadata ocf:heartbeat:Dummy\n");
}

#[test]
fn unrunnable_crm_resource_exits_2() {
    let sandbox = sandbox_with(&[]);
    fs::write(
        sandbox.0.path().join("crm_resource"),
        "#!/no/such/interpreter\n",
    )
    .unwrap();
    let mut command = sandbox.command(&["--installed-agents", "cib.xml"]);
    command.env("PATH", sandbox.0.path());
    assert_refused(
        &command.output().unwrap().into(),
        "cannot run crm_resource, which asks installed agents for their metadata: ",
    );
}

#[test]
fn fix_and_diff_use_loaded_metadata() {
    let sandbox = sandbox_with(&[("md/ocf/heartbeat/Dumy.xml", METADATA)]);
    let args = ["--diff", "--unsafe-fixes", "cib.xml"];
    let result = sandbox.run(&args);
    result.assert_stdout_has("Dummy");
    let result = sandbox.run(&[&["--agents", "md"], &args[..]].concat());
    assert_eq!((result.code, &*result.stdout), (0, ""));
    let result = sandbox.run(&["--agents", "md", "--fix", "--unsafe-fixes", "cib.xml"]);
    assert_eq!(result.code, 0);
    assert_eq!(fs::read(sandbox.0.path().join("cib.xml")).unwrap(), CIB);
}

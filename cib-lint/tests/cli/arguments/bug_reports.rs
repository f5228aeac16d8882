//! What a bug report needs: `--version`, `--debug`, the assumed release, and the message of a panic.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::Command;

use cib_tests::large_cib;
use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sample::healthy;
use crate::support::sandbox::{RunOutput, Sandbox};

const CRM: &str = "node 1: a\nnode 2: b\nprimitive f stonith:fence_xvm\nproperty cib-bootstrap-options: dc-version=2.1.2-abc\n";

/// Returns a command for which `cibadmin` prints a healthy cluster.
fn live_command(sandbox: &Sandbox, args: &[&str]) -> Command {
    sandbox.write("live.xml", healthy());
    sandbox.write("cibadmin", "#!/bin/sh\nexec /bin/cat live.xml\n");
    fs::set_permissions(sandbox.path("cibadmin"), Permissions::from_mode(0o755)).unwrap();

    let mut command = sandbox.command(args);
    command
        .env("PATH", sandbox.0.path())
        .env("CIB_file", "live.xml");
    command
}

#[test]
fn version_has_commit_of_checkout() {
    let commit = match option_env!("CIB_COMMIT") {
        Some(commit) => commit.to_owned(),
        None if Path::new("../.git").exists() => Command::new("git")
            .args(["rev-parse", "HEAD"])
            .output()
            .map_or_default(|output| RunOutput::from(output).stdout),
        None => String::new(),
    };

    let version = env!("CARGO_PKG_VERSION");
    let expected = match &*commit {
        "" => format!("cib-lint {version}\n"),
        commit => format!("cib-lint {version} ({commit:.10})\n"),
    };
    assert_eq!(Sandbox::new(&[]).run(&["--version"]).stdout, expected);
}

#[test]
fn debug_only_adds_log_to_every_command() {
    let sandbox = Sandbox::new(&[
        ("a.crm", CRM.as_bytes()),
        ("cib-lint.toml", b"strict = false\n"),
    ]);
    for command in [
        "check",
        "fencing",
        "drill",
        "show",
        "needs",
        "export",
        "status",
        "diff a.crm",
    ] {
        let mut args: Vec<_> = command.split(' ').chain(["a.crm"]).collect();
        let plain = sandbox.run(&args);
        args.push("--debug");
        let logged = sandbox.run(&args);

        let (log, messages): (Vec<_>, Vec<_>) = logged
            .stderr
            .lines()
            .partition(|line| line.starts_with("debug: "));
        assert_eq!((logged.code, &logged.stdout), (plain.code, &plain.stdout));
        assert_eq!(messages, plain.stderr.lines().collect::<Vec<_>>());
        for expected in [
            "debug: settings: cib-lint.toml",
            "debug: a.crm: read as a configuration in crm syntax, in cluster 1",
            "debug: a.crm: assuming Pacemaker 2.1.2 (origin: dc-version)",
        ] {
            let times = log.iter().filter(|line| **line == expected).count();
            assert_eq!(times, 1, "{command}: {log:#?}");
        }
        assert!(!logged.stderr.contains("limit: "), "{command}: {log:#?}");
    }
}

#[test]
fn debug_names_programs_without_arguments() {
    let sandbox = Sandbox::new(&[]);
    let output = live_command(&sandbox, &["show", "--live", "--debug"]).output();
    let log = RunOutput::from(output.unwrap()).stderr;
    log.assert_has("debug: running cibadmin as process ");
    log.assert_has(" ended with exit status: 0");
    log.assert_lacks("--query");
}

#[test]
fn debug_names_reached_limit() {
    let log = Sandbox::new(&[])
        .feed(&["--debug", "-"], large_cib::cib(200).as_bytes())
        .stderr;
    log.assert_has("debug: limit: in a large file");
}

#[test]
fn json_names_release_and_origin() {
    let newest = cib_model::facts::newest_release().to_string();
    let old = r#"<cib crm_feature_set="3.13.0"><configuration/></cib>"#;
    for (text, options, release, origin) in [
        (CRM, &[][..], "2.1.2", "dc-version"),
        (CRM, &["--pacemaker", "2.0.5"], "2.0.5", "option"),
        (CRM, &["--platform", "debian-12"], "2.1.5", "platform"),
        (old, &[], "2.1.2", "crm_feature_set"),
        ("<resources/>", &[], &newest, "default"),
    ] {
        let args = [options, &["--format", "json", "-"]].concat();
        let result = Sandbox::new(&[]).feed(&args, text.as_bytes());
        let report: Value = serde_json::from_str(&result.stdout).unwrap();
        assert_eq!(report["clusters"][0]["pacemaker"], release);
        assert_eq!(report["clusters"][0]["pacemaker_origin"], origin);
    }
}

#[test]
fn json_of_other_commands_names_release() {
    let cib = include_str!("../../../../docs/examples/status.xml");
    let sandbox = Sandbox::new(&[]);
    sandbox.write("cib.xml", cib);

    for command in [
        &["fencing"][..],
        &["drill"],
        &["status"],
        &["diff", "cib.xml"],
    ] {
        let args = [
            command,
            &["cib.xml", "--pacemaker", "2.1.2", "--format", "json"],
        ]
        .concat();
        let report: Value = serde_json::from_str(&sandbox.run(&args).stdout).unwrap();
        assert_eq!(report["pacemaker"], "2.1.2", "{command:?}");
    }
}

#[test]
fn panic_names_version_and_input() {
    let sandbox = Sandbox::new(&[]);
    let error = format!("internal error in {}", sandbox.run(&["--version"]).stdout);
    let unknown = format!("PACEMAKER UNKNOWN - {error}");
    for (args, status, stdout) in [
        (&["--live", "--exit-zero"][..], 2, ""),
        (&["status", "--live", "--format", "nagios"], 3, &unknown),
    ] {
        // The standard library panics, because no thread with such a stack can be started to read from `cibadmin`.
        let mut command = live_command(&sandbox, args);
        command.env("RUST_MIN_STACK", (1_u64 << 60).to_string());
        let result = RunOutput::from(command.output().unwrap());

        assert_eq!((result.code, &*result.stdout), (status, stdout));
        assert!(result.stderr.starts_with(&error), "{result:?}");
        result.assert_stderr_has("  input: <live>\n");
        // A formatted message could quote a secret.
        result.assert_stderr_lacks("failed to spawn");
    }
}

#[test]
fn debug_says_if_offered_fixes_are_not_tried() {
    for (nodes, is_limited) in [(4, false), (200, true)] {
        let cib = large_cib::Shape::OwnDevices.cib(nodes);
        let log = Sandbox::new(&[])
            .feed(&["--debug", "--format", "json", "-"], cib.as_bytes())
            .stderr;
        assert_eq!(log.contains("leaves out a trial"), is_limited, "{log}");
    }
}

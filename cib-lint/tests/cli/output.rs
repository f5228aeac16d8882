//! Output formats, colors and destinations.

mod causes;
mod closing;
mod counts;
mod destinations;
mod endings;
mod exit_codes;
mod formats;
mod html_head;
mod json;
mod masks;
mod permissions;
mod quiet;
mod steps;

use std::fs;
use std::io::Read as _;
use std::path::Path;
use std::process::{Command, Stdio};

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};
use crate::{BROKEN, CLEAN};

#[test]
fn several_files_have_one_summary() {
    let sandbox = Sandbox::new(&[("a.xml", BROKEN.as_bytes()), ("b.xml", CLEAN.as_bytes())]);
    let result = sandbox.run(&["--format", "fancy", "a.xml", "b.xml"]);
    result.assert_stdout_has("\nFailed: 1 error in a.xml and b.xml;");
    let result = sandbox.run(&["--format", "fancy", "b.xml", "b.xml"]);
    assert_eq!(
        result
            .stdout
            .matches("No errors or warnings in b.xml,")
            .count(),
        1
    );
}

#[test]
fn defaults_to_uncolored_concise_without_terminal() {
    let sandbox = Sandbox::new(&[("cib.xml", BROKEN.as_bytes())]);
    let plain = sandbox.run(&["cib.xml"]);
    plain
        .stdout
        .assert_starts("cib.xml:3:1: error[xml-syntax] ");
    let fancy = sandbox.run(&["--format", "fancy", "cib.xml"]);
    assert!(!fancy.stdout.contains('\u{1b}'));
}

#[test]
fn color_always_overrides_no_color() {
    let sandbox = Sandbox::new(&[("cib.xml", BROKEN.as_bytes())]);
    for (color, comes) in [("always", true), ("auto", false), ("never", false)] {
        let mut command = sandbox.command(&["--format", "fancy", "--color", color, "cib.xml"]);
        let result: RunOutput = command.env("NO_COLOR", "1").output().unwrap().into();
        assert_eq!(result.stdout.contains('\u{1b}'), comes, "{color}");
    }
}

/// Uses `script` to run the command in a pseudo-terminal.
#[test]
#[ignore = "offline: needs script"]
fn terminal_defaults_to_fancy_and_honors_no_color() {
    if !Path::new("/usr/bin/script").exists() {
        return cib_tests::skip::announce("colours on a terminal", "bsdutils");
    }
    let sandbox = Sandbox::new(&[("cib.xml", BROKEN.as_bytes())]);
    let on_terminal = |no_color: &str| {
        let line = format!("{} cib.xml", env!("CARGO_BIN_EXE_cib-lint"));
        let mut script = Command::new("/usr/bin/script");
        script
            .args(["-qec", &line, "/dev/null"])
            .env_clear()
            .current_dir(sandbox.0.path());
        script.env("NO_COLOR", no_color).stdin(Stdio::null());
        String::from_utf8(script.output().unwrap().stdout).unwrap()
    };
    let colored = on_terminal("");
    colored.assert_has("╭─[");
    colored.assert_has("\u{1b}[31m");
    let plain = on_terminal("1");
    assert!(
        plain.contains("╭─[") && !plain.contains('\u{1b}'),
        "{plain}"
    );
}

#[test]
fn closed_pipe_is_not_an_error() {
    let many: Vec<String> = vec!["cib.xml".to_owned(); 5000];
    let sandbox = Sandbox::new(&[("cib.xml", BROKEN.as_bytes())]);
    let mut args = vec!["--format", "fancy"];
    args.extend(many.iter().map(String::as_str));
    let mut command = sandbox.command(&args);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let mut pipe = child.stdout.take().unwrap();
    pipe.read_exact(&mut [0; 100]).unwrap();
    drop(pipe);
    let result: RunOutput = child.wait_with_output().unwrap().into();
    assert_eq!((result.code, &*result.stderr), (1, ""));
}

#[test]
fn unwritable_report_exits_2() {
    let Ok(full) = fs::File::options().write(true).open("/dev/full") else {
        return;
    };
    let sandbox = Sandbox::new(&[("cib.xml", BROKEN.as_bytes())]);
    let result: RunOutput = sandbox
        .command(&["cib.xml"])
        .stdout(full)
        .output()
        .unwrap()
        .into();
    assert_eq!(result.code, 2);
    result
        .stderr
        .assert_starts("cib-lint: cannot write the report");
}

#[test]
fn report_file_includes_help_that_concise_omits() {
    let cib = r#"<resources><primitive id="r" class="ocf" provider="pacemaker" type="Dummy"/></resources>"#;
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
    let alone = sandbox.run(&["cib.xml"]);
    alone.assert_stdout_has("[resource-without-monitor]");
    let beside = sandbox.run(&["cib.xml", "--output", "json:report.json"]);
    assert_eq!(beside.stdout, alone.stdout);
    let report = sandbox.read("report.json");
    report.assert_has("add a recurring monitor");
}

#[test]
fn every_command_accepts_text_and_its_older_name() {
    let cib = include_bytes!("../../../docs/examples/status.xml");
    let sandbox = Sandbox::new(&[("cib.xml", cib)]);
    for (command, older) in [
        (&["cib.xml"][..], "--format=fancy"),
        (&["fencing", "cib.xml"], "--format=table"),
        (&["needs", "cib.xml"], "--format=table"),
        (&["drill", "cib.xml"], "--format=table"),
        (&["status", "cib.xml"], "--format=table"),
        // These have no older name, so compare with the default format.
        (&["diff", "cib.xml", "cib.xml"], "--color=never"),
        (&["rules"], "--color=never"),
    ] {
        let run = |option| sandbox.run(&[command, &[option]].concat()).stdout;
        let text = run("--format=text");
        assert!(!text.is_empty(), "{command:?}");
        assert_eq!(text, run(older), "{command:?}");
    }
}

#[test]
fn output_option_accepts_text_and_fancy() {
    let sandbox = Sandbox::new(&[("cib.xml", BROKEN.as_bytes())]);
    let printed = sandbox.run(&[
        "--format=text",
        "--output=text:a",
        "--output=fancy:b",
        "cib.xml",
    ]);
    for file in ["a", "b"] {
        assert_eq!(sandbox.read(file), printed.stdout);
    }
}

#[test]
fn report_never_replaces_another_configuration() {
    let sandbox = Sandbox::new(&[("a.xml", CLEAN.as_bytes())]);
    for (name, text) in [
        ("saved.xml", BROKEN),
        (
            "saved.txt",
            "node 1: a\nprimitive vip IPaddr2 params ip=192.0.2.1\n",
        ),
        (
            "setup.sh",
            "#!/bin/sh\npcs resource create vip IPaddr2 ip=192.0.2.1\n",
        ),
        ("corosync.conf", "totem {\n  version: 2\n}\n"),
    ] {
        sandbox.write(name, text);
        for command in ["check", "export"] {
            let result = sandbox.run(&[command, "-o", &format!("json:{name}"), "a.xml"]);
            result.assert_stderr_has("would overwrite a configuration");
            assert_eq!((result.code, &*sandbox.read(name)), (2, text));
        }
    }
}

#[test]
fn every_report_can_be_written_again() {
    let old = crate::support::running_cib::running(
        "primitive vip Dummy\n",
        &[("n1", "vip!"), ("n2", "sbd")],
    );
    let new = old.replace("600s", "300s");
    let sandbox = Sandbox::new(&[("a.xml", old.as_bytes()), ("b.xml", new.as_bytes())]);
    for (command, formats) in [
        (
            "check",
            "text concise json sarif github gitlab junit checkstyle markdown html",
        ),
        ("diff b.xml", "text markdown json pcs crm"),
        ("status --commands=crm", "text json html nagios prometheus"),
        ("fencing", "text json svg dot mermaid"),
        ("show", "text svg dot mermaid"),
        ("drill", "text json"),
        ("needs", "text json"),
    ] {
        // Each report replaces the one before it.
        for format in formats.split(' ') {
            let line = format!("{command} a.xml --format {format} -o report");
            let result = sandbox.run(&line.split(' ').collect::<Vec<_>>());
            assert!(
                (result.code < 2 || format == "nagios") && !result.stderr.contains("cannot write"),
                "{line}: {}",
                result.stderr
            );
        }
    }
    for _ in 0..2 {
        assert_eq!(sandbox.run(&["export", "a.xml", "-o", "report"]).code, 0);
    }
}

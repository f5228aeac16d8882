//! The natural guess works, or the answer names the right form.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

use cib_tests::text::Assertions as _;

use crate::support::sample::unfenced;
use crate::support::sandbox::Sandbox;

fn cluster() -> Sandbox {
    Sandbox::new(&[("cib.xml", unfenced().as_bytes())])
}

#[test]
fn allow_accepts_the_resource_of_an_operation() {
    const RULE: &str = "operation-timeout-below-advised";
    let run = |subject: &str| {
        let settings = format!("[[allow]]\nrule = '{RULE}'\nreason = 'small'\n{subject}\n");
        let cib = b"primitive db pgsql op start timeout=120s op stop timeout=20s\n";
        let ran = Sandbox::new(&[("cib.crm", cib), ("cib-lint.toml", settings.as_bytes())])
            .run(&["cib.crm"]);
        ran.stdout + &ran.stderr
    };

    for subject in ["subject = 'db'", "subject = 'db-stop-*'"] {
        run(subject).assert_lacks(RULE);
    }
    run("subject = 'pgsql'").assert_has("the rule reports only `db-stop-");
    run("").assert_has("has no `subject`: add the id of the resource");
}

#[test]
fn extension_selects_the_format() {
    let sandbox = cluster();
    for (file, format) in [
        ("a.json", "json"),
        ("a.sarif", "sarif"),
        ("a.md", "markdown"),
        ("a.txt", "concise"),
    ] {
        let ran = sandbox.run(&["-o", file, "cib.xml"]);
        ran.assert_stderr_has("Failed: 1 error in cib.xml");
        assert_eq!(
            sandbox.read(file),
            sandbox.run(&["--format", format, "cib.xml"]).stdout
        );
    }

    let ran = sandbox.run(&["-q", "--format", "gitlab", "-o", "b.json", "cib.xml"]);
    assert!(ran.stderr.is_empty() && sandbox.read("b.json").contains("check_name"));

    let ran = sandbox.run(&["drill", "-o", "b.md", "cib.xml"]);
    ran.assert_stderr_has("has only `text`, `json`");
}

#[test]
fn usage_error_names_the_right_form() {
    let sandbox = cluster();
    for (arguments, expected) in [
        (&["--json"][..], "use `--format json`"),
        (&["status", "--json"], "use `--format json`"),
        (&["--fix", "--dry-run"], "use `--diff`"),
        (&["diff", "--dry-run"], "omit `--dry-run`"),
        (&["--explain", "fence-race"], "`cib-lint explain RULE`"),
        (&["--explain=fence-race"], "`cib-lint explain RULE`"),
        (&["--list-rules"], "run `cib-lint rules`"),
        (&["--select", "missing-stonith"], "`no-fence-device` or"),
        (&["--select", "fencing-disable"], "mean `fencing-disabled`?"),
        (&["--os", "el-9"], "use `--platform`"),
        (&["--autofix"], "use `--fix`"),
        (&["show", "--autofix"], "found\n\n"),
        (&["--corosync"], "without an option"),
        (&["-x"], "without an option"),
        (&["--write-baseline"], "`-o baseline.json`"),
        (&["-o", "a.pdf"], "print that page"),
        (&["--quite"], "'--quiet'"),
        (&["show", "--json"], "unexpected argument"),
    ] {
        let ran = sandbox.run(&[arguments, &["cib.xml"]].concat());
        assert!(ran.code == 2 && ran.stderr.contains(expected), "{ran:?}");
        ran.assert_stderr_lacks("as a value");
    }
    assert_eq!(sandbox.names(), ["cib.xml"]);
}

#[test]
fn init_reads_the_running_cluster() {
    let sandbox = cluster();
    sandbox.write("cibadmin", "#!/bin/sh\n/bin/cat cib.xml\n");
    fs::set_permissions(sandbox.path("cibadmin"), fs::Permissions::from_mode(0o755)).unwrap();

    let ran = sandbox
        .command(&["init", "--live"])
        .env("PATH", sandbox.path(""))
        .output()
        .unwrap();
    assert!(ran.status.success(), "{ran:?}");
    sandbox.read("cib-lint.toml").assert_has("[[allow]]");
}

#[test]
fn baseline_can_be_in_git() {
    let sandbox = cluster();
    for arguments in [
        "init -q",
        "add .",
        "-c user.name=a -c user.email=a@example.org commit -qm first",
    ] {
        let ran = Command::new("git")
            .env_clear()
            .args(arguments.split(' '))
            .current_dir(sandbox.path(""))
            .output()
            .unwrap();
        assert!(ran.status.success(), "{ran:?}");
    }

    let status = |baseline| sandbox.run(&["--baseline", baseline, "cib.xml"]).code;
    assert_eq!([status("HEAD:cib.xml"), status("HEAD:other.xml")], [0, 2]);
}

#[test]
fn output_format_points_to_format() {
    let ran = cluster().run(&["--output-format", "json", "cib.xml"]);
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("tip: use `--format`");
}

#[test]
fn ignore_info_points_to_hide_infos() {
    let ran = cluster().run(&["--ignore", "info", "cib.xml"]);
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("`--hide-infos`");
}

#[test]
fn platform_accepts_the_names_of_ubuntu() {
    let sandbox = cluster();
    for (name, release) in [
        ("ubuntu-22.04", "2.1.2"),
        ("Ubuntu24.04", "2.1.6"),
        ("ubuntu-24.04.3", "2.1.6"),
        ("noble", "2.1.6"),
        ("ubuntu-26.04", "3.0.1"),
        ("rhel-9.4", "2.1.7"),
    ] {
        let platform = cib_model::facts::platform(name).unwrap();
        assert_eq!(platform.release.to_string(), release, "{name}");
        assert_eq!(sandbox.run(&["--platform", name, "cib.xml"]).code, 1);
    }
    // An interim release has other packages than the LTS release of its year.
    for name in ["ubuntu-24.10", "ubuntu-24", "rhel-9.4.1"] {
        assert_eq!(sandbox.run(&["--platform", name, "cib.xml"]).code, 2);
    }
}

#[test]
fn standard_input_is_read_only_with_a_hyphen() {
    let sandbox = Sandbox::new(&[]);
    let cib = unfenced();
    let ran = sandbox.feed(&[], cib.as_bytes());
    assert_eq!((ran.code, &*ran.stdout), (2, ""));
    ran.assert_stderr_has("`-` for standard input");
    assert_eq!(sandbox.feed(&["-"], cib.as_bytes()).code, 1);
}

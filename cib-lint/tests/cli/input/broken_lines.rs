//! A line break inside a setting never passes, and shows no password. One between two settings is harmless.

use crate::support::sandbox::{RunOutput, Sandbox};

const DUMP: &str = "node 1: a
node 2: b
primitive pdu stonith:fence_apc \\
\tparams ip=192.0.2.9 username=fence password=Tr0ub4dor pcmk_host_map=\"a:1;b:2\" pcmk_delay_max=15 \\
\tmeta target-role=Started \\
\top monitor interval=60s timeout=60s
property cib-bootstrap-options: \\
\tdc-version=2.1.5 \\
\tcluster-name=lab stonith-enabled=true startup-fencing=true \\
\tmaintenance-mode=false
";

fn run(text: &str, arguments: &[&str]) -> RunOutput {
    Sandbox::new(&[("cib.crm", text.as_bytes())]).run(&[arguments, &["cib.crm"]].concat())
}

/// Returns the text with a line break at each place inside a name, and after it.
fn broken(name: &str) -> impl Iterator<Item = String> {
    (1..=name.len()).map(move |at| DUMP.replace(name, &format!("{}\n{}", &name[..at], &name[at..])))
}

fn fencing_passes(text: &str) -> bool {
    let ran = run(text, &["--format=text"]);
    ran.stdout
        .lines()
        .any(|line| line.split_whitespace().take(2).eq(["fencing", "passed"]))
}

#[test]
fn break_inside_name_does_not_pass() {
    for name in [
        "stonith-enabled",
        "startup-fencing",
        "maintenance-mode",
        "target-role",
        "username",
    ] {
        for text in broken(name) {
            assert!(!fencing_passes(&text), "{text}");
        }
    }
}

#[test]
fn break_between_settings_passes() {
    for (old, new) in [
        ("lab stonith", "lab\nstonith"),
        ("meta target", "meta\ntarget"),
        ("monitor interval", "monitor\ninterval"),
        ("params ip", "params\nip"),
        ("fence password", "fence\npassword"),
        ("options: \\\n\t", "options:\n"),
    ] {
        let text = DUMP.replace(old, new);
        assert!(text != DUMP && fencing_passes(&text), "{text}");
        assert!(
            run(&text, &["--format=concise"])
                .stdout
                .contains("info[text-damaged]"),
            "{text}"
        );
    }
}

#[test]
fn break_inside_password_name_shows_no_password() {
    let quoted = |text: &str| format!("> {}", text.replace('\n', "\n> "));
    let others = ["pass \\\n\tword", "passw\nord"].map(|name| DUMP.replace("password", name));
    let by_hand = others[1].replace("dc-version=2.1.5", "");
    for text in broken("password")
        .chain([quoted(&others[1]), by_hand])
        .chain(others)
    {
        for arguments in [&["--format=text"][..], &["--format=html"], &["export"]] {
            let ran = run(&text, arguments);
            assert!(
                !(ran.stdout + &ran.stderr).contains("Tr0ub4dor"),
                "{arguments:?}: {text}"
            );
        }
    }
}

//! `--fix` replaces literal names and values in crm and pcs files.

use cib_tests::text::Assertions as _;

use super::cluster::crm;
use crate::support::sandbox::Sandbox;

/// Fixes the folder of a file, and returns the file and the messages.
fn fix(name: &str, text: &str) -> (String, String) {
    let sandbox = Sandbox::new(&[(name, text.as_bytes())]);
    let ran = sandbox.run(&["--fix", "--unsafe-fixes", "."]);
    (sandbox.read(name), ran.stderr)
}

#[test]
fn replaces_only_the_wrong_words() {
    let mistakes = [
        ("list=n2", "list=n2.example.com"),
        (r#""n1""#, r#""n1;""#),
        ("cidr_netmask", "cidr_netmsk"),
        ("IPaddr2", "IPadrr2"),
    ];
    let as_saved =
        |text: String| format!("\u{feff}# für n2.example.com\n{text}").replace('\n', "\r\n");

    let (text, messages) = fix("cib.crm", &as_saved(crm(&mistakes)));
    assert_eq!(text, as_saved(crm(&[])), "{messages}");
}

#[test]
fn other_fixes_show_their_command() {
    let before = crm(&[(" op monitor interval=22s", "")]);
    let (text, messages) = fix("cib.crm", &before);
    assert_eq!(text, before);
    messages.assert_has("edit this file by hand, to match `crm configure monitor db 20s`");
}

#[test]
fn script_keeps_its_meaning() {
    let device = "pcs stonith create f fence_xvm pcmk_host_map=";
    for (line, expected) in [
        (
            format!("{device}a:x,b:y"),
            Some(format!(r#"{device}"a:x;b:y""#)),
        ),
        (
            format!("{device}'a:x,b:y'"),
            Some(format!("{device}'a:x;b:y'")),
        ),
        // The remote shell would end the command at the semicolon.
        (format!("ssh a {device}a:x,b:y"), None),
        (format!("ssh a \"{device}a:x,b:y\""), None),
        (format!("MAP=a:x,b:y\n{device}$MAP"), None),
    ] {
        let script = |line: &str| format!("#!/bin/sh\npcs cluster setup c a b\n{line}\n");
        let (text, messages) = fix("setup.sh", &script(&line));
        assert_eq!(
            text,
            script(expected.as_ref().unwrap_or(&line)),
            "{messages}"
        );
    }
}

#[test]
fn guide_is_not_edited() {
    let guide =
        "# Set-up\n\n```\npcs resource create vip IPaddr2 ip=192.0.2.1 cidr_netmsk=24\n```\n";
    assert_eq!(fix("guide.md", guide).0, guide);

    let ran = Sandbox::new(&[("guide.md", guide.as_bytes())]).run(&["--fix", "guide.md"]);
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("edit it by hand");
}

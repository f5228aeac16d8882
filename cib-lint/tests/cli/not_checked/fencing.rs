//! Fencing that the input leaves open is neither a pass nor an error.

use crate::support::sandbox::Sandbox;

const DEVICE: &str = "pcs stonith create f fence_aws region=eu-west-1 pcmk_delay_max=15 pcmk_host_map='a:i-0123456789abcdef0;b:i-0123456789abcdef1'";

fn script(commands: &str) -> String {
    format!(
        "#!/bin/sh\npcs cluster setup c a b\npcs resource create web systemd:nginx\n{commands}\n"
    )
}

#[test]
fn fencing_that_a_variable_decides_is_unknown() {
    for (commands, is_open) in [
        (DEVICE.to_owned(), false),
        (format!("{DEVICE} secret_key=$X"), false),
        (
            format!("{DEVICE}\npcs stonith update f pcmk_host_map=\"a:$X;b:$Y\""),
            true,
        ),
        (
            format!("{DEVICE}\npcs property set stonith-enabled=$X"),
            true,
        ),
        (
            format!("{DEVICE}\npcs resource meta f target-role=$X"),
            true,
        ),
        (format!("{DEVICE}\npcs stonith level add 1 a $X"), true),
        (format!("{DEVICE}\npcs stonith level add $X a f"), true),
        (
            format!("{DEVICE}\npcs constraint location f rule score=-INFINITY '#uname' ne $X"),
            true,
        ),
        (format!("{DEVICE}\npcs stonith level add 1 $X f"), true),
        (
            format!("{DEVICE}\npcs stonith level add 1 regexp%$X f"),
            true,
        ),
        (
            format!("{DEVICE}\npcs stonith level add 1 'regexp%[ab]' f"),
            false,
        ),
        (format!("if [ -n \"$X\" ]; then\n{DEVICE}\nfi"), true),
    ] {
        let sandbox = Sandbox::new(&[("a.sh", script(&commands).as_bytes())]);
        let (lint, table) = (sandbox.run(&["a.sh"]), sandbox.run(&["fencing", "a.sh"]));
        assert!(
            !lint.stdout.contains("error[") && !lint.stdout.contains("unknown-target"),
            "{commands}: {lint:?}"
        );
        assert_eq!(
            lint.stderr.contains("fencing       not checked"),
            is_open,
            "{commands}: {lint:?}"
        );
        assert_eq!(
            table.stdout.contains("2 of 2 nodes can be fenced"),
            !is_open,
            "{commands}: {table:?}"
        );
    }
}

#[test]
fn variable_in_a_parameter_is_named() {
    let sandbox = Sandbox::new(&[(
        "a.sh",
        script(&DEVICE.replace("eu-west-1", "$X")).as_bytes(),
    )]);
    for command in ["check", "fencing"] {
        let result = sandbox.run(&[command, "a.sh"]);
        result.assert_stderr_has("the value of `region`");
    }
}

#[test]
fn node_that_only_corosync_lists_is_named() {
    let script = script(&format!("{DEVICE}\npcs property set stonith-enabled=false"));
    let conf =
        b"totem {\nversion: 2\n}\nnodelist {\nnode {\nname: z\nring0_addr: z\nnodeid: 3\n}\n}\n";
    let sandbox = Sandbox::new(&[("a.sh", script.as_bytes()), ("corosync.conf", conf)]);
    let table = sandbox.run(&["fencing", "a.sh", "corosync.conf"]);
    table.assert_stderr_has("not checked: the fencing of `z`");
    let suggests = |files: &[&str]| {
        sandbox
            .run(&[&["--format=json"], files].concat())
            .stdout
            .contains("`pcs property set stonith-enabled=true")
    };
    assert!(suggests(&["a.sh"]));
    assert!(!suggests(&["a.sh", "corosync.conf"]));
}

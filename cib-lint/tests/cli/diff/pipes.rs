//! Standard input is a runbook if it calls a cluster tool.

use super::{OLD, edited};
use crate::support::sandbox::{RunOutput, Sandbox};

/// Returns the results for a text in a file, and on standard input as `path`.
fn compare(text: &str, path: &str) -> [RunOutput; 2] {
    let sandbox = Sandbox::new(&[("old.crm", OLD.as_bytes()), ("change", text.as_bytes())]);
    [
        sandbox.run(&["diff", "old.crm", "change"]),
        sandbox.feed(&["diff", "old.crm", path], text.as_bytes()),
    ]
}

#[test]
#[ignore = "slow: many combinations"]
fn piped_change_gives_the_result_of_a_file() {
    for text in [
        "pcs node standby pg1\n",
        "pcs node maintenance pg1\n",
        "crm node standby pg1\n",
        "crm resource stop vip\n",
        "crm resource move db pg2\n",
        "crm_standby -N pg1 -v on\n",
        "stonith_admin --reboot pg1\n",
        "pcs status\ndf -h\n",
        "for n in pg1 pg2; do ssh $n sudo crm node standby; ssh $n sudo crm node online; done\n",
        "# Patching\n\n```sh\npcs node standby pg1\n```\n",
        &edited("10.0.0.9", "10.0.0.8"),
    ] {
        for path in ["-", "/dev/stdin"] {
            let [file, piped] = compare(text, path);
            assert!(file.code < 2, "{file:?}");
            assert_eq!(
                (piped.code, &piped.stdout),
                (file.code, &file.stdout),
                "{text}{piped:?}"
            );
        }
    }
}

#[test]
fn other_piped_text_is_refused() {
    for text in [
        "",
        "ssh: connect to host pg1 port 22: No route to host\n",
        "bash: line 1: pcs: command not found\n",
        "sudo: a password is required for pcs\n",
        "Sorry, user bob is not allowed to execute '/usr/sbin/cibadmin -Q' as root on pg1.\n",
        "cibadmin: Connection refused\n",
        "cibadmin is not installed\n",
        "pcs is not installed\n",
        "#!/bin/sh\nsystemctl reload nginx\n",
    ] {
        let [_, piped] = compare(text, "-");
        assert_eq!((piped.code, &*piped.stdout), (2, ""), "{text}");
    }
}

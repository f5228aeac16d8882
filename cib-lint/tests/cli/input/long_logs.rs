//! A folder search skips a daemon's log, but not a configuration that was pasted into one.

use crate::input::encodings::gzip;
use crate::support::sample::healthy;
use crate::support::sandbox::{RunOutput, Sandbox};

const LINE: &str = "Jan 03 18:14:00.123 oak pacemaker-controld  [812] (crm_update_peer_proc) \tinfo: Node fir[2] is now online\n";
const COMMAND: &str = "[root@oak ~]# pcs property set stonith-enabled=false\n";
const LISTED: &str = "is a long log, which is not searched";
const SKIPPED: &str = "skipped as a log";

fn lint_folder(name: &str, log: &[u8]) -> RunOutput {
    Sandbox::new(&[("cib.xml", healthy().as_bytes()), (name, log)]).run(&["--debug", "."])
}

#[test]
fn skips_a_long_log() {
    let log = format!(
        "Set r/w permissions for uid=102, gid=107 on /var/log/pacemaker/pacemaker.log\n{}",
        LINE.repeat(1000)
    );
    for (name, bytes) in [
        ("pacemaker.log", log.as_bytes()),
        ("oak-journal.txt", log.as_bytes()),
        ("pacemaker.log.1.gz", &gzip(log.as_bytes())),
    ] {
        let result = lint_folder(name, bytes);
        result.assert_stderr_has(SKIPPED);
        result.assert_stderr_lacks(LISTED);
        assert_eq!(result.code, 0, "{result:?}");
    }
}

#[test]
fn checks_a_command_among_log_lines() {
    let (few, many) = (LINE.repeat(5), LINE.repeat(400));
    for (name, bytes) in [
        ("pacemaker.log", format!("{few}{COMMAND}{few}").into_bytes()),
        ("putty.log", format!("{many}{COMMAND}{many}").into_bytes()),
        (
            "pacemaker.log.gz",
            gzip(format!("{many}{COMMAND}").as_bytes()),
        ),
        ("ticket.txt", format!("{many}{COMMAND}{many}").into_bytes()),
    ] {
        let result = lint_folder(name, &bytes);
        result.assert_stderr_lacks(SKIPPED);
        result.assert_stdout_has("[fencing-disabled]");
    }
}

#[test]
fn lists_a_log_whose_middle_is_not_read() {
    let many = LINE.repeat(11_000);
    let result = lint_folder("pacemaker.log", format!("{many}{COMMAND}{many}").as_bytes());
    result.assert_stderr_has(LISTED);
    assert_eq!(result.code, 0, "{result:?}");
}

#[test]
#[ignore = "slow: large input"]
fn checks_a_command_at_the_end_of_a_long_log() {
    let result = lint_folder("pacemaker.log", (LINE.repeat(11_000) + COMMAND).as_bytes());
    result.assert_stdout_has("[fencing-disabled]");
}

#[test]
fn checks_a_named_log() {
    let many = LINE.repeat(400);
    let text = format!("{many}{COMMAND}{many}");
    let result = Sandbox::new(&[("pacemaker.log", text.as_bytes())]).run(&["pacemaker.log"]);
    result.assert_stdout_has("[fencing-disabled]");
}

//! Damages `corosync.conf`. The judges are `corosync -t`, and the start of corosync and of its quorum device.

use std::fs;

use cib_tests::run::{Invocation, RunOutput};
use cib_tests::sample_size::sweep;
use cib_tests::skip::{require, skip_unless_required};
use cib_tests::tools::Tool;

use super::values::{damaged, misspelt};
use super::{Judgement, Variant, assert_agreement, devices, lint};
use crate::parallel;
use crate::real_corosync::UNPRIVILEGED;

const WHAT: &str = "damaged copies of corosync.conf";

/// The judge runs on this node, and would not find itself with another name or address.
const FIRST_NODE: &str = "nodelist {\nnode {\nname: node1\nnodeid: 1\nring0_addr: 192.0.2.1\nring1_addr: 203.0.113.1\n}\n";

const SETTINGS: &str = "\
node {
name: node2
nodeid: 5
ring0_addr: 192.0.2.2
ring1_addr: 203.0.113.2
}
}
totem {
version: 2
cluster_name: lab
transport: knet
token: 5000
consensus: 6000
join: 60
max_messages: 20
ip_version: ipv4
link_mode: passive
crypto_cipher: aes256
crypto_hash: sha256
interface {
linknumber: 1
knet_link_priority: 5
knet_transport: udp
mcastport: 5407
}
}
logging {
to_logfile: no
syslog_facility: daemon
syslog_priority: info
logfile_priority: notice
timestamp: on
logger_subsys {
subsys: QUORUM
debug: off
}
}
";

const TWO_NODE: &str = "quorum {\nprovider: corosync_votequorum\ntwo_node: 1\nwait_for_all: 1\n}\n";

const DEVICE: &str = "\
quorum {
provider: corosync_votequorum
device {
model: net
votes: 1
timeout: 10000
net {
host: 192.0.2.200
port: 5403
algorithm: ffsplit
tie_breaker: lowest
tls: off
connect_timeout: 8000
}
heuristics {
mode: on
timeout: 5000
exec_check: /bin/true
}
}
}
";

/// Returns the undamaged file of a pair.
pub(super) fn healthy() -> String {
    format!("{FIRST_NODE}{SETTINGS}{TWO_NODE}")
}

/// A damaged file.
struct Case {
    program: &'static str,
    line: &'static str,
    replacement: String,
    text: String,
}

/// Damages each line of `part`, which follows `start`.
fn cases(program: &'static str, start: &str, part: &'static str) -> Vec<Case> {
    let mut cases = Vec::new();
    for (index, line) in part.lines().enumerate() {
        let mut replacements = vec![String::new(), format!("{line}\n{line}"), misspelt(line)];
        if let Some((key, value)) = line.split_once(": ") {
            replacements.push(format!("{key}={value}"));
            replacements.extend(damaged(value).iter().map(|form| format!("{key}: {form}")));
        } else {
            replacements.push(format!("{line}\nTODO"));
        }

        for replacement in replacements {
            let mut lines: Vec<_> = part.lines().collect();
            lines[index] = &replacement;
            let text = format!("{start}{}\n", lines.join("\n"));
            cases.push(Case {
                program,
                line,
                replacement,
                text,
            });
        }
    }
    cases
}

fn start(text: &str) -> RunOutput {
    let folder = tempfile::tempdir().unwrap();
    let conf = format!("{UNPRIVILEGED}{text}");
    fs::write(folder.path().join("corosync.conf"), conf).unwrap();
    Invocation::new("unshare")
        .args([
            "--mount",
            "--propagation=private",
            "--net",
            "--ipc",
            "--uts",
        ])
        .args(["--pid", "--fork", "--kill-child", "--mount-proc"])
        .args(["bash", "-c", include_str!("start.sh")])
        .current_dir(folder.path())
        .run()
        .unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn judge(case: &Case) -> Judgement {
    let ran = start(&case.text);
    // The quorum device starts with any host.
    let is_used_later = case.line.starts_with("host") && case.replacement.lines().count() == 1;
    match ran.code {
        0 if is_used_later => Judgement::Open,
        0 => Judgement::Accepted,
        // With TLS, it needs the certificates of a real node.
        _ if ran.stderr.contains("Can't init nss") => Judgement::Open,
        _ => Judgement::Refused,
    }
}

#[test]
#[ignore = "offline: needs corosync, its quorum device, and namespaces"]
fn what_corosync_refuses_does_not_pass() {
    if !require(
        WHAT,
        &[Tool::Corosync, Tool::Qdevice, Tool::Ip, Tool::Unshare],
    ) {
        return;
    }
    let cib = devices::healthy();
    let before_quorum = format!("{FIRST_NODE}{SETTINGS}");
    for text in [healthy(), format!("{before_quorum}{DEVICE}")] {
        let ran = start(&text);
        if ran.code == 77 || ran.stderr.starts_with("unshare: ") {
            return skip_unless_required(WHAT, "namespaces");
        }
        assert_eq!(ran.code, 0, "{ran:?}");
        let report = lint(&cib, &text);
        assert_eq!(report.code, 0, "{report:?}");
    }

    let mut all = cases("corosync", &format!("{TWO_NODE}{FIRST_NODE}"), SETTINGS);
    all.extend(cases("corosync", &before_quorum, TWO_NODE));
    all.extend(cases("corosync-qdevice", &before_quorum, DEVICE));
    let sample = sweep(all, |case| format!("{} {}", case.line, case.replacement));
    assert_agreement(&parallel::map(parallel::processors(), &sample, |case| {
        Variant {
            program: case.program,
            damage: format!("{:?} for {:?}", case.replacement, case.line),
            judgement: judge(case),
            checks: &["quorum", "fencing"],
            report: lint(&cib, &case.text),
        }
    }));
}

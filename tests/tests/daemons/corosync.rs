//! Compares the findings about `corosync.conf` with corosync's parser and its startup behavior.
//!
//! Tested with corosync 3.1.7 from Debian 12.

use std::fmt::Write as _;
use std::fs;
use std::time::Duration;

use cib_lint::{Config, Linter, Report, Severity};
use cib_model::SourceFile;
use cib_model::corosync::{CorosyncConf, Generation};
use cib_model::input::FileKind;
use cib_rules::{ALL, Rule, find};
use cib_tests::cases;
use cib_tests::lint::ReportOnly as _;
use cib_tests::run::Invocation;
use cib_tests::skip::{announce, require};
use cib_tests::tools::{self, Tool};
use tempfile::NamedTempFile;

/// The rules whose errors claim that corosync rejects the file while parsing it.
const REJECTION_RULES: [&str; 14] = [
    "corosync-address-families-mixed",
    "corosync-address-family-refused",
    "corosync-crypto-refused",
    "corosync-interface-refused",
    "corosync-links-uneven",
    "corosync-malformed",
    "corosync-node-id-repeated",
    "corosync-node-without-address",
    "corosync-node-without-id",
    "corosync-node-without-name",
    "corosync-nodelist-missing",
    "corosync-timeout-refused",
    "corosync-too-many-links",
    "corosync-value-refused",
];

/// Returns whether cib-lint predicts that corosync rejects the file.
fn predicts_rejection(text: &str) -> bool {
    let mut config = Config::default();
    config.rules = REJECTION_RULES.iter().map(|id| find(id).unwrap()).collect();
    let report = Linter::new(config).report_only(&[SourceFile::new("corosync.conf", text)]);
    let says_so = |message: &str| message.contains("corosync 3 refuses to start");
    let mut findings = report.findings();
    report.worst() == Some(Severity::Error) || findings.any(|finding| says_so(&finding.message))
}

fn unmarked(text: &str) -> String {
    text.replace(['«', '»'], "")
}

/// Adapts a file to this machine, with local addresses and a key file.
fn localize(text: &str, key: &str) -> String {
    let mut text = text
        .replace("10.0.", "127.0.")
        .replace("2001:db8::1", "::1")
        .replace("addr: node2\n", "addr: 127.0.0.2\n")
        .replace("/etc/corosync/authkey", key);
    // Without `ring0_addr`, corosync finds the local node only by its name.
    if !text.contains("ring0_addr") {
        text = text.replace("name: node2\n", "name: localhost\n");
    }
    format!("totem {{\n  version: 2\n  keyfile: {key}\n}}\n{text}")
}

const ONE_NODE_LIST: &str =
    "nodelist {\n  node {\n    name: node1\n    nodeid: 1\n    ring0_addr: 10.0.0.1\n  }\n}\n";

/// Completes a partial example with a node list, unless it has one or is about the missing list.
fn complete_example(rule: &Rule, text: &str) -> String {
    let has_list = text.contains("nodelist") || rule.id == "corosync-nodelist-missing";
    let list = if has_list { "" } else { ONE_NODE_LIST };
    format!("{list}{}", unmarked(text))
}

/// Compares `corosync -t` with cib-lint on one text, and appends any disagreement to `wrong`.
fn compare(name: &str, text: &str, wrong: &mut String) {
    let key = key_file();
    let text = localize(text, key.path().to_str().unwrap());
    let ran = tools::corosync_test(text.as_bytes()).unwrap();
    let (theirs, ours) = (ran.code != 0, predicts_rejection(&text));
    if theirs != ours {
        let _ = writeln!(
            wrong,
            "{name}: refused {theirs}, not {ours}\n{text}{}",
            ran.stderr + &ran.stdout
        );
    }
}

fn key_file() -> NamedTempFile {
    let file = NamedTempFile::new().unwrap();
    fs::write(file.path(), [b'k'; 256]).unwrap();
    file
}

/// Returns whether a file is written for corosync 3. The installed release cannot check files for older ones.
fn is_for_corosync_3(text: &str) -> bool {
    let source = SourceFile::new("corosync.conf", text);
    CorosyncConf::parse(&source).generation() != Generation::Older
}

#[test]
#[ignore = "offline: needs corosync"]
fn corosync_rejects_same_examples_as_cib_lint() {
    if !require(
        "corosync.conf in the examples with corosync -t",
        &[Tool::Corosync],
    ) {
        return;
    }
    let (mut wrong, mut count) = (String::new(), 0);
    for rule in ALL {
        for example in cases::all(rule) {
            for (file, marked) in example.files {
                let text = complete_example(rule, marked);
                let is_corosync = FileKind::of(&SourceFile::new(*file, text.as_str()))
                    == Some(FileKind::Corosync);
                if !is_corosync || !is_for_corosync_3(&text) {
                    continue;
                }
                count += 1;
                compare(
                    &format!("{}: {}", rule.id, example.title),
                    &text,
                    &mut wrong,
                );
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
    assert!(count > 150, "only {count}");
}

/// Lines to test inside `totem`. [`TRAILING_TEXTS`] are tested at the end of the file.
const TOTEM_LINES: &[&str] = &[
    "token: 1000",
    "token: abc",
    "token:",
    "token",
    "token: 0x10",
    "token: -1",
    "token: 1 # one",
    "token: 29",
    "token: 100",
    "token: 4294967296",
    "token:5000",
    "token :\t5000  ",
    "token:: 5000",
    "# token: abc",
    "#",
    "token_retransmits_before_loss_const: 200",
    "token_retransmit: 20",
    "hold: 5",
    "hold: 14",
    "join: 20",
    "consensus: 40\n  join: 50",
    "consensus: 20",
    "consensus: 0",
    "merge: 20",
    "downcheck: 20",
    "max_network_delay: 20",
    "token_warning: 101",
    "token_warning: 100",
    "version: 1",
    "version: 1\n  version: 2",
    "config_version: 18446744073709551615",
    "config_version: x",
    "transport: tcp",
    "transport: UDP",
    "transport: udpu",
    "transport: udp",
    "transport: udp\n  cluster_name: x",
    "link_mode: Passive",
    "link_mode: rr",
    "ip_version: 4",
    "ip_version: ipv4-6",
    "crypto_cipher: AES256",
    "crypto_cipher: aes256",
    "crypto_cipher: aes256\n  crypto_hash: sha1",
    "crypto_hash: md5",
    "crypto_hash: sha256\n  transport: udpu",
    "secauth: yes",
    "secauth: on",
    "secauth: on\n  crypto_hash: none",
    "crypto_model: gcrypt",
    "knet_compression_model: gzip",
    "knet_compression_model: none",
    "knet_compression_model: zlib",
    "knet_compression_level: -3",
    "block_unlisted_ips: perhaps",
    "unknown: 1",
    "a b: 1",
    "ä: 1",
    "interface {\n  }",
    "interface {\n    linknumber: 8\n  }",
    "interface {\n    linknumber: 8\n    mcastport: 1\n  }",
    "interface {\n    linknumber: 1\n    mcastport: 1\n  }",
    "interface {\n    mcastport: 70000\n  }",
    "interface {\n    ttl: 2\n  }",
    "interface {\n    ttl: 1\n  }",
    "interface {\n    knet_transport: tcp\n  }",
    "interface {\n    knet_transport: sctp\n  }",
    "interface {\n    broadcast: maybe\n  }",
    "interface {\n    member {\n      memberaddr: 127.0.0.1\n    }\n  }",
    "interface {\n    member {\n      address: 127.0.0.1\n    }\n  }",
    "interface { linknumber: 0 }",
    "interface {",
    "}",
    "} }",
];

const TRAILING_TEXTS: &[&str] = &[
    "",
    "foo {\n}\n",
    "foo{\n  bar:baz\n}\n",
    "{\n}\n",
    "foo {\n",
    "}\n",
    "} # end\n",
    "foo\n{\n}\n",
    "ab: 1\n",
    "abc: 1\n",
    "logging {\n  to_syslog: maybe\n}\n",
    "logging {\n  to_syslog: on\n}\n",
    "logging {\n  debug: on\n}\n",
    "logging {\n  timestamp: yes\n}\n",
    "logging {\n  logger_subsys {\n    debug: off\n  }\n}\n",
    "logging {\n  logger_subsys {\n    subsys: QUORUM\n    debug: of\n  }\n}\n",
    "logging {\n  logger_subsys {\n    subsys: QUORUM\n    debug: off\n  }\n}\n",
    "system {\n  sched_rr: maybe\n}\n",
    "system {\n  qb_ipc_type: native\n}\n",
    "uidgid {\n  user: root\n}\n",
    "quorum {\n  two_node: yes\n}\n",
    "quorum {\n  two_node: 256\n}\n",
    "quorum {\n  two_node: 7\n}\n",
    "quorum {\n  expected_votes: -1\n}\n",
    "quorum {\n  provider: nobody\n}\n",
    "quorum {\n  device {\n    votes: many\n  }\n}\n",
    "quorum {\n  device {\n    model: net\n    net {\n      port: many\n    }\n  }\n}\n",
    "nodelist {\n  node {\n    nodeid: x\n  }\n}\n",
    "totem {\n  token: 5000\n}\n",
];

/// Node lists to test.
const NODE_LISTS: &[&str] = &[
    "",
    "nodelist {\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nnodeid: 0\n}\n}\n",
    "nodelist {\nnode {\nring1_addr: 127.0.0.1\nnodeid: 1\nname: localhost\n}\n}\n",
    "nodelist {\nnode {\nring1_addr: 127.0.0.1\nnodeid: 1\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nnodeid: 1\n}\nnode {\nring0_addr: 127.0.0.2\nnodeid: 1\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nnodeid: 1\n}\nnode {\nring0_addr: 127.0.0.1\nnodeid: 2\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nnodeid: 1\nname: a\n}\nnode {\nring0_addr: 127.0.0.2\nnodeid: 2\nname: a\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nnodeid: 1\n}\nnode {\nring0_addr: ::2\nnodeid: 2\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nnodeid: 1\n}\nnode {\nnodeid: 2\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nring1_addr: 127.0.1.1\nnodeid: 1\nname: a\n}\nnode {\nring0_addr: 127.0.0.2\nring1_addr: 127.0.1.2\nnodeid: 2\nname: b\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nring1_addr: 127.0.1.1\nnodeid: 1\nname: a\n}\nnode {\nring0_addr: 127.0.0.2\nring1_addr: 127.0.1.2\nnodeid: 2\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nring1_addr: 127.0.1.1\nnodeid: 1\nname: a\n}\nnode {\nring0_addr: 127.0.0.2\nnodeid: 2\nname: b\n}\n}\n",
    "nodelist {\nnode {\nring0_addr: 127.0.0.1\nring8_addr: 127.0.1.1\nnodeid: 1\nname: a\n}\n}\n",
];

#[test]
#[ignore = "offline: needs corosync"]
fn corosync_rejects_same_lines_as_cib_lint() {
    if !require("lines of corosync.conf with corosync -t", &[Tool::Corosync]) {
        return;
    }
    let mut wrong = String::new();
    for line in TOTEM_LINES {
        compare(
            line,
            &format!("totem {{\n  {line}\n}}\n{ONE_NODE_LIST}"),
            &mut wrong,
        );
    }
    for text in TRAILING_TEXTS {
        compare(text, &format!("{ONE_NODE_LIST}{text}"), &mut wrong);
    }
    for list in NODE_LISTS {
        compare(list, list, &mut wrong);
    }
    let line = |length: usize| format!("#{}\n{ONE_NODE_LIST}", "x".repeat(length - 1));
    compare("a line of 510 bytes", &line(510), &mut wrong);
    compare("a line of 511 bytes", &line(511), &mut wrong);
    let name = |length: usize| format!("{ONE_NODE_LIST}{}: 1\n", "x".repeat(length));
    compare("a name of 253 bytes", &name(253), &mut wrong);
    compare("a name of 254 bytes", &name(254), &mut wrong);
    compare(
        "ends of lines from Windows",
        &ONE_NODE_LIST.replace('\n', "\r\n"),
        &mut wrong,
    );
    assert!(wrong.is_empty(), "{wrong}");
}

/// A script that starts corosync in isolation with each file in the working directory, and prints the result.
const START: &str = r#"
mount -t tmpfs none /run && mount -t tmpfs none /dev/shm && mount -t tmpfs none /var/lib/corosync && ip link set lo up || exit 77
for conf in *.conf; do
    corosync -f -c "$PWD/$conf" >"$conf.log" 2>&1 &
    tries=60
    while [ $tries -gt 0 ] && kill -0 $! 2>/dev/null; do
        quorate=$(corosync-quorumtool -s 2>/dev/null | sed -n 's/^Quorate: *//p')
        case $quorate in Yes) break ;; No) [ $tries -gt 20 ] && tries=20 ;; esac
        tries=$((tries - 1)); sleep 0.05
    done
    if kill -TERM $! 2>/dev/null; then wait $!; echo "$conf ${quorate:-none}"; else wait $!; echo "$conf ended $?"; fi
done
"#;

/// Starts a lone corosync for each `quorum` section and cluster size, and returns the results.
fn start_results(cases: &[(String, usize)]) -> Option<Vec<String>> {
    let folder = tempfile::tempdir().unwrap();
    for (at, (quorum, nodes)) in cases.iter().enumerate() {
        let mut text = "totem {\n  version: 2\n  cluster_name: web\n}\nnodelist {\n".to_owned();
        for node in 1..=*nodes {
            let _ = writeln!(
                text,
                "node {{\nname: n{node}\nnodeid: {node}\nring0_addr: 127.0.0.{node}\n}}"
            );
        }
        text += "}\nsystem {\n  move_to_root_cgroup: no\n  sched_rr: no\n}\nlogging {\n  to_stderr: yes\n  to_syslog: no\n}\n";
        text += quorum;
        fs::write(folder.path().join(format!("{at:02}.conf")), text).unwrap();
    }
    let namespaces = [
        "--mount",
        "--propagation=private",
        "--net",
        "--ipc",
        "--pid",
        "--fork",
        "--kill-child",
        "--mount-proc",
    ];
    let ran = Invocation::new("unshare")
        .args(namespaces)
        .args(["sh", "-c", START])
        .current_dir(folder.path())
        .limit(Duration::from_mins(40))
        .run();
    match ran {
        Ok(ran) if ran.code == 0 => {
            let lines = ran.stdout.lines().filter_map(|line| line.split_once(' '));
            Some(lines.map(|(_, end)| end.to_owned()).collect())
        }
        _ => {
            announce(
                "what corosync makes of its section quorum",
                "namespaces of its own",
            );
            None
        }
    }
}

fn quorum(lines: &str) -> String {
    format!("quorum {{\nprovider: corosync_votequorum\n{lines}\n}}\n")
}

/// The result if the quorum provider fails to initialize: exit code 20.
const FAILED: &str = "ended 20";

#[test]
#[ignore = "offline: needs corosync and ip"]
fn corosync_quorum_matches_quorum_rules() {
    if !require(
        "the quorum rules with a corosync that starts",
        &[Tool::Corosync, Tool::Ip],
    ) {
        return;
    }
    let device = "device {\nmodel: net\nnet {\nhost: q\n}\n}";
    let cases = [
        (quorum(""), 1, "Yes"),
        ("quorum {\nprovider: votequorum\n}\n".to_owned(), 1, FAILED),
        // Without a provider, corosync runs but reports no quorum state.
        (String::new(), 1, "none"),
        (quorum(""), 2, "No"),
        // `two-node-in-other-cluster`: one of three nodes has quorum.
        (quorum("two_node: 1\nwait_for_all: 0"), 3, "Yes"),
        (quorum("wait_for_all: 0"), 3, "No"),
        // `wait-for-all-off`
        (quorum("two_node: 1"), 2, "No"),
        (quorum("two_node: 1\nwait_for_all: 0"), 2, "Yes"),
        // `expected-votes-differ`
        (quorum("expected_votes: 1"), 4, "Yes"),
        // `quorum-settings-refused`
        (quorum(&format!("two_node: 1\n{device}")), 2, FAILED),
        (
            quorum(&format!("last_man_standing: 1\n{device}")),
            2,
            FAILED,
        ),
        (quorum(&format!("auto_tie_breaker: 1\n{device}")), 2, FAILED),
        (quorum(&format!("expected_votes: 3\n{device}")), 2, FAILED),
        (
            quorum("auto_tie_breaker: 1\nlast_man_standing: 1"),
            3,
            FAILED,
        ),
        // `quorum-setting-ignored`: corosync starts, but ignores one of the settings.
        (quorum("auto_tie_breaker: 1"), 3, "No"),
        (
            quorum("two_node: 1\nwait_for_all: 0\nauto_tie_breaker: 1"),
            2,
            "No",
        ),
        // `qdevice-without-model`: `two_node` is not refused.
        (
            quorum("two_node: 1\nwait_for_all: 0\ndevice {\nvotes: 1\n}"),
            2,
            "Yes",
        ),
    ];
    let asked: Vec<_> = cases
        .iter()
        .map(|(text, nodes, _)| (text.clone(), *nodes))
        .collect();
    let Some(found) = start_results(&asked) else {
        return;
    };
    let expected: Vec<_> = cases.iter().map(|(_, _, end)| *end).collect();
    assert_eq!(found, expected);
    for (text, nodes, end) in &cases {
        let finds_refusal = has_finding("quorum-settings-refused", text, *nodes)
            || (has_finding("quorum-provider-missing", text, *nodes) && !text.is_empty());
        assert_eq!(finds_refusal, *end == FAILED, "{text}");
    }
}

fn has_finding(rule: &str, quorum: &str, nodes: usize) -> bool {
    let mut text = "totem {\n  version: 2\n  cluster_name: web\n}\nnodelist {\n".to_owned();
    text += &"node {\nring0_addr: x\n}\n".repeat(nodes);
    let _ = write!(text, "}}\n{quorum}");
    let mut config = Config::default();
    config.rules = vec![find(rule).unwrap()];
    let report: Report = Linter::new(config).report_only(&[SourceFile::new("corosync.conf", text)]);
    report.findings().next().is_some()
}

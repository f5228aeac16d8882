//! A report ends with one short fact for each check, and says everything once.

use cib_tests::ending::check_line;
use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};
use crate::support::small_cluster::{files, with_bmcs};

const TYPO: &str = include_str!("../../../../docs/examples/typo.xml");
const TYPO_HELP: &str = "replace `shh` with `ssh` in `hypervisor_uri`";
const TYPO_CHECKS: &str = "\
fencing       FAILED          `node2` cannot be fenced (line 26)
self-fencing  passed          each device is banned from its target
connections   FAILED          `fence-node2` cannot connect (line 26)
quorum        partly checked  safe with `two_node` or a quorum device; add corosync.conf to check
";

fn lint(cib: &str, flags: &[&str]) -> RunOutput {
    Sandbox::new(&[("cib.xml", cib.as_bytes())]).run(&[flags, &["cib.xml"]].concat())
}

/// Returns the result and the text of a check in a log.
fn row<'a>(log: &'a RunOutput, check: &str) -> (&'a str, &'a str) {
    let mut lines = log.stderr.lines().filter_map(check_line);
    let (_, result, text) = lines.find(|(name, ..)| *name == check).unwrap();
    (result, text)
}

#[test]
fn terminal_has_the_remedy_only_in_the_finding() {
    let ran = lint(TYPO, &["--format=text"]);
    let ending = format!(
        "\n\n{TYPO_CHECKS}
Failed: 1 error (and 1 that follows from it) in cib.xml
1 finding has a fix [*]. Preview with `--diff --unsafe-fixes`, which changes nothing.\n"
    );
    assert!(ran.stdout.ends_with(&ending), "{ran:?}");
    assert_eq!(ran.stdout.matches(TYPO_HELP).count(), 1, "{ran:?}");
    assert_eq!(ran.stdout.matches("ssh").count(), 1, "{ran:?}");
    assert_eq!((ran.code, &*ran.stderr), (1, ""));
}

#[test]
fn pair_with_sbd_disk_states_its_assumption_on_one_line() {
    let cib = include_str!("../../../../tests/fixtures/healthy/hana-suse-sbd.xml");
    let text = lint(cib, &["--format=text"]).stdout;
    let line = text.lines().find(|line| line.starts_with("fencing  "));
    assert!(
        line.unwrap()
            .ends_with("assumes an SBD disk slot for each node"),
        "{text}"
    );
}

#[test]
fn log_has_the_remedy_only_above_the_checks() {
    let ran = lint(TYPO, &[]);
    let result = "Failed: 1 error (and 1 that follows from it) in cib.xml";
    assert_eq!(
        ran.stderr,
        format!("cib.xml:26: help: {TYPO_HELP}\n{TYPO_CHECKS}{result}\n")
    );
    assert!(ran.code == 1 && !ran.stdout.contains("ssh"), "{ran:?}");
}

#[test]
fn place_names_its_file_if_there_are_several() {
    let sandbox = files(&with_bmcs(3, "startup-fencing=false"), 3, "two_node: 1");
    let ran = sandbox.run(&["cib.crm", "corosync.conf"]);
    for (check, place) in [("fencing", "(cib.crm:1)"), ("quorum", "(corosync.conf:24)")] {
        assert!(row(&ran, check).1.ends_with(place), "{ran:?}");
    }
}

#[test]
fn shared_hypervisor_is_a_risk_that_the_advised_allow_accepts() {
    // With a single hypervisor, no node would survive, and the finding is only an info.
    let cib = TYPO.replace("shh://root@192.168.122.1", "ssh://root@192.168.122.2");
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
    let ran = sandbox.run(&["cib.xml"]);
    assert_eq!((ran.code, row(&ran, "fencing").0), (1, "passed, at risk"));

    let help = ran.stderr.lines().find(|line| line.contains("`[[allow]]`"));
    let quoted = help.unwrap().split('`').skip(1).step_by(2);
    let keys: Vec<_> = quoted.filter(|text| text.contains(" = ")).collect();
    sandbox.write(
        "cib-lint.toml",
        format!("[[allow]]\n{}\nreason = \"lab\"\n", keys.join("\n")),
    );
    let ran = sandbox.run(&["cib.xml"]);
    assert_eq!((ran.code, &*ran.stdout), (0, ""), "{ran:?}");
}

#[test]
fn warning_that_fails_a_check_precedes_a_risk() {
    let cib = TYPO
        .replace("shh://root@192.168.122.1", "ssh://root@192.168.122.2")
        .replace(r#"node2" score="-INFINITY"#, r#"node2" score="INFINITY"#);
    let text = lint(&cib, &["--format=text"]).stdout;
    let rules = text.lines().filter_map(|line| {
        let (rule, _) = line.strip_prefix("warning[")?.split_once(']')?;
        Some(rule)
    });
    assert_eq!(
        rules.collect::<Vec<_>>(),
        ["fence-device-prefers-target", "fence-shared-hypervisor"]
    );
}

#[test]
fn last_line_counts_the_fix_marks() {
    let services = ["a", "b", "c", "d", "e"]
        .map(|id| format!(r#"<primitive id="{id}" class="systemd" type="{id}"/>"#));
    let cib = TYPO.replace("</resources>", &(services.join("\n") + "</resources>"));
    for flags in [&["--format=text"][..], &["--format=text", "--verbose"]] {
        let text = lint(&cib, flags).stdout;
        let (findings, last) = text.trim_end().rsplit_once('\n').unwrap();
        let marks = findings.matches("[*]").count();
        assert!(
            last.starts_with(&format!("{marks} findings have a fix [*]")),
            "{text}"
        );
    }
}

#[test]
fn read_error_is_printed_once() {
    for format in ["--format=text", "--format=concise"] {
        let ran = lint(TYPO, &[format, "none.xml"]);
        let counts =
            [&ran.stdout, &ran.stderr].map(|text| text.matches("cannot read none.xml").count());
        assert_eq!((ran.code, counts), (2, [0, 1]), "{ran:?}");
    }
}

#[test]
fn playbook_and_its_corosync_template_are_one_cluster() {
    let tasks = "\
- template: {src: corosync.conf.j2, dest: /etc/corosync/corosync.conf}
- command: crm configure primitive st stonith:fence_xvm params pcmk_host_map='db1:a;db2:b;db3:c' op monitor interval=60s
  run_once: true
";
    let template = "totem {\nversion: 2\ncluster_name: db\n}\nnodelist {
{% for host in groups['db'] %}
node {\nname: {{ host }}\nnodeid: {{ loop.index }}\nring0_addr: {{ host }}\n}
{% endfor %}
}\nquorum {\nprovider: corosync_votequorum\n}\n";
    let sandbox = Sandbox::new(&[
        ("site.yml", b"- hosts: db\n  roles: [ha]\n"),
        ("hosts", b"[db]\ndb1\ndb2\ndb3\n"),
        ("roles/ha/tasks/main.yml", tasks.as_bytes()),
        ("roles/ha/templates/corosync.conf.j2", template.as_bytes()),
    ]);
    let ran = sandbox.run(&["."]);
    assert_eq!(
        row(&ran, "fencing"),
        ("passed", "all 3 nodes can be fenced")
    );
    assert!(ran.code == 0 && !ran.stderr.contains("clusters"), "{ran:?}");
}

#[test]
fn lone_corosync_conf_is_no_cluster_but_still_counts() {
    let (cluster, sandbox) = (files(&with_bmcs(3, ""), 3, ""), Sandbox::new(&[]));
    for name in cluster.names() {
        sandbox.write(&format!("whole/{name}"), cluster.read(&name));
    }
    sandbox.run(&["whole"]).assert_stderr_has("\nPassed: ");
    let with_lone = |quorum| {
        let conf = files("", 3, quorum).read("corosync.conf");
        sandbox.write(
            "lone/corosync.conf",
            conf.replace("lab", "other").replace("name: n", "name: m"),
        );
        sandbox.run(&["."])
    };

    let ran = with_lone("");
    assert_eq!((ran.code, row(&ran, "fencing").0), (0, "passed"));
    let last = ran.stderr.lines().last().unwrap();
    last.assert_starts("No errors ");
    last.assert_has("without its cluster");

    let ran = with_lone("two_node: 1");
    let (result, text) = row(&ran, "quorum");
    assert_eq!((ran.code, result), (1, "FAILED"));
    text.assert_ends("lone/corosync.conf:24)");
}

#[test]
fn hide_infos_keeps_the_exit_status() {
    let repaired = TYPO.replace("+shh", "+ssh");
    for (cib, gate, code) in [
        (TYPO, "warning", 1),
        (&repaired, "warning", 0),
        (&repaired, "info", 1),
    ] {
        let all = lint(cib, &["--fail-on", gate]);
        let fewer = lint(cib, &["--fail-on", gate, "--hide-infos"]);
        assert_eq!((all.code, fewer.code), (code, code), "{fewer:?}");
        all.assert_stdout_has(" info[");
        // An info that fails the run stays.
        let lines = all.stdout.split_inclusive('\n');
        let kept = lines.filter(|line| gate == "info" || !line.contains(" info["));
        assert_eq!(fewer.stdout, kept.collect::<String>());
    }
}

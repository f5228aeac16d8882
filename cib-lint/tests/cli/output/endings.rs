//! The last line of a report begins with the outcome, and agrees with the exit status and the library.

use cib_lint::fencing::FencingCheck;
use cib_lint::{Config, Gate, Linter, Outcome, Severity, SourceFile};
use cib_tests::cases::{self, completed};
use cib_tests::ending::{agrees, check_line, fault};
use cib_tests::text::Assertions as _;
use cib_tests::xml::{CibXml, ONLINE, PrimitiveXml, node_state};
use serde_json::Value;

use crate::support::sandbox::{RunOutput, Sandbox};
use crate::support::small_cluster::{files, nodes, with_bmcs};

const VIP: &str = "primitive vip IPaddr2 params ip=192.0.2.100 op monitor interval=10s\nlocation home vip 100: n1\n";

fn run(sandbox: &Sandbox, flags: &[&str]) -> RunOutput {
    sandbox.run(&[flags, &["cib.crm", "corosync.conf"]].concat())
}

fn last_line(text: &str) -> &str {
    text.lines().last().unwrap_or_default()
}

#[test]
#[ignore = "slow: many combinations"]
fn last_line_agrees_with_exit_status_in_all_examples() {
    let mut wrong = Vec::new();
    for (_, example) in cases::small_sample(1) {
        let sandbox = Sandbox::new(&[]);
        let sources = completed(example);
        for source in &sources {
            sandbox.write(source.name(), source.text());
        }
        for severity in [Severity::Error, Severity::Warning, Severity::Info] {
            let mut args = vec!["--output=json:report", "--fail-on", severity.name()];
            args.extend(sources.iter().map(SourceFile::name));
            let ran = sandbox.run(&args);
            let report: Value = serde_json::from_str(&sandbox.read("report")).unwrap();
            let outcome = report["outcome"].as_str().unwrap();
            let differs = !agrees(outcome, ran.code, ran.stderr.lines().last());
            let problem = fault(ran.code, &ran.stdout, &ran.stderr).or(differs.then_some(outcome));
            wrong.extend(problem.map(|problem| format!("{}: {problem}: {ran:?}", example.title)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_outcome_has_its_line() {
    let both = "cib.crm and corosync.conf";
    for (options, flag, status, expected) in [
        ("", "--strict", 0, format!("Passed: {both} (")),
        ("", "--fail-on=info", 1, "Failed: ".to_owned()),
        (
            "",
            "missing.xml",
            2,
            "Incomplete: missing.xml could not be read".to_owned(),
        ),
        (
            "maintenance-mode=true",
            "--strict",
            2,
            "Incomplete: fencing was not checked".to_owned(),
        ),
        (
            "no-quorum-policy=stpo",
            "--strict",
            1,
            format!("Failed: 1 warning in {both}"),
        ),
        (
            "no-quorum-policy=stpo",
            "--fail-on=error",
            0,
            format!("No errors in {both} (1 warning), but the quorum check failed."),
        ),
        (
            "no-quorum-policy=stpo",
            "--exit-zero",
            0,
            format!("Not enforced (`--exit-zero`): 1 warning in {both}; the quorum check"),
        ),
        (
            "stonith-enabled=false",
            "--exit-zero",
            0,
            format!("Not enforced (`--exit-zero`): 1 error in {both}; the fencing check"),
        ),
    ] {
        let sandbox = files(&with_bmcs(3, options), 3, "");
        let log = run(&sandbox, &[flag]);
        assert!(
            log.code == status && last_line(&log.stderr).starts_with(&expected),
            "{log:?}"
        );
        let text = run(&sandbox, &[flag, "--format=text"]).stdout;
        text.assert_has(&format!("\n\n{expected}"));
    }
}

#[test]
fn finding_that_breaks_a_node_is_an_error() {
    let shared = |map| {
        nodes(2, "")
            + &format!(
                "primitive st stonith:fence_xvm params pcmk_host_map=\"{map}\" pcmk_delay_max=15s op monitor interval=60s\n"
            )
    };
    for (cib, quorum, rule) in [
        (with_bmcs(2, ""), "", "two-node-missing"),
        (
            shared("n1:vm1;vm2:n2"),
            "two_node: 1",
            "fence-target-unknown",
        ),
        (
            nodes(2, "have-watchdog=true stonith-watchdog-timeout=10"),
            "two_node: 1",
            "watchdog-fencing-without-tie-breaker",
        ),
    ] {
        let sandbox = files(&cib, 2, quorum);
        let ran = run(&sandbox, &["--fail-on=error"]);
        assert_eq!(ran.code, 1, "{ran:?}");
        ran.assert_stdout_has(&format!("error[{rule}]"));

        let mut gate = Gate::default();
        gate.fail_on = Some(Severity::Error);
        let sources =
            ["cib.crm", "corosync.conf"].map(|name| SourceFile::new(name, sandbox.read(name)));
        assert_eq!(
            Linter::new(Config::standard())
                .review(&sources)
                .outcome(gate),
            Outcome::Failed
        );

        let own = run(
            &sandbox,
            &["--fail-on=error", &format!("--severity={rule}=warning")],
        );
        assert!(
            own.code == 0 && last_line(&own.stderr).contains("but the fencing "),
            "{own:?}"
        );
    }
}

#[test]
fn same_mistake_with_a_fallback_stays_a_warning() {
    let cib = with_bmcs(3, "") + "fencing_topology n1: st2 n2: st3 st2\n";
    let stdout = run(&files(&cib, 3, ""), &[]).stdout;
    let lines = stdout
        .lines()
        .filter(|line| line.contains("[fencing-level-wrong-device]"));
    let are_errors: Vec<_> = lines.map(|line| line.contains("error[")).collect();
    assert_eq!(are_errors, [true, false], "{stdout}");
}

#[test]
fn only_logs_get_the_closing_lines_on_stderr() {
    let sandbox = files(&with_bmcs(3, "stonith-enabled=false"), 3, "");
    for (flag, rows) in [
        ("--no-config", 4),
        ("--format=github", 4),
        ("--format=concise", 0),
        ("--format=json", 0),
        ("--quiet", 0),
    ] {
        let ran = run(&sandbox, &[flag]);
        assert_eq!(
            ran.stderr.lines().filter_map(check_line).count(),
            rows,
            "{flag}: {ran:?}"
        );
    }
    assert_eq!(
        run(&sandbox, &[]).stdout,
        run(&sandbox, &["--format=concise"]).stdout
    );

    sandbox.write("old.json", run(&sandbox, &["--format=json"]).stdout);
    let known = run(&sandbox, &["--baseline=old.json"]);
    assert_eq!((&*known.stdout, &*known.stderr), ("", ""));
}

#[test]
fn fixing_stdin_lists_the_fixes() {
    let cib = with_bmcs(3, "") + &VIP.replace(" op ", " cidr_netmsk=24 op ");
    let ran = Sandbox::new(&[]).feed(&["--fix", "--unsafe-fixes", "-"], cib.as_bytes());
    for part in ["fixed <stdin>:", "restarts `vip`", "<stdin>: fixed "] {
        assert!(ran.stderr.contains(part), "{part}: {ran:?}");
    }
}

/// Returns the CIB of three nodes, the last of which has left. The cluster `expected` it to be `down` or a `member`.
fn with_absent_node(expected: &str) -> String {
    let device = PrimitiveXml::new("st", "stonith:fence_xvm")
        .parameters(&[("pcmk_host_list", "n1 n2 n3")])
        .monitor(r#"interval="60s""#);
    let absent = format!(r#"in_ccm="false" crmd="offline" join="down" expected="{expected}""#);
    CibXml::with_nodes(&["n1", "n2", "n3"])
        .attribute("have-quorum", 1)
        .attribute("dc-uuid", 1)
        .resources(device)
        .status(node_state(1, "n1", ONLINE, "") + &node_state(2, "n2", ONLINE, ""))
        .status(node_state(3, "n3", &absent, ""))
        .to_string()
}

#[test]
fn result_mentions_the_status_section() {
    for (expected, outcome, live, clause) in [
        (
            "down",
            Outcome::Passed,
            Outcome::Passed,
            "but `n3` is offline",
        ),
        (
            "member",
            Outcome::Unknown,
            Outcome::Failed,
            "but the status section has failures",
        ),
    ] {
        let sandbox = files("", 3, "");
        sandbox.write("cib.xml", with_absent_node(expected));
        let ran = sandbox.run(&["--strict", "cib.xml", "corosync.conf"]);
        let line = last_line(&ran.stderr);
        assert!(ran.code == 0 && line.contains(clause), "{ran:?}");
        assert_eq!(line.starts_with("Passed"), outcome == Outcome::Passed);
        sandbox
            .run(&["fencing", "cib.xml"])
            .assert_stdout_has(clause);

        let sources =
            ["cib.xml", "corosync.conf"].map(|name| SourceFile::new(name, sandbox.read(name)));
        let outcome_with = |config| {
            Linter::new(config)
                .review(&sources)
                .outcome(Gate::default())
        };
        assert_eq!(
            (
                outcome_with(Config::standard()),
                outcome_with(Config::live())
            ),
            (outcome, live)
        );
        assert_eq!(
            FencingCheck::new(&sources, &Config::standard())
                .unwrap()
                .outcome,
            outcome
        );
    }
}

#[test]
fn fencing_ends_with_its_outcome() {
    for (options, status, start) in [
        ("", 0, "\nPassed: 3 of 3 nodes can be fenced\n"),
        (
            "maintenance-mode=true",
            0,
            "\nNot fully checked: 3 of 3 nodes can be fenced, but no node is",
        ),
        (
            "startup-fencing=false",
            1,
            "\nFailed: 3 of 3 nodes can be fenced, but `startup-fencing`",
        ),
    ] {
        let ran = run(&files(&with_bmcs(3, options), 3, ""), &["fencing"]);
        assert!(ran.code == status && ran.stdout.contains(start), "{ran:?}");
    }
}

#[test]
fn event_ends_with_its_outcome() {
    let pair = with_bmcs(2, "") + VIP;
    let unfenceable = pair.replace("pcmk_host_list=n1", "pcmk_host_list=n1.example.com");
    let idle = unfenceable.replace("100: n1", "100: n2");
    let unknown = pair.replace("fence_ipmilan", "fence_ours");
    for (cib, quorum, status, line) in [
        (&pair, "two_node: 1", 0, "Passed: no outage"),
        (
            &(with_bmcs(2, "stonith-enabled=false") + VIP),
            "two_node: 1",
            1,
            "Failed: fencing is disabled, so a service can run twice",
        ),
        (&pair, "", 1, "Failed: an outage of vip"),
        (
            &idle,
            "two_node: 1",
            1,
            "Failed: a node cannot be fenced, although it runs no service that must move",
        ),
        (
            &unknown,
            "two_node: 1",
            0,
            "Not fully checked: no outage; the files do not show that n1 can be fenced",
        ),
        (
            &unfenceable,
            "two_node: 1",
            1,
            "Failed: an outage, because a node cannot be fenced",
        ),
    ] {
        let ran = run(
            &files(cib, 2, quorum),
            &["drill", "--event=n1 fails", "--why=vip"],
        );
        assert_eq!(
            (ran.code, last_line(&ran.stdout)),
            (status, line),
            "{ran:?}"
        );
        ran.assert_stdout_lacks("runs on n1");
    }
}

#[test]
fn event_of_the_only_hypervisor_is_explained() {
    let device = "primitive st stonith:external/libvirt params hostlist=n1,n2 hypervisor_uri=qemu+ssh://kvm/system\n";
    let ran = run(
        &files(&(nodes(2, "") + device), 2, "two_node: 1"),
        &["drill", "--event=hypervisor kvm fails"],
    );
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("`kvm` runs all nodes");
}

#[test]
fn offline_node_cannot_fail() {
    let sandbox = Sandbox::new(&[("cib.xml", with_absent_node("down").as_bytes())]);
    let ran = sandbox.run(&["drill", "--event=n3 fails", "cib.xml"]);
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("already offline");
}

#[test]
fn fencing_names_a_risk_or_a_tolerated_failure() {
    for (quorum, start) in [
        ("two_node: 1", "\nPassed, at risk: "),
        ("", "\nNot enforced "),
    ] {
        let ran = run(
            &files(&with_bmcs(2, ""), 2, quorum),
            &["fencing", "--exit-zero"],
        );
        assert!(ran.code == 0 && ran.stdout.contains(start), "{ran:?}");
    }
}

#[test]
fn ignored_level_after_kdump_fails_the_run() {
    let examples = cases::good(cib_rules::find("fencing-level-heuristic-late").unwrap());
    let example = examples
        .iter()
        .find(|example| example.title == "Another level that the fencer does not take");
    let cib = completed(example.unwrap()).remove(0);
    let ran = Sandbox::new(&[]).feed(&["--fail-on=error", "-"], cib.text().as_bytes());
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stderr_has("give fencing level `l2` its own index");
}

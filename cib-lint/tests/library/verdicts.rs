//! The verdicts and core checks include the votes and the time. `tests/survival/` compares them with the real tools.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::fmt::Write as _;

use cib_lint::fencing::{FencingCheck, Outcome as SplitOutcome};
use cib_lint::{Config, CoreStatus, Fenceability, Linter, Outcome, Review, SourceFile};
use cib_model::value::DateTime;
use cib_tests::text::Assertions as _;

use CoreStatus::{Failed, NotChecked, Passed};
use Fenceability::{Broken, Disputed, Fenceable};

/// Returns nodes `n1`, `n2`, ... with a BMC each, of which the first has a delay.
fn cluster(nodes: usize, extra: &str) -> SourceFile {
    let mut text = String::new();
    for n in 1..=nodes {
        let delay = if n == 1 { "pcmk_delay_base=5s" } else { "" };
        let _ = writeln!(
            text,
            "node {n}: n{n}\n\
             primitive f{n} stonith:fence_ipmilan params ip=192.0.2.{n} username=fence \
             password_script=/usr/local/bin/bmc pcmk_host_list=n{n} {delay} op monitor interval=60s\n\
             location ban{n} f{n} -inf: n{n}"
        );
    }
    text += "property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n";
    SourceFile::new("cib.crm", text + extra + "\n")
}

fn corosync(votes: &[u32], quorum: &str) -> SourceFile {
    let mut text = "totem {\n version: 2\n cluster_name: lab\n}\nnodelist {\n".to_owned();
    for (n, votes) in (1..).zip(votes) {
        let _ = writeln!(
            text,
            " node {{\n  name: n{n}\n  nodeid: {n}\n  ring0_addr: 10.0.0.{n}\n  quorum_votes: {votes}\n }}"
        );
    }
    let _ = writeln!(
        text,
        "}}\nquorum {{\n provider: corosync_votequorum\n {quorum}\n}}"
    );
    SourceFile::new("corosync.conf", text)
}

/// The time is a Friday.
fn config() -> Config {
    let mut config = Config::default();
    config.now = Some(DateTime::utc(2027, 1, 1));
    config
}

fn review(files: &[SourceFile]) -> Review {
    Linter::new(config()).review(files)
}

/// Returns the verdicts and the four checks, after comparing the check of fencing with `cib-lint fencing`.
fn answers(files: &[SourceFile]) -> (Vec<Fenceability>, Vec<CoreStatus>) {
    let fencing = FencingCheck::new(files, &config()).unwrap();
    let results = review(files).core_checks();
    let checks: Vec<_> = results.iter().map(|result| result.outcome.status).collect();
    assert_eq!(checks[0] == Failed, fencing.outcome == Outcome::Failed);
    for result in &results {
        let outcome = &result.outcome;
        assert_eq!(outcome.status == Passed, outcome.evidence.is_some());
    }
    let verdicts = fencing.nodes.iter().map(|node| node.verdict);
    (verdicts.collect(), checks)
}

fn message(files: &[SourceFile], rule: &str) -> Option<String> {
    let review = review(files);
    let mut findings = review.report.findings();
    let finding = findings.find(|finding| finding.rule.id == rule)?;
    Some(finding.message.clone())
}

#[test]
fn verdict_includes_quorum() {
    let device =
        |host| format!("device {{\n model: net\n votes: 1\n net {{\n host: {host}\n }}\n }}");
    let (outside, on_node) = (device("10.0.0.9"), device("10.0.0.2"));
    let cases: [(&[u32], &str, &[Fenceability]); 8] = [
        (&[1, 1], "two_node: 1", &[Fenceable, Fenceable]),
        (&[2, 1], "two_node: 1", &[Fenceable, Fenceable]),
        (&[1, 1], "", &[Broken, Broken]),
        (&[1, 1], "auto_tie_breaker: 1", &[Broken, Fenceable]),
        (&[1, 1], &outside, &[Fenceable, Fenceable]),
        (&[1, 1], &on_node, &[Fenceable, Broken]),
        (&[1, 1, 1], "", &[Fenceable; 3]),
        (&[1, 2, 1], "", &[Fenceable, Broken, Fenceable]),
    ];
    for (votes, quorum, expected) in cases {
        let (verdicts, checks) = answers(&[cluster(votes.len(), ""), corosync(votes, quorum)]);
        assert_eq!(verdicts, expected, "{votes:?} {quorum}");
        let status = if expected.contains(&Broken) {
            Failed
        } else {
            Passed
        };
        assert_eq!(
            checks,
            [status, Passed, Passed, status],
            "{votes:?} {quorum}"
        );
    }
}

#[test]
fn survivor_that_ignores_quorum_can_fence() {
    let cib = cluster(2, "property other: no-quorum-policy=ignore");
    assert_eq!(answers(&[cib, corosync(&[1, 1], "")]).0, [Fenceable; 2]);
}

#[test]
fn vote_that_the_cib_lacks_leaves_quorum_open() {
    for (nodes, voters, quorum) in [(1, 3, ""), (2, 3, ""), (4, 5, "wait_for_all: 1")] {
        let text = cluster(nodes, "").text().replace("-inf: n1", "0: n1");
        let files = [
            SourceFile::new("cib.crm", text),
            corosync(&vec![1; voters], quorum),
        ];
        let (verdicts, checks) = answers(&files);
        assert_eq!([checks[0], checks[3]], [NotChecked; 2], "{nodes}");
        assert_eq!(verdicts, vec![Disputed; nodes]);
    }
}

#[test]
fn pair_without_corosync_states_its_assumption() {
    for (nodes, is_assumed) in [(2, true), (3, false)] {
        let files = [cluster(nodes, "")];
        let lint = review(&files).core_checks().remove(0).outcome;
        assert_eq!(lint.status, Passed);
        assert_eq!(
            format!("{:?}", lint.reason).contains("two_node"),
            is_assumed
        );

        let fencing = FencingCheck::new(&files, &config()).unwrap();
        let mut notes = fencing.not_checked.iter();
        assert_eq!(
            notes.any(|note| note.message.contains("two_node")),
            is_assumed
        );
    }
}

#[test]
fn danger_to_data_fails_and_risk_does_not() {
    let danger = [cluster(3, "property other: startup-fencing=false")];
    assert_eq!(
        answers(&danger),
        (vec![Fenceable; 3], vec![Failed, Passed, Passed, NotChecked])
    );
    let check = FencingCheck::new(&danger, &config()).unwrap();
    assert_eq!(check.failures, ["startup-fencing-disabled"]);
    let mut text = Vec::new();
    check.write_text(false, 200, &mut text).unwrap();
    assert!(text.ends_with(b"(startup-fencing-disabled)\n"));

    let text = cluster(3, "")
        .text()
        .replace("username=", "method=cycle username=");
    let risk = [SourceFile::new("cib.crm", text)];
    assert!(message(&risk, "fence-method-cycle").is_some());
    assert_eq!(answers(&risk).1[0], Passed);
}

#[test]
fn later_level_on_wrong_outlet_breaks_the_node() {
    for (outlet, verdict) in [(2, Fenceable), (1, Broken)] {
        let levels = format!(
            "primitive pdu stonith:fence_apc params ip=192.0.2.9 username=apc password_script=/usr/local/bin/pdu \
             pcmk_host_map=\"n1:1;n2:{outlet}\" op monitor interval=60s\n\
             fencing_topology n1: f1 pdu n2: f2 pdu"
        );
        assert_eq!(answers(&[cluster(2, &levels)]).0, [verdict; 2]);
    }
}

#[test]
fn disk_reservations_make_no_fence_race() {
    for (device, is_race) in [
        ("external/sbd", true),
        (
            "fence_scsi params devices=/dev/mapper/a meta provides=unfencing",
            false,
        ),
    ] {
        let text = format!(
            "node 1: a\nnode 2: b\nprimitive disk stonith:{device}\nproperty dc-version=2.1.5 stonith-enabled=true\n"
        );
        let files = [SourceFile::new("cib.crm", text)];
        let split = FencingCheck::new(&files, &config()).unwrap().report.split;
        assert_eq!(split.unwrap().outcome == SplitOutcome::Either, is_race);
        assert_eq!(message(&files, "fence-race").is_some(), is_race);
        assert_eq!(answers(&files).1[0], Passed);
    }
}

#[test]
fn timed_ban_counts_only_in_its_period() {
    for (date, verdict, period) in [
        ("lt 2020-01-01", Fenceable, None),
        ("lt 2027-02-01", Broken, Some("until 2027-02-01T00:00:00Z")),
        (
            "gt 2027-02-01",
            Fenceable,
            Some("from 2027-02-01T00:00:01Z"),
        ),
        (
            "spec weekdays=7",
            Fenceable,
            Some(
                "from 2027-01-03T00:00:00Z until 2027-01-04T00:00:00Z, and again from 2027-01-10T00:00:00Z",
            ),
        ),
    ] {
        let ban = format!("location timed f1 rule -inf: #uname eq n2 and date {date}");
        let files = [cluster(2, &ban)];
        let (verdicts, checks) = answers(&files);
        assert_eq!(verdicts, [verdict, Fenceable], "{date}");
        assert_eq!(checks[0] == Passed, verdict == Fenceable, "{date}");

        let message = message(&files, "fence-device-unusable");
        let named = message
            .as_ref()
            .and_then(|text| text.strip_suffix(')')?.rsplit_once('('));
        assert_eq!(named.map(|(_, period)| period), period);
    }
}

#[test]
fn timed_option_counts_only_in_its_period() {
    for (date, status, is_reported) in [
        ("lt 2020-01-01", Passed, false),
        ("spec weekdays=5", Failed, true),
        ("spec weekdays=6", Passed, true),
    ] {
        let files = [cluster(
            3,
            &format!("property timed: rule date {date} stonith-enabled=false"),
        )];
        assert_eq!(answers(&files).1[0], status, "{date}");
        assert_eq!(
            message(&files, "fencing-disabled").is_some(),
            is_reported,
            "{date}"
        );
    }
}

#[test]
fn address_under_a_rule_needs_a_fallback() {
    for (fallback, verdict, status) in [
        ("", Disputed, NotChecked),
        ("ip=192.0.2.7", Fenceable, Passed),
    ] {
        let sets = format!("params 2: rule #uname eq n1 ip=192.0.2.1 params 1: {fallback}");
        let text = cluster(2, "").text().replace("params ip=192.0.2.1", &sets);
        let (verdicts, checks) = answers(&[SourceFile::new("cib.crm", text)]);
        assert_eq!(verdicts, [verdict, Fenceable]);
        assert_eq!([checks[0], checks[2]], [status; 2]);
    }
}

#[test]
fn bmc_without_target_leaves_self_fencing_open() {
    let text = cluster(2, "").text().replace("pcmk_host_list=n1", "");
    assert_eq!(
        answers(&[SourceFile::new("cib.crm", text)]).1[1],
        NotChecked
    );
}

#[test]
fn maintenance_mode_prevents_a_pass() {
    for (date, status, period) in [
        ("lt 2027-01-05", NotChecked, Some(true)),
        ("gt 2027-01-05", Passed, None),
    ] {
        let files = [cluster(
            3,
            &format!("property window: rule date {date} maintenance-mode=true"),
        )];
        let (verdicts, checks) = answers(&files);
        assert_eq!((verdicts, checks[0]), (vec![Fenceable; 3], status));
        let fencing = FencingCheck::new(&files, &config()).unwrap();
        assert_eq!(fencing.outcome == Outcome::Passed, status == Passed);

        let message = message(&files, "maintenance-mode-left-on");
        assert_eq!(
            message.map(|text| text.contains("(until 2027-01-05")),
            period
        );
    }
}

#[test]
fn node_is_found_in_corosync_without_its_name() {
    let conf = corosync(&[1, 1, 1], "");
    let lines = conf.text().lines();
    let nameless: Vec<_> = lines.filter(|line| !line.starts_with("  name:")).collect();
    let conf = SourceFile::new("corosync.conf", nameless.join("\n"));
    for (address, verdict) in [("192.0.2.2", Fenceable), ("10.0.0.2", Broken)] {
        let text = cluster(3, "").text().replace("192.0.2.2", address);
        let (verdicts, _) = answers(&[SourceFile::new("cib.crm", text), conf.clone()]);
        assert_eq!(verdicts, [Fenceable, verdict, Fenceable]);
    }
}

#[test]
fn other_name_in_corosync_disputes_the_node() {
    let conf = corosync(&[1, 1, 1], "")
        .text()
        .replace("name: n2", "name: n2.example.com");
    let files = [cluster(3, ""), SourceFile::new("corosync.conf", conf)];
    assert_eq!(answers(&files).0, [Fenceable, Disputed, Fenceable]);
}

#[test]
fn level_names_the_target_of_a_bmc() {
    for (levels, verdict) in [
        ("fencing_topology n1: f1 n2: f2", Fenceable),
        ("fencing_topology n2: f2", Disputed),
    ] {
        let text = cluster(2, levels).text().replace("pcmk_host_list=n1", "");
        let (verdicts, _) = answers(&[SourceFile::new("cib.crm", text)]);
        assert_eq!(verdicts, [verdict, Fenceable]);
    }
}

#[test]
fn disabled_fencing_does_not_hide_self_fencing() {
    let text = "node 1: a\nnode 2: b\nprimitive sbd stonith:external/sbd\nlocation ban sbd -inf: b\n\
                property dc-version=2.1.5 stonith-enabled=false\n";
    assert_eq!(answers(&[SourceFile::new("cib.crm", text)]).1[1], Failed);
}

#[test]
fn too_many_periods_are_named_as_not_checked() {
    for (windows, is_partial) in [(3, false), (20, true)] {
        let mut sets = String::new();
        for n in 0..windows {
            let _ = writeln!(
                sets,
                "property window{n}: rule date gt {}-01-01 batch-limit={n}",
                2030 + n
            );
        }
        let files = [cluster(3, &sets)];
        let mut notes = review(&files).not_checked.into_iter();
        assert_eq!(
            notes.any(|note| note.message.contains("later periods")),
            is_partial
        );
        assert_eq!(answers(&files).1[0], Passed);
    }
}

#[test]
fn other_input_is_incomplete_and_no_baseline() {
    let linter = Linter::new(Config::standard());
    for text in [
        "Could not connect to the CIB\n",
        "<project><name/></project>",
        "",
    ] {
        let files = [SourceFile::new("cib.xml", text)];
        assert_eq!(
            linter.review(&files).outcome(cib_lint::Gate::default()),
            Outcome::Incomplete,
            "{text}"
        );
        assert!(cib_lint::Baseline::read(&files, &linter).is_err(), "{text}");
    }
}

#[test]
fn verdicts_display_and_results_serialize_without_secrets() {
    assert_eq!(Outcome::Incomplete.to_string(), "incomplete");
    assert_eq!(cib_lint::CoreCheck::SelfFencing.to_string(), "self-fencing");

    let text = "primitive f stonith:fence_apc params ip=pdu usernme=u password=Hunter22 pcmk_host_list=a\n";
    let fixed = Linter::new(Config::default())
        .fix_in_cluster(
            &SourceFile::new("cib.crm", text),
            [],
            cib_lint::Safety::Unsafe,
        )
        .unwrap();
    let json = serde_json::to_string(&fixed).unwrap();
    json.assert_has("\"applied\"");
    json.assert_lacks("Hunter22");
}

#[test]
fn verified_fix_has_the_safety_of_the_command() {
    // The fix of this info would restart the resource.
    let files = [SourceFile::new(
        "cib.xml",
        r#"<resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="p">
<nvpair id="i" name="ip" value="192.0.2.1"/><nvpair id="n" name="netmask" value="24"/></instance_attributes></primitive></resources>"#,
    )];
    let safety = |review: &Review| {
        let finding = review
            .report
            .findings()
            .find(|finding| finding.message.contains("`netmask`"));
        finding.unwrap().fix.as_ref().unwrap().safety
    };

    let linter = Linter::new(Config::default());
    let review = linter.review(&files);
    assert_eq!(safety(&review), cib_lint::Safety::Manual);
}

#[test]
fn unlisted_node_is_named_without_a_secret() {
    let messages = |name: &str| {
        let conf = corosync(&[1, 1, 1], "");
        let text = conf.text().replace("name: n3", &format!("name: {name}"));
        let files = [cluster(2, ""), conf.with_text(text)];
        let check = FencingCheck::new(&files, &config()).unwrap();
        let entries = check.not_checked.into_iter();
        entries.map(|entry| entry.message).collect::<String>()
    };
    messages("n3").assert_has("the fencing of `n3`");

    let pasted = messages("https://root:hunter2@host/");
    pasted.assert_has("the fencing of `https://root:");
    pasted.assert_lacks("hunter2");
}

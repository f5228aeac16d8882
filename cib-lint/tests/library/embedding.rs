//! A program that calls the library gets the answers of the command.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_lint::compare::{DiffGate, DiffReport};
use cib_lint::{
    Config, FixEffect, Gate, Linter, Outcome, Rule, Safety, Severity, SourceFile, render,
};
use cib_model::text::Language;
use cib_rules::Subject;
use cib_rules::finding::Finding;
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::text::Assertions as _;

const HEALTHY: &str = r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="q" name="no-quorum-policy" value="stop"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes><resources>
<primitive id="pdu" class="stonith" type="fence_apc"><instance_attributes id="p">
<nvpair id="p1" name="ip" value="10.0.0.9"/><nvpair id="p2" name="username" value="u"/><nvpair id="p3" name="password_script" value="/p"/>
<nvpair id="p4" name="pcmk_host_map" value="a:1;b:2"/><nvpair id="p5" name="pcmk_delay_max" value="15s"/><nvpair id="p6" name="ssh" value="1"/>
</instance_attributes><operations><op id="m" name="monitor" interval="60s"/></operations></primitive>
</resources><constraints/></configuration><status/></cib>"#;

const COROSYNC: &str = "totem {\nversion: 2\ncluster_name: c\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}\nquorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}\n\
    nodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: 10.0.0.1\n}\nnode {\nname: b\nnodeid: 2\nring0_addr: 10.0.0.2\n}\n}\n";

const WEB: &str = r#"<primitive id="web" class="systemd" type="nginx"/>"#;

fn linter() -> Linter {
    Linter::new(Config::standard())
}

fn cib(text: impl Into<String>) -> SourceFile {
    SourceFile::new("cib.xml", text.into())
}

fn with_resource(xml: &str) -> String {
    HEALTHY.replace("</resources>", &format!("{xml}</resources>"))
}

/// Runs the command on copies of the sources.
fn command(arguments: &[&str], sources: &[SourceFile]) -> RunOutput {
    let folder = tempfile::tempdir().unwrap();
    let mut paths = Vec::new();
    for source in sources {
        let path = folder.path().join(source.name());
        std::fs::write(&path, source.text()).unwrap();
        paths.push(path);
    }
    Invocation::new(env!("CARGO_BIN_EXE_cib-lint"))
        .args(arguments)
        .args(paths)
        .run()
        .unwrap()
}

#[test]
fn outcome_of_lint_is_exit_status() {
    let lost = r#"<status><node_state id="2" uname="b" in_ccm="false" crmd="offline" join="down" expected="member"/></status>"#;
    let mut strict = Gate::default();
    strict.strict = true;
    let mut lenient = Gate::default();
    lenient.fail_on = None;

    for (sources, expected) in [
        (
            vec![cib(HEALTHY), SourceFile::new("corosync.conf", COROSYNC)],
            Outcome::Passed,
        ),
        (vec![cib(HEALTHY)], Outcome::Unknown),
        (
            vec![cib(HEALTHY.replace("<status/>", lost))],
            Outcome::Unknown,
        ),
        (vec![cib(HEALTHY.replace(";b:2", ""))], Outcome::Failed),
        (vec![cib("<cib><configuration></cib>")], Outcome::Failed),
    ] {
        let review = linter().review(&sources);
        assert_eq!(
            review.outcome(Gate::default()),
            expected,
            "{:?}",
            command(&[], &sources)
        );
        for (gate, flag) in [
            (Gate::default(), "--quiet"),
            (strict, "--strict"),
            (lenient, "--exit-zero"),
        ] {
            let ran = command(&[flag], &sources);
            assert_eq!(
                ran.code,
                i32::from(review.outcome(gate).exit_status()),
                "{ran:?}"
            );
        }
    }
    assert_eq!(
        linter().review(&[]).outcome(Gate::default()),
        Outcome::Incomplete
    );
}

#[test]
fn unpredicted_change_never_reads_as_harmless() {
    let old = with_resource(&format!(
        r#"<group id="g"><meta_attributes id="gm"><nvpair id="g1" name="ordered" value="false"/></meta_attributes>{WEB}</group>"#
    ));
    let sources = [
        cib(&old),
        SourceFile::new("new.xml", old.replace("nginx", "httpd")),
    ];
    let report = DiffReport::new(&sources[..1], &sources[1..], &linter()).unwrap();
    assert!(!report.known && report.is_disruptive() && report.is_regression());

    let mut gate = DiffGate::default();
    assert_eq!(report.outcome(&gate), Outcome::Failed);
    assert_eq!(command(&["diff"], &sources).code, 1);
    gate.fail_on.clear();
    assert_eq!(report.outcome(&gate), Outcome::Unknown);
}

#[test]
fn fix_uses_related_files_and_refuses_guides() {
    let files = [
        cib(HEALTHY.replace("\"stop\"", "\"ignore\"")),
        SourceFile::new("corosync.conf", COROSYNC),
    ];
    let fixed = linter()
        .fix_in_cluster(&files[0], &files, Safety::Unsafe)
        .unwrap();
    fixed.source.text().assert_lacks("ignore");
    assert_eq!(fixed.effect, FixEffect::Harmless);

    let text = SourceFile::new("guide.md", "```\nprimitive web systemd:nginx\n```\n");
    let error = linter()
        .fix_in_cluster(&text, [], Safety::Safe)
        .unwrap_err();
    error.to_string().assert_has("edit it by hand");
}

#[test]
fn comment_allows_callers_own_rule() {
    let rule = Box::leak(Box::new(Rule {
        id: "our-rule",
        check: |cx| {
            for primitive in cx.cluster.primitives() {
                cx.report(Finding::new(
                    Subject::new("primitive", primitive.id()),
                    primitive.span(),
                    "not ours",
                ));
            }
        },
        ..*cib_rules::find("template-unused").unwrap()
    }));
    let mut config = Config::standard();
    config.rules = vec![rule];

    let source = cib(with_resource(&format!(
        "<!-- cib-lint: allow(our-rule) known -->{WEB}"
    )));
    let review = Linter::new(config).review(&[source]);
    let json = serde_json::to_value(&review).unwrap();
    assert_eq!(json["allowed"][0]["subject"]["id"], "web");
    assert_eq!(review.report.findings().count(), 1);
}

#[test]
fn finding_serializes_and_json_has_command() {
    let mut config = Config::standard();
    config.commands = Some(Language::Pcs);
    let review =
        Linter::new(config).review(&[cib(HEALTHY.replace("no-quorum-policy", "no-quorum-polcy"))]);
    let finding = review.report.findings().next().unwrap().clone();

    let in_report = &serde_json::to_value(&review).unwrap()["findings"][0];
    assert_eq!(in_report["command"], review.command_of(&finding).unwrap());
    let alone = serde_json::to_value(&finding).unwrap();
    assert_eq!(alone["primary"], in_report["primary"]);
    assert_eq!(
        alone["severity"].as_str().unwrap().parse::<Severity>(),
        Ok(finding.severity)
    );
}

#[test]
fn diagnostics_point_at_findings_and_mask_secrets() {
    let secret =
        r#"name="password" value="correct-horse"/><nvpair id="x" name="usernme" value="u""#;
    let sources = [cib(
        HEALTHY.replace(r#"name="password_script" value="/p""#, secret)
    )];
    let report = linter().review(std::slice::from_ref(&sources[0])).report;

    let mut text = String::new();
    let mut marked = Vec::new();
    for diagnostic in render::diagnostics(&report, &sources) {
        miette::GraphicalReportHandler::new()
            .render_report(&mut text, &*diagnostic)
            .unwrap();
        let label = diagnostic.labels().unwrap().next().unwrap();
        marked.push(
            diagnostic
                .source_code()
                .unwrap()
                .read_span(label.inner(), 0, 0)
                .unwrap()
                .data()
                .to_vec(),
        );
    }
    text.assert_has("****");
    text.assert_lacks("horse");
    assert!(marked.contains(&b"usernme".to_vec()), "{text}");
}

#[test]
fn results_have_their_values() {
    let vip = r#"<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="v">
<nvpair id="v1" name="ip" value="192.0.2.9"/><nvpair id="v2" name="cidr_netmsk" value="24"/></instance_attributes></primitive></resources>"#;
    let mut config = Config::standard();
    config.commands = Some(Language::Pcs);
    let linter = Linter::new(config);
    let review = linter.review(&[SourceFile::new(
        "cib.xml",
        HEALTHY.replace("</resources>", vip),
    )]);
    let mut findings = review.report.findings();
    let typo = findings
        .find(|finding| finding.rule.id == "parameter-unknown")
        .unwrap();
    let effect = typo.predicted_effect().unwrap();
    assert!(effect.is_simulated() && effect.fenced().is_empty());
    let action = &effect.actions()[0];
    assert_eq!((action.action, &*action.resource), ("restart", "vip"));

    let review = linter.review(&[SourceFile::new(
        "cib.xml",
        HEALTHY.replace("b:2", "b.example.com:2"),
    )]);
    let fencing = &review.core_checks()[0];
    assert_eq!(
        (fencing.nodes(), fencing.devices()),
        (vec!["b"], vec!["pdu"])
    );
    assert_eq!(fencing.causes(), ["fence-target-unknown"]);
    assert_eq!(
        (
            review.report.counts().errors,
            review.effective_counts().errors
        ),
        (1, 2)
    );
}

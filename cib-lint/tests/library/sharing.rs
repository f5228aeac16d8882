//! The steps share the analysis of a text, but never between different related files or settings.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::sync::Mutex;

use cib_lint::compare::DiffReport;
use cib_lint::{Config, Linter, Review, ReviewedChange, Rule, Safety, SourceFile};
use cib_model::Version;

/// A cluster with two mistakes that `--fix` corrects: `fence-a` has no ban, and a meta-attribute is misspelled.
const CIB: &str = r#"<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes><resources>
<primitive id="fence-a" class="stonith" type="fence_xvm">
<instance_attributes id="pa"><nvpair id="ha" name="pcmk_host_list" value="a"/><nvpair id="d" name="pcmk_delay_base" value="10s"/></instance_attributes>
<operations><op id="ma" name="monitor" interval="60s"/></operations></primitive>
<primitive id="fence-b" class="stonith" type="fence_xvm">
<instance_attributes id="pb"><nvpair id="hb" name="pcmk_host_list" value="b"/></instance_attributes>
<operations><op id="mb" name="monitor" interval="60s"/></operations></primitive>
<primitive id="web" class="systemd" type="nginx">
<meta_attributes id="m"><nvpair id="s" name="resource_stickiness" value="100"/></meta_attributes></primitive>
</resources><constraints><rsc_location id="ban-b" rsc="fence-b" node="b" score="-INFINITY"/></constraints>
</configuration><status/></cib>"#;

fn corosync(quorum: &str) -> SourceFile {
    let text = format!(
        "totem {{\nversion: 2\ncluster_name: c\n}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\nnodelist {{\n\
         node {{\nname: a\nnodeid: 1\nring0_addr: 192.0.2.1\n}}\nnode {{\nname: b\nnodeid: 2\nring0_addr: 192.0.2.2\n}}\n}}\n"
    );
    SourceFile::new("corosync.conf", text)
}

fn cib() -> SourceFile {
    SourceFile::new("cib.xml", CIB)
}

fn json(review: &Review) -> String {
    serde_json::to_string(review).unwrap()
}

#[test]
fn each_rule_runs_once_on_each_text() {
    static TEXTS: Mutex<Vec<String>> = Mutex::new(Vec::new());
    let recorder = Box::leak(Box::new(Rule {
        id: "recorder",
        check: |cx| {
            let text = cx.cluster.parsed().source.text();
            TEXTS.lock().unwrap().push(text.to_owned());
        },
        ..*cib_rules::find("template-unused").unwrap()
    }));
    let mut config = Config::standard();
    config.rules.push(recorder);

    let review = Linter::new(config).review(&[cib(), corosync("two_node: 1")]);
    let mut fixes = review.report.findings().filter_map(|it| it.fix.as_ref());
    assert!(fixes.any(|fix| fix.safety != Safety::Manual));

    let texts = TEXTS.lock().unwrap();
    assert!(texts.iter().any(|text| text != CIB), "no fix was tried");
    for text in texts.iter() {
        assert_eq!(texts.iter().filter(|it| *it == text).count(), 1, "{text}");
    }
}

#[test]
fn shared_source_gets_the_answer_for_each_corosync_conf() {
    let linter = Linter::new(Config::standard());
    let shared = cib();
    let [with, without] = ["two_node: 1", ""].map(|quorum| {
        let review = json(&linter.review(&[shared.clone(), corosync(quorum)]));
        assert_eq!(review, json(&linter.review(&[cib(), corosync(quorum)])));
        review
    });
    assert_ne!(with, without);

    let [old, new] = ["two_node: 1", ""].map(|quorum| [shared.clone(), corosync(quorum)]);
    let new_findings = |old, new| {
        let change = ReviewedChange::new(old, new, &linter).unwrap();
        change.review.report.findings().count()
    };
    assert_ne!(new_findings(&old, &new), 0);
    assert_eq!(new_findings(&old, &old), 0);
}

#[test]
fn shared_source_is_validated_for_each_release() {
    let shared = cib();
    let [new, old] = [Version::new(2, 1, 5), Version::new(1, 1, 16)].map(|release| {
        let mut config = Config::standard();
        config.pacemaker = Some(release);
        let linter = Linter::new(config);
        let review = linter.review(std::slice::from_ref(&shared));
        assert_eq!(json(&review), json(&linter.review(&[cib()])));
        review.report.findings().count()
    });
    assert!(old > new, "the old release lacks the schema");
}

#[test]
fn threads_share_sources_linters_and_results() {
    fn assert_shareable<T: Send + Sync>() {}
    assert_shareable::<(SourceFile, Linter, Review, ReviewedChange, DiffReport)>();

    let linter = Linter::new(Config::standard());
    let expected = json(&linter.review(&[cib()]));
    let sources = [cib()];
    std::thread::scope(|scope| {
        for _ in 0..4 {
            scope.spawn(|| assert_eq!(json(&linter.review(&sources)), expected));
        }
    });
}

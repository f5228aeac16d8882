//! The fix engine keeps only fixes that have an effect and cause no harm.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_lint::{Config, FixRejection, Fixed, Linter, Safety, render};
use cib_model::cib::{Edits, NvPair};
use cib_model::{SourceFile, Span, parse};
use cib_rules::finding::Finding;
use cib_rules::{Area, Category, Context, Fix, Rule, Severity, Subject};
use cib_tests::sample_size::{sample_or_full, sweep_size};
use cib_tests::text::Assertions as _;
use proptest::prelude::*;

/// A rule whose safe fix changes the value `odd` to `even`.
static ODD: Rule = rule("odd", |cx| {
    report_with_fix(cx, "odd", Safety::Safe, |edits, pair| {
        edits.set(pair.value.as_ref().unwrap(), "even");
    });
});

/// A rule whose unsafe fix changes the value `risky` to `even`.
static RISKY: Rule = rule("risky", |cx| {
    report_with_fix(cx, "risky", Safety::Unsafe, |edits, pair| {
        edits.set(pair.value.as_ref().unwrap(), "even");
    });
});

static BANS_BRAVO: Rule = rule("bans-bravo", |cx| {
    let node = cx
        .cluster
        .cib
        .locations()
        .last()
        .unwrap()
        .node
        .as_ref()
        .unwrap();
    if node.as_str() != "bravo" {
        let mut edits = cx.cluster.edits();
        edits.set(node, "bravo");
        let finding = Finding::new(Subject::new("node", ""), node.span(), "wrong node")
            .severity(Severity::Error);
        cx.report(finding.fix(Fix::new(Safety::Unsafe, "write `bravo`", edits)));
    }
});

static MANUAL: Rule = rule("manual", |cx| {
    report_with_fix(cx, "manual", Safety::Manual, |edits, pair| {
        edits.set(pair.value.as_ref().unwrap(), "even");
    });
});

/// A rule whose fix leaves a tag unclosed.
static BREAKS: Rule = rule("breaks", |cx| {
    report_with_fix(cx, "breaks", Safety::Safe, |edits, pair| {
        edits.replace(pair.place.whole, "<nvpair>".to_owned());
    });
});

static RAISES_EPOCH: Rule = rule("raises-epoch", |cx| {
    let epoch = cx.cluster.cib.epoch.clone().unwrap();
    report_with_fix(cx, "raises-epoch", Safety::Safe, |edits, pair| {
        edits.set(&epoch, "99");
        edits.set(pair.value.as_ref().unwrap(), "even");
    });
});

/// A rule whose fix triggers another rule.
static SPAWNS: Rule = rule("spawns", |cx| {
    report_with_fix(cx, "spawns", Safety::Safe, |edits, pair| {
        edits.set(pair.value.as_ref().unwrap(), "odd");
    });
});

static FUTILE: Rule = rule("futile", |cx| {
    report_with_fix(cx, "futile", Safety::Safe, |edits, pair| {
        edits.set(pair.id.as_ref().unwrap(), "new");
    });
});

static BEYOND: Rule = rule("beyond", |cx| {
    report_with_fix(cx, "beyond", Safety::Safe, |edits, _| {
        edits.replace(Span::new(9_999, 10_000), String::new());
    });
});

/// A rule whose fix increments a number, so it never converges.
static ENDLESS: Rule = rule("endless", |cx| {
    let pairs: Vec<_> = pairs(cx).collect();
    for pair in pairs {
        let value = pair.value.as_ref().unwrap();
        if let Ok(number) = value.as_str().parse::<u32>() {
            let mut edits = cx.cluster.edits();
            edits.set(value, &(number + 1).to_string());
            let subject = Subject::new("option", "number");
            let finding = Finding::new(subject, value.span(), format!("{number} is too low"));
            cx.report(finding.fix(Fix::new(Safety::Safe, "count on", edits)));
        }
    }
});

/// A rule whose fix inserts a comment before the first pair, so all its fixes overlap.
static INSERTS: Rule = rule("inserts", |cx| {
    let first = pairs(cx).next().unwrap().place.whole.start();
    report_with_fix(cx, "inserts", Safety::Safe, |edits, pair| {
        edits.replace(Span::new(first, first), "<!-- new -->".to_owned());
        edits.set(pair.value.as_ref().unwrap(), "even");
    });
});

/// An error whose fix reveals a warning.
static GRAVE: Rule = Rule {
    severity: Severity::Error,
    ..rule("grave", |cx| {
        report_with_fix(cx, "grave", Safety::Safe, |edits, pair| {
            edits.set(pair.value.as_ref().unwrap(), "mild");
        });
    })
};

/// A warning whose fix reveals another warning.
static EQUAL: Rule = rule("equal", |cx| {
    report_with_fix(cx, "equal", Safety::Safe, |edits, pair| {
        edits.set(pair.value.as_ref().unwrap(), "mild");
    });
});

/// A warning that has only a manual fix.
static MILD: Rule = rule("mild", |cx| {
    report_with_fix(cx, "mild", Safety::Manual, |edits, pair| {
        edits.set(pair.value.as_ref().unwrap(), "even");
    });
});

const fn rule(id: &'static str, check: fn(&mut Context<'_>)) -> Rule {
    Rule {
        id,
        area: Area::ClusterOptions,
        category: Category::Correctness,
        severity: Severity::Warning,
        since: "0.1.0",
        summary: "A rule of this test",
        why: "It is only for this test.",
        remedy: "Nothing.",
        references: &[],
        bad: &[],
        good: &[],
        check,
    }
}

fn pairs<'c>(cx: &Context<'c>) -> impl Iterator<Item = &'c NvPair<'c>> {
    cx.cluster.cib.property_sets().flat_map(|set| &set.pairs)
}

/// Reports every pair that has `value`, with the fix that `edit` builds.
fn report_with_fix(
    cx: &mut Context<'_>,
    value: &str,
    safety: Safety,
    edit: impl Fn(&mut Edits<'_>, &NvPair<'_>),
) {
    let pairs: Vec<_> = pairs(cx).collect();
    let concerned = |pair: &&&NvPair<'_>| pair.value.as_ref().unwrap().as_str() == value;
    for pair in pairs.iter().filter(concerned) {
        let mut edits = cx.cluster.edits();
        edit(&mut edits, pair);
        let subject = Subject::new("option", pair.name.as_ref().unwrap().as_str());
        let finding = Finding::new(subject, pair.value.as_ref().unwrap().span(), value);
        cx.report(finding.fix(Fix::new(safety, "mend it", edits)));
    }
}

/// Returns a CIB with one cluster option per line for each of these values.
fn cib_with_values(values: &[&str]) -> String {
    let pair = |(at, value): (usize, &&str)| {
        format!("  <nvpair id='o-{at}' name='option-{at}' value='{value}'/>\n")
    };
    let pairs: String = values.iter().enumerate().map(pair).collect();
    format!(
        "<cib admin_epoch='0' epoch='1' num_updates='0'><configuration><crm_config><cluster_property_set id='o'>\n{pairs}</cluster_property_set></crm_config></configuration></cib>\n"
    )
}

fn fix(text: &str, least: Safety) -> Fixed {
    let mut config = Config::default();
    config.rules = vec![
        &ODD,
        &RISKY,
        &MANUAL,
        &BREAKS,
        &RAISES_EPOCH,
        &SPAWNS,
        &FUTILE,
        &BEYOND,
        &ENDLESS,
        &INSERTS,
        &GRAVE,
        &EQUAL,
        &MILD,
    ];
    Linter::new(config)
        .fix_in_cluster(&SourceFile::new("cib.xml", text), [], least)
        .unwrap()
}

fn refusals(fixed: &Fixed) -> Vec<(&str, u32, FixRejection)> {
    let refused = fixed.refused.iter();
    refused
        .map(|(attempt, refusal)| (attempt.rule.id, attempt.line, *refusal))
        .collect()
}

#[test]
fn applies_fixes_up_to_requested_safety() {
    let text = cib_with_values(&["odd", "risky", "manual"]);
    for (least, values) in [
        (Safety::Safe, ["even", "risky", "manual"]),
        (Safety::Unsafe, ["even", "even", "manual"]),
        (Safety::Manual, ["even", "even", "manual"]),
    ] {
        let fixed = fix(&text, least);
        assert_eq!(fixed.source.text(), cib_with_values(&values), "{least}");
        assert_eq!(refusals(&fixed), []);
        assert_eq!(fixed.source.name(), "cib.xml");
        assert!(
            fixed
                .report
                .findings()
                .any(|finding| finding.rule.id == "manual")
        );
    }
    let applied = fix(&text, Safety::Unsafe).applied;
    let applied: Vec<_> = applied
        .iter()
        .map(|it| (it.rule.id, &*it.title, it.line))
        .collect();
    assert_eq!(applied, [("odd", "mend it", 2), ("risky", "mend it", 3)]);
}

#[test]
fn rejects_harmful_fix_but_applies_others() {
    for (bad, refusal) in [
        ("breaks", FixRejection::Malformed),
        ("raises-epoch", FixRejection::OtherDocument),
        ("futile", FixRejection::NoEffect),
        ("beyond", FixRejection::Misplaced),
    ] {
        for at in 0..5 {
            let mut values = ["odd"; 5];
            let mut expected = ["even"; 5];
            (values[at], expected[at]) = (bad, bad);
            let fixed = fix(&cib_with_values(&values), Safety::Safe);
            assert_eq!(fixed.source.text(), cib_with_values(&expected), "{bad}");
            let line = u32::try_from(at).unwrap() + 2;
            assert_eq!(refusals(&fixed), [(bad, line, refusal)]);
            assert_eq!(fixed.applied.len(), 4);
            assert_eq!(fixed.report.findings().count(), 1);
        }
    }
}

#[test]
fn rejects_fix_that_causes_new_findings() {
    // The fix of the new finding is manual.
    let fixed = fix(&cib_with_values(&["equal", "risky"]), Safety::Unsafe);
    assert_eq!(fixed.source.text(), cib_with_values(&["equal", "even"]));
    let refusal = FixRejection::MoreFindings("mild");
    assert_eq!(refusals(&fixed), [("equal", 2, refusal)]);
}

#[test]
fn completes_fix_with_that_of_the_new_finding() {
    let fixed = fix(&cib_with_values(&["spawns", "risky"]), Safety::Unsafe);
    assert_eq!(fixed.source.text(), cib_with_values(&["even", "even"]));
    assert_eq!((fixed.applied.len(), refusals(&fixed)), (3, vec![]));
}

#[test]
fn fix_of_error_may_cause_a_warning() {
    // This also works when a fix for a milder finding is applied first.
    let fixed = fix(&cib_with_values(&["odd", "grave", "odd"]), Safety::Safe);
    assert_eq!(
        fixed.source.text(),
        cib_with_values(&["even", "mild", "even"])
    );
    assert_eq!((fixed.applied.len(), refusals(&fixed)), (3, vec![]));
    let left: Vec<_> = fixed.report.findings().map(|it| it.rule.id).collect();
    assert_eq!(left, ["mild"]);

    let text = cib_with_values(&["equal"]);
    let fixed = fix(&text, Safety::Safe);
    assert_eq!(fixed.source.text(), text);
    let refusal = FixRejection::MoreFindings("mild");
    assert_eq!(refusals(&fixed), [("equal", 2, refusal)]);
}

#[test]
fn rejects_fix_that_triggers_unselected_rule() {
    static TURNS_FENCING_OFF: Rule = rule("turns-fencing-off", |cx| {
        report_with_fix(cx, "true", Safety::Safe, |edits, pair| {
            edits.set(pair.value.as_ref().unwrap(), "false");
        });
    });
    let text = cib_with_values(&["true"]).replace("option-0", "stonith-enabled");
    let mut config = Config::default();
    config.rules = vec![&TURNS_FENCING_OFF];
    let fixed = Linter::new(config)
        .fix_in_cluster(&SourceFile::new("cib.xml", &*text), [], Safety::Safe)
        .unwrap();
    assert_eq!(fixed.source.text(), text);
    let refusal = FixRejection::MoreFindings("fencing-disabled");
    assert_eq!(refusals(&fixed), [("turns-fencing-off", 2, refusal)]);
}

#[test]
fn applies_overlapping_fixes_in_sequence() {
    let fixed = fix(
        &cib_with_values(&["inserts", "inserts", "odd", "inserts"]),
        Safety::Safe,
    );
    let comments = "<!-- new -->".repeat(3);
    let expected =
        cib_with_values(&["even"; 4]).replacen("<nvpair", &format!("{comments}<nvpair"), 1);
    assert_eq!(fixed.source.text(), expected);
    assert_eq!((fixed.applied.len(), refusals(&fixed)), (4, vec![]));
}

#[test]
fn stops_fixes_that_never_converge() {
    let fixed = fix(&cib_with_values(&["5", "odd"]), Safety::Safe);
    assert_eq!(fixed.source.text(), cib_with_values(&["15", "even"]));
    assert_eq!(refusals(&fixed), [("endless", 2, FixRejection::Endless)]);
}

#[test]
fn unparsable_text_is_unchanged() {
    for text in ["<cib>", "", "<network><nvpair value='odd'/></network>"] {
        let fixed = fix(text, Safety::Unsafe);
        assert_eq!((fixed.source.text(), fixed.applied.len()), (text, 0));
    }
}

#[test]
fn reports_include_edits_unless_they_contain_secret() {
    static PASSWORD: Rule = rule("password", |cx| {
        report_with_fix(cx, "odd", Safety::Safe, |edits, pair| {
            edits.set(pair.value.as_ref().unwrap(), "hunter2");
        });
    });
    for (name, secret) in [("passwd", true), ("user", false)] {
        let text = cib_with_values(&["é", "odd"]).replace("option-1", name);
        let mut config = Config::default();
        config.rules = vec![&PASSWORD];
        let sources = [SourceFile::new("cib.xml", &*text)];
        let review = Linter::new(config).review(&sources);
        let (mut json, mut sarif) = (Vec::new(), Vec::new());
        render::json_review(&review, &mut json).unwrap();
        render::sarif_review(&review, &sources, &mut sarif).unwrap();
        let json: serde_json::Value = serde_json::from_slice(&json).unwrap();
        let sarif: serde_json::Value = serde_json::from_slice(&sarif).unwrap();
        let fix = &json["findings"][0]["fix"];
        assert_eq!(
            (&fix["title"], &fix["safety"]),
            (&"mend it".into(), &"safe".into())
        );
        let change = &sarif["runs"][0]["results"][0]["fixes"][0]["artifactChanges"][0];
        if secret {
            assert_eq!(fix["edits"].as_array().unwrap().len(), 0);
            assert!(change.is_null());
            json.to_string().assert_lacks("hunter2");
            sarif.to_string().assert_lacks("hunter2");
            continue;
        }
        let at = text.find("odd").unwrap();
        let edit = serde_json::json!([{ "start": at, "end": at + 3, "text": "hunter2" }]);
        assert_eq!(fix["edits"], edit);
        assert_eq!(change["artifactLocation"]["uri"], "cib.xml");
        let replacement = &change["replacements"][0];
        assert_eq!(replacement["insertedContent"]["text"], "hunter2");
        let region = &replacement["deletedRegion"];
        let column = text.lines().nth(2).unwrap().find("odd").unwrap() + 1;
        let numbers = [
            "startLine",
            "startColumn",
            "endColumn",
            "byteOffset",
            "byteLength",
        ];
        let numbers = numbers.map(|name| region[name].as_u64().unwrap());
        assert_eq!(
            numbers,
            [3, column, column + 3, at, 3].map(|number| number as u64)
        );
    }
}

/// Generates valid and invalid host lists and URIs.
fn random_value() -> impl Strategy<Value = String> {
    let words = [
        "node1", "Node1", "vm1", ":", "::", ";", "=", ",", " ", ", ", "é", "&amp;", "&#58;",
        "&quot;", "lxc", "kvm", "qmeu", "+ssh", "+shs", "://", "root:pw@", "host", "/", "/system",
        "/session", "reboot", "onoff", "frezee", "false",
    ];
    proptest::collection::vec(proptest::sample::select(words.to_vec()), 0..8)
        .prop_map(|words| words.concat())
}

const FIXABLE: [&str; 5] = [
    "hostlist",
    "hypervisor_uri",
    "reset_method",
    "reboot_method",
    "no-quorum-policy",
];

fn configuration(values: &[String], line_end: &str) -> String {
    let pair =
        |name: &str, value: &str| format!("<nvpair id='{name}' name='{name}' value='{value}'/>");
    let parameters: Vec<_> = FIXABLE[..4]
        .iter()
        .zip(values)
        .map(|(name, value)| pair(name, value))
        .collect();
    let lines = [
        "\u{feff}<cib epoch='1' num_updates=\"2\"><configuration> <!-- ★ -->",
        "<crm_config><cluster_property_set id='o'>",
        &pair(FIXABLE[4], &values[4]),
        "</cluster_property_set></crm_config><nodes/>",
        "<resources><primitive  id='f' class=\"stonith\" type='external/libvirt'><instance_attributes id='p'>",
        &parameters.join(line_end),
        "</instance_attributes><operations ><op id='m' name='monitor' interval='60s'/></operations>",
        "</primitive></resources><constraints/></configuration></cib>",
    ];
    lines.join(line_end)
}

/// Returns the text without whitespace and without the tags that the catalogue's fixes may change.
fn unfixable_parts(text: &str) -> String {
    let pieces = text.split('<').map(|piece| {
        let behind = piece.find('>').map_or(0, |end| end + 1);
        let tag = &piece[..behind];
        // A misspelt operation name and a missing ban or delay also have fixes.
        let is_fixable = tag.starts_with("op ")
            || tag.starts_with("rsc_location ")
            || tag.contains("constraints")
            || tag.contains("pcmk_delay_max")
            || FIXABLE.iter().any(|name| tag.contains(name));
        &piece[if is_fixable { behind } else { 0 }..]
    });
    pieces.flat_map(str::split_whitespace).collect()
}

#[track_caller]
fn assert_fix_invariants(text: &str) {
    let linter = Linter::new(Config::default());
    let source = SourceFile::new("cib.xml", text);
    let fixed = linter.fix_in_cluster(&source, [], Safety::Unsafe).unwrap();
    if fixed.applied.is_empty() {
        assert_eq!(fixed.source.text(), text);
        return;
    }
    assert_eq!(unfixable_parts(fixed.source.text()), unfixable_parts(text));
    assert!(parse(&fixed.source).is_ok());
    let again = linter
        .fix_in_cluster(&fixed.source, [], Safety::Unsafe)
        .unwrap();
    assert_eq!(again.source.text(), fixed.source.text());
}

#[test]
fn keeps_text_after_removed_element() {
    let values = ["", "&amp;&amp;", "&amp;vm1", "/system", "&amp;/system"].map(str::to_owned);
    let stray = "/>\"nvpair id='hypervisor_uri'";
    let text = configuration(&values, "").replace("/><nvpair id='hypervisor_uri'", stray);
    text.assert_has(stray);
    assert_fix_invariants(&text);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: sweep_size(sample_or_full(150, 2_000)), ..ProptestConfig::default() })]

    #[test]
    fn fixes_change_only_their_own_elements(
        values in proptest::collection::vec(random_value(), 5),
        windows in any::<bool>(),
    ) {
        assert_fix_invariants(&configuration(&values, if windows { "\r\n" } else { "\n" }));
    }

    #[test]
    fn fixing_damaged_input_never_panics_or_worsens_it(
        values in proptest::collection::vec(random_value(), 5),
        at in any::<proptest::sample::Index>(),
        stray in proptest::sample::select(vec!["", "<", "\"", "'", "&", "=", " ", "é", "x", "/"]),
        lost in 0_usize..3,
    ) {
        let text = configuration(&values, "\n");
        let start = text.floor_char_boundary(at.index(text.len()));
        let end = text.floor_char_boundary((start + lost).min(text.len())).max(start);
        assert_fix_invariants(&[&text[..start], stray, &text[end..]].concat());
    }
}

#[test]
fn unsafe_fix_takes_no_service_down() {
    let cib = |other_score: &str| {
        let text = format!(
            r#"<configuration>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="alpha"/><node id="2" uname="bravo"/></nodes>
<resources><primitive id="web" class="systemd" type="nginx"/></resources>
<constraints>
<rsc_location id="a" rsc="web" node="alpha" score="{other_score}"/>
<rsc_location id="b" rsc="web" node="other" score="-INFINITY"/>
</constraints></configuration>"#
        );
        SourceFile::new("cib.xml", text)
    };
    let mut config = Config::default();
    config.rules = vec![&BANS_BRAVO];
    let linter = Linter::new(config);
    let fixed = linter
        .fix_in_cluster(&cib("-INFINITY"), [], Safety::Unsafe)
        .unwrap();
    let (attempt, reason) = &fixed.refused[0];
    assert_eq!(*reason, FixRejection::Harmful);
    assert_eq!(
        attempt.effect.as_deref(),
        Some("would leave `web` running nowhere")
    );

    // In a pair, the ban takes the failover away.
    let pair = cib("10");
    assert_eq!(
        linter
            .fix_in_cluster(&pair, [], Safety::Unsafe)
            .unwrap()
            .refused[0]
            .1,
        FixRejection::Harmful
    );
    let three = pair.with_text(
        pair.text()
            .replace("</nodes>", r#"<node id="3" uname="charlie"/></nodes>"#),
    );
    assert_eq!(
        linter
            .fix_in_cluster(&three, [], Safety::Unsafe)
            .unwrap()
            .applied
            .len(),
        1
    );
}

#[test]
fn both_copies_read_the_status_as_the_same_release() {
    // Without `crm_feature_set`, a scheduler before 3.0 ignores this counter.
    let text = r#"<cib have-quorum="1"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="alpha"/></nodes>
<resources><primitive id="web" class="systemd" type="nginx"/></resources>
<constraints/></configuration>
<status><node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1"><instance_attributes id="s">
<nvpair id="s-f" name="fail-count-web#start_0" value="INFINITY"/>
</instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources><lrm_resource id="web" class="systemd" type="nginx">
<lrm_rsc_op id="web_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:0:0:x"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>"#;
    let source = SourceFile::new("cib.xml", text);
    let fixed = Linter::new(Config::default())
        .fix_in_cluster(&source, [], Safety::Unsafe)
        .unwrap();
    assert_eq!(refusals(&fixed), []);
    fixed.source.text().assert_has(r#"name="monitor""#);
}

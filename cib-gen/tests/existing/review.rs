//! A merge that harms the cluster is refused, and one with a lesser risk gets a warning.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_gen::{Note, Problem, Safety, Spec};
use cib_lint::hazards::HazardKind;
use cib_tests::text::Assertions as _;

use crate::bases::{
    ON, WEB, cib, forced, history, host_table, merge_into, merged, meta, nodes, note_text, online,
    option, parsed_spec, pending, reviewed, spec, with_status,
};

/// Builds a running pair in which the node `a` has this history.
pub(crate) fn running(options: &str, resources: &str, history: &str) -> String {
    let base = cib([options, &nodes(&["a", "b"]), resources, ""])
        .replace("<cib ", r#"<cib have-quorum="1" dc-uuid="0" "#);
    with_status(&base, &(online(0, "a", history) + &online(1, "b", "")))
}

pub(crate) fn off() -> String {
    ON.replace("true", "false")
}

/// A group that the simulation does not cover.
fn unordered_group() -> String {
    format!(
        r#"<group id="g">{}{WEB}</group>"#,
        meta("m", "ordered", "false")
    )
}

#[track_caller]
pub(crate) fn assert_refused(spec: &Spec, base: &str, kind: HazardKind) {
    let problem = reviewed(spec, base).unwrap_err().problem;
    assert!(
        matches!(&problem, Problem::Harmful(harms) if harms[0].kind == kind),
        "{problem:?}"
    );

    let result = forced(spec, base).unwrap();
    assert_eq!(
        (result.safety, &result.overridden),
        (Safety::NeedsAttention, &Some(problem))
    );
    assert!(
        result
            .generated
            .plan
            .notes
            .iter()
            .any(|note| matches!(note, Note::Hazard(hazard) if hazard.kind == kind))
    );
}

#[test]
fn adding_fencing_to_healthy_cluster_is_harmless() {
    let base = running(&off(), WEB, &history("start", 0));
    assert_eq!(
        reviewed(&spec(&["a", "b"]), &base).unwrap().safety,
        Safety::Harmless
    );
}

#[test]
fn refuses_to_fence_node_with_failed_stop() {
    let spec = spec(&["a", "b"]);
    // With `ON`, the fencing is already due, and only lacks a device.
    for options in [&off(), ON] {
        for resources in [WEB, &unordered_group()] {
            let base = running(options, resources, &history("stop", 1));
            assert_refused(&spec, &base, HazardKind::OnlineNodeFenced);
            assert!(merge_into(&spec, &base).is_err());
        }
    }
}

#[test]
fn refuses_to_stop_running_service() {
    let options = off() + &option("q", "no-quorum-policy", "ignore");
    let base = running(&options, WEB, &history("start", 0))
        .replace(r#"have-quorum="1""#, r#"have-quorum="0""#);
    let spec = parsed_spec(&format!(
        "no-quorum-policy = 'stop'\n{}",
        spec(&["a", "b"]).to_toml()
    ));
    assert_refused(&spec, &base, HazardKind::ServiceStops);
}

#[test]
fn refuses_to_prune_device_of_cluster_node() {
    let base = merged(
        &cib([ON, &nodes(&["a", "b", "c"]), "", ""]),
        &["a", "b", "c"],
    )
    .document;
    let spec = spec(&["a", "b"]).pruning();
    assert_refused(&spec, &base, HazardKind::FencingLost);

    let without_node = base.replace(r#"<node id="2" uname="c"/>"#, "");
    assert_eq!(
        reviewed(&spec, &without_node).unwrap().safety,
        Safety::Harmless
    );
}

#[test]
fn refuses_fence_race_unless_both_delays_are_stated() {
    let spec = |first: &str, second: &str| {
        parsed_spec(&format!(
            "agent = 'fence_virsh'\n{}{}",
            host_table("h1", first),
            host_table("h2", second)
        ))
    };
    let protects_a = "guests = [{ node = 'a', delay = '10s' }]";
    let protects_b = "guests = ['b']\nparameters = { delay = '10' }";
    let base = merge_into(&spec("guests = ['a']", protects_b), &running(ON, "", ""))
        .unwrap()
        .document;
    let base = base.replace("fence-b-delay", "by-hand");

    assert_refused(
        &spec(protects_a, "guests = ['b']"),
        &base,
        HazardKind::FenceRace,
    );
    let stated = reviewed(&spec(protects_a, protects_b), &base).unwrap();
    note_text(&stated.generated).assert_has("the same 10s fencing delay");
}

#[test]
fn disabled_device_causes_no_fence_race() {
    let disabled = format!(
        r#"<primitive id="sbd" class="stonith" type="external/sbd">{}<instance_attributes id="p">
<nvpair id="list" name="pcmk_host_list" value="a"/></instance_attributes></primitive>"#,
        meta("m", "target-role", "Stopped")
    );

    let result = reviewed(&spec(&["a", "b"]), &running(ON, &disabled, "")).unwrap();
    assert_eq!(result.safety, Safety::Harmless);
    // Enabling the device would cause one.
    let comparison = result.comparison.unwrap();
    assert!(comparison.worse().any(|new| new.rule == Some("fence-race")));
}

#[test]
fn warns_about_stated_domain_and_survivor() {
    let base = merged(&running(ON, "", ""), &["a", "b"]).document;
    let text = spec(&["a:new", "b"])
        .to_toml()
        .replace("\"b\"", "{ node = 'b', delay = '5s' }");
    let result = reviewed(&parsed_spec(&text), &base).unwrap();

    let machine = "`a` is now fenced as domain `new` through `h` (was domain `a`)";
    let notes = note_text(&result.generated);
    notes.assert_has(machine);
    notes.assert_has("`b` now survives a split (before: `a`)");
    assert!(
        result
            .comparison
            .unwrap()
            .notes
            .iter()
            .any(|note| note == machine)
    );
}

#[test]
fn warns_about_another_key_of_a_multicast_device() {
    let with_key = |key: &str| {
        parsed_spec(&format!(
            "agent = 'fence_xvm'\n[[hypervisor]]\nuri = 'qemu+ssh://root@h/system'\nguests = ['a', 'b']\nparameters = {{ key_file = '{key}' }}"
        ))
    };
    let first = reviewed(&with_key("/etc/cluster/one.key"), &running(ON, "", "")).unwrap();
    let result = reviewed(&with_key("/etc/cluster/two.key"), &first.generated.document).unwrap();
    let notes = note_text(&result.generated);
    notes.assert_has("`a` may be fenced through another machine: `key_file`");
}

#[test]
fn unpredicted_outcome_is_unknown_and_gets_warning() {
    let base = running(&off(), &unordered_group(), &history("start", 0));
    let result = reviewed(&spec(&["a", "b"]), &base).unwrap();
    assert_eq!(result.safety, Safety::Unknown);
    note_text(&result.generated).assert_has("is not checked, because the group `g`");
}

#[test]
fn library_refuses_kept_device_that_fakes_success() {
    let pair = r#"<nvpair id="x" name="reset_method" value="reboot"/></instance_attributes>"#;
    let base = merged(&running(ON, "", ""), &["a", "b"]).document.replacen(
        "</instance_attributes>",
        pair,
        1,
    );
    let error = merge_into(&spec(&["a", "b"]), &base).unwrap_err();
    assert!(
        matches!(
            error.problem,
            Problem::LintError {
                rule: "reset-method-reboot",
                ..
            }
        ),
        "{error}"
    );
}

#[test]
fn refuses_restart_for_first_unfencing() {
    let disk = format!(
        r#"<primitive id="disk" class="stonith" type="fence_scsi">{}</primitive>{WEB}"#,
        meta("m", "provides", "unfencing")
    );
    let requiring = WEB.replace(
        "/>",
        &format!(">{}</primitive>", meta("m", "requires", "unfencing")),
    );
    for resources in [disk, requiring] {
        let base = running(&off(), &resources, &history("start", 0));
        assert_refused(&spec(&["a", "b"]), &base, HazardKind::ServiceStops);
    }
}

#[test]
fn broken_fencing_is_refused_if_it_worked_before() {
    let swapped = spec(&["a:b", "b:a"]);
    let first = reviewed(&swapped, &running(ON, "", "")).unwrap();
    assert_eq!(first.safety, Safety::NeedsAttention);
    note_text(&first.generated)
        .assert_has("`a` cannot be fenced, because a fence device may power off the wrong node");

    let working = merged(&running(ON, "", ""), &["a", "b"]).document;
    assert_refused(&swapped, &working, HazardKind::FencingLost);
}

#[test]
fn refuses_ban_that_takes_away_failover() {
    let spec = spec(&["a", "b"]);
    let fenced = reviewed(&spec, &cib([ON, &nodes(&["a", "b"]), WEB, ""]))
        .unwrap()
        .generated
        .document;
    let ban = r#"<rsc_location id="fence-a-ban" rsc="fence-a" node="a" score="-INFINITY"/>"#;

    for constraint in [
        r#"<rsc_colocation id="c" rsc="web" with-rsc="fence-a" score="INFINITY"/>"#,
        r#"<rsc_order id="c" first="fence-a" then="web"/>"#,
    ] {
        // Both already run on `b`, so the ban moves nothing now.
        let preference = r#"<rsc_location id="l" rsc="fence-a" node="b" score="100"/>"#;
        let base = fenced.replace(ban, &format!("{preference}{constraint}"));
        assert_refused(&spec, &base, HazardKind::FailoverLost);
    }
    assert!(reviewed(&spec, &fenced.replace(ban, "")).is_ok());
}

#[test]
fn refuses_replacement_during_action() {
    let spec = spec(&["a", "b"]);
    let base = running(&off(), WEB, &pending("start"));

    let problem = reviewed(&spec, &base).unwrap_err().problem;
    assert!(
        matches!(problem, Problem::ActionPending { .. }),
        "{problem:?}"
    );
    let result = forced(&spec, &base).unwrap();
    assert_eq!(
        (result.safety, result.overridden),
        (Safety::NeedsAttention, Some(problem))
    );

    note_text(&result.generated).assert_has("is in progress");
}

#[test]
fn notices_pending_stop_without_monitor() {
    let base = running(&off(), WEB, &pending("stop"));
    let problem = reviewed(&spec(&["a", "b"]), &base).unwrap_err().problem;
    assert!(
        matches!(problem, Problem::ActionPending { .. }),
        "{problem:?}"
    );
}

#[test]
fn ignores_pending_action_of_monitor_device_or_lost_node() {
    let start = running(&off(), WEB, &pending("start"));
    for base in [
        running(&off(), WEB, &pending("monitor")),
        start.replace(
            r#"class="ocf" provider="pacemaker" type="Dummy""#,
            r#"class="stonith" type="fence_kdump""#,
        ),
        start.replace(
            r#"uname="a" in_ccm="true" crmd="online""#,
            r#"uname="a" in_ccm="false" crmd="offline""#,
        ),
    ] {
        let notes = note_text(&forced(&spec(&["a", "b"]), &base).unwrap().generated);
        assert!(!notes.contains("is in progress"), "{base}");
    }
}

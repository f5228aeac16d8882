//! Tests that patch, crmsh and pcs output can turn one arbitrary configuration into another.

use cib_gen::Format;
use cib_tests::cib_file::CibFile;
use cib_tests::run::RunOutput;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use crate::bases::{MONITOR, ON, ban, cib, device, nodes};
use crate::formats::summary::{elements, normalized, patch_operations};
use crate::formats::{TICKET, VIP, apply_crmsh, apply_patch, apply_pcs, crm_diff, emit_change};

const URI: &str = "lxc+ssh://root@h/?x=a b";
const CRMSH: Format = Format::Crmsh;
const PCS: Format = Format::Pcs;

/// A configuration before and after, and the formats that can express the change.
type Change = (String, String, Vec<Format>);

fn device_for(id: &str, node: &str) -> String {
    let monitor = MONITOR.replace("\"m\"", &format!("\"{id}-m\""));
    device(id, &[("hostlist", node), ("hypervisor_uri", URI)], &monitor)
}

pub(crate) fn two_devices() -> String {
    device_for("fence-a", "a") + &device_for("fence-b", "b")
}

pub(crate) fn cib_with(resources: &str, constraints: &str, rest: &str) -> String {
    let whole = cib([ON, &nodes(&["a", "b"]), resources, constraints]);
    whole.replace("</configuration>", &format!("{rest}</configuration>"))
}

pub(crate) fn level(id: &str, index: u32, target: &str, devices: &str) -> String {
    format!(r#"<fencing-level id="{id}" index="{index}" {target} devices="{devices}"/>"#)
}

/// Returns changes to levels, and the removal of a device with its ban and level.
fn topology_changes() -> Vec<Change> {
    let bans = ban("fence-a", "a", "-INFINITY") + &ban("fence-b", "b", "-INFINITY");
    let with = |levels: &[&String]| {
        let levels: String = levels.iter().map(|level| level.as_str()).collect();
        let topology = format!("<fencing-topology>{levels}</fencing-topology>");
        cib_with(&two_devices(), &bans, &topology)
    };
    let first = level("l1", 1, r#"target="a""#, "fence-a");
    let second = level("l2", 2, r#"target="a""#, "fence-a,fence-b");
    let other = level("l1", 1, r#"target="a""#, "fence-b");
    let pattern = level("l3", 1, r#"target-pattern="b.*""#, "fence-b");
    let rack = r#"target-attribute="rack" target-value="r-2""#;
    let rack = level("l4", 1, rack, "fence-b");
    let without = cib_with(&two_devices(), &bans, "");
    let alone = cib_with(
        &device_for("fence-b", "b"),
        &ban("fence-b", "b", "-INFINITY"),
        "",
    );
    let wanted = cib_with(&two_devices(), &ban("fence-a", "a", "50"), "");
    vec![
        (without.clone(), with(&[&first, &second]), vec![CRMSH, PCS]),
        (
            with(&[&first]),
            with(&[&other, &second, &pattern, &rack]),
            vec![CRMSH, PCS],
        ),
        (with(&[&first]), alone, vec![PCS]),
        (without, wanted, vec![PCS]),
    ]
}

fn device_changes() -> Vec<Change> {
    let both = two_devices();
    let longer = both.replace(r#" timeout="60s""#, r#" timeout="90s" on-fail="restart""#);
    let meta = r#"<meta_attributes id="mm"><nvpair id="mm1" name="priority" value="5"/></meta_attributes>"#;
    let meta = both.replacen("<operations>", &format!("{meta}<operations>"), 1);
    let delay = r#"<nvpair id="d" name="pcmk_delay_base" value="9s"/>"#;
    let first = r#"<nvpair id="fence-a-p0""#;
    let delayed = both.replace(first, &format!("{delay}{first}"));
    let start = r#"<op id="s" name="start" interval="0s" timeout="70s"/></operations>"#;
    let started = both.replacen("</operations>", start, 1);
    let nobody = both.replace(r#"hostlist" value="a""#, r#"hostlist" value="""#);
    let change = |before: &str, after: &str, able: &[Format]| {
        (
            cib_with(before, "", ""),
            cib_with(after, "", ""),
            able.to_vec(),
        )
    };
    vec![
        change(&both, &longer, &[CRMSH, PCS]),
        change(&both, &meta, &[CRMSH, PCS]),
        change(&meta, &both, &[CRMSH, PCS]),
        change(&delayed, &both, &[CRMSH, PCS]),
        change(&both, &started, &[CRMSH, PCS]),
        change(&started, &both, &[CRMSH, PCS]),
        change(&both, &nobody, &[CRMSH]),
    ]
}

/// Returns a change that removes one option, modifies one and adds one.
fn option_changes() -> Vec<Change> {
    let with = |pairs: &[(&str, &str)]| {
        let pair = |(name, value): &(&str, &str)| {
            format!(r#"<nvpair id="o-{name}" name="{name}" value="{value}"/>"#)
        };
        let pairs: String = pairs.iter().map(pair).collect();
        let set = format!(
            r#"<cluster_property_set id="cib-bootstrap-options">{pairs}</cluster_property_set>"#
        );
        cib_with(&two_devices(), "", "").replace(ON, &set)
    };
    let before = with(&[("stonith-enabled", "no"), ("batch-limit", "3")]);
    let after = with(&[("stonith-enabled", "true"), ("migration-limit", "2")]);
    vec![(before, after, vec![PCS])]
}

#[test]
#[ignore = "offline: needs cibadmin, crm, crm_diff and pcs"]
fn formats_apply_or_reject_each_change() {
    let tools = [Tool::Cibadmin, Tool::Crm, Tool::Pcs, Tool::CrmDiff];
    if !require("changes and removals by patch, crmsh and pcs", &tools) {
        return;
    }
    let changes = [topology_changes(), device_changes(), option_changes()];
    for (before, after, able) in changes.concat() {
        let file = || CibFile::with(before.as_bytes()).unwrap();
        let patch = emit_change(&before, &after, Format::Patch).unwrap();
        let by_patch = file();
        let ran = apply_patch(&by_patch, &patch);
        assert_eq!(ran.code, 0, "{patch}\n{ran:?}");
        let result = by_patch.text().unwrap();
        assert_eq!(elements(&result), elements(&after), "{patch}");
        assert_eq!(
            patch_operations(&patch),
            patch_operations(&crm_diff(&before, &after))
        );
        for (format, run) in [
            (
                Format::Crmsh,
                apply_crmsh as fn(&CibFile, &str) -> RunOutput,
            ),
            (Format::Pcs, apply_pcs),
        ] {
            let text = emit_change(&before, &after, format);
            if !able.contains(&format) {
                assert!(text.is_err(), "{text:?}");
                continue;
            }
            let text = text.unwrap();
            let file = file();
            let ran = run(&file, &text);
            assert_eq!(ran.code, 0, "{text}\n{ran:?}");
            assert_eq!(
                normalized(&file.text().unwrap()),
                normalized(&after),
                "{text}"
            );
        }
    }
}

#[test]
#[ignore = "offline: needs cibadmin and crm"]
fn crmsh_keeps_ids_of_existing_device() {
    if !require("the ids that crmsh keeps", &[Tool::Cibadmin, Tool::Crm]) {
        return;
    }
    let before = cib_with(&two_devices(), "", "");
    let after = before.replace(r#"timeout="60s""#, r#"timeout="90s""#);
    let text = emit_change(&before, &after, CRMSH).unwrap();
    let file = CibFile::with(before.as_bytes()).unwrap();
    assert_eq!(apply_crmsh(&file, &text).code, 0, "{text}");
    let result = file.text().unwrap();
    for part in [r#" id="fence-a-p""#, r#" id="fence-a-m""#, r#""90s""#] {
        assert!(result.contains(part), "{text}\n{result}");
    }
}

#[test]
fn error_names_inexpressible_change() {
    let names = nodes(&["a"]);
    let with = |resources: &str, constraints: &str| cib([ON, &names, resources, constraints]);
    let own = device("d", &[("hostlist", "a")], MONITOR);
    let rule = own.replace("<nvpair", r#"<rule id="r" score="1"><expression id="e" attribute="x" operation="defined"/></rule><nvpair"#);
    let line = own.replace("value=\"a\"", "value=\"a&#10;b\"");
    let accent = own.replace("value=\"a\"", "value=\"é\"");
    let backslash = own.replace("value=\"a\"", "value=\"a\\\"");
    let silent = own.replace(MONITOR, "");
    let with_role = ban("vip", "a", "1").replace("score", "role=\"Started\" score");
    let first = ON
        .replace("cib-bootstrap-options", "other")
        .replace("\"on\"", "\"off\"");
    let [second_off, second_on] = ["false", "true"].map(|value| {
        let second = ON.replace("true", value);
        with("", "").replace(ON, &format!("{first}{second}"))
    });
    for (before, after, format, what) in [
        // pcs would write to the first set, which has lower precedence.
        (
            second_off,
            second_on,
            Format::Pcs,
            "options outside of the first set, in `cluster_property_set` `cib-bootstrap-options`",
        ),
        (
            with("", ""),
            with(&rule, ""),
            Format::Pcs,
            "a `rule` in `instance_attributes` `d-p`",
        ),
        (
            with("", ""),
            with(&line, ""),
            Format::Pcs,
            "a line end, or another control character, in `instance_attributes` `d-p`",
        ),
        (
            with("", ""),
            with(&accent, ""),
            Format::Crmsh,
            "a letter that is not ASCII, or a line end, in `instance_attributes` `d-p`",
        ),
        (
            with("", ""),
            with(&backslash, ""),
            Format::Crmsh,
            "a backslash before a quote or at the end of a value, in `instance_attributes` `d-p`",
        ),
        (
            with("", ""),
            with(&silent, ""),
            Format::Pcs,
            "a missing monitor in `primitive` `d`",
        ),
        (
            with(VIP, ""),
            with(VIP, &with_role),
            Format::Pcs,
            "`role` in `rsc_location` `vip-l`",
        ),
        (
            with(VIP, ""),
            with(VIP, TICKET),
            Format::Pcs,
            "a new `rsc_ticket` `t`",
        ),
        (
            with(VIP, TICKET),
            with(VIP, ""),
            Format::Crmsh,
            "the removal of `rsc_ticket` `t`",
        ),
        (
            with(&own, ""),
            with("", ""),
            Format::Crmsh,
            "the removal of `primitive` `d`",
        ),
    ] {
        assert_eq!(emit_change(&before, &after, format).unwrap_err(), what);
    }
}

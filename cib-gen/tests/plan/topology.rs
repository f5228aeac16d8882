//! Tests the planned fencing levels, and their interaction with existing ones.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{ClusterContext, Encryption, Error, Generated, Level, Note, Problem, Spec};
use cib_model::cluster::SplitOutcome;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::text::Assertions as _;
use cib_tests::xml::level;

use crate::bases::{MONITOR, ON, TWO_HOSTS, cib, device, findings, generate, nodes, pairs};

/// The hosts of [`TWO_HOSTS`] with one guest each.
const ONE_EACH: &str = r#"
[[hypervisor]]
uri = "qemu+ssh://root@h1/system"
guests = ["a"]
second-level = { agent = "fence_ipmilan", parameters = { ip = "bmc1" } }
[[hypervisor]]
uri = "qemu+ssh://root@h2/system"
guests = ["b"]
second-level = { agent = "fence_ipmilan", parameters = { ip = "bmc2" } }
"#;

fn try_generate(spec: &str, base: Option<&str>) -> Result<Generated, Error> {
    let spec = Spec::from_toml(spec, Encryption::Required)?;
    let base = base.map(|base| SourceFile::new("base", base));
    let context = ClusterContext {
        base: base.as_ref(),
        ..ClusterContext::default()
    };
    generate(&spec, &context)
}

#[track_caller]
fn generated(spec: &str, base: Option<&str>) -> Generated {
    try_generate(spec, base).unwrap()
}

/// Returns the problem, and the text that it points at in the specification or the base.
#[track_caller]
fn refused(spec: &str, base: Option<&str>) -> (Problem, String) {
    let error = try_generate(spec, base).unwrap_err();
    let source = match error.place.map(|place| place.input) {
        Some(cib_gen::Input::Base) => base.unwrap(),
        _ => spec,
    };
    let place = error
        .place
        .map(|place| source[place.span.range()].to_owned());
    (error.problem, place.unwrap_or_default())
}

/// Formats each level as `node index devices`.
fn levels(levels: &[Level]) -> Vec<String> {
    let level =
        |level: &Level| format!("{} {} {}", level.node, level.index, level.devices.join("+"));
    levels.iter().map(level).collect()
}

/// Builds an empty configuration with these nodes, one element per line.
fn empty(names: &[&str]) -> String {
    cib([ON, &nodes(names), "", ""]).replace("><", ">\n<")
}

/// Builds a configuration with these nodes, resources and levels.
fn with_levels(names: &[&str], resources: &str, levels: &str) -> String {
    let base = cib([ON, &nodes(names), resources, ""]);
    let topology = format!("<fencing-topology>{levels}</fencing-topology></configuration>");
    base.replace("</configuration>", &topology)
}

#[test]
fn plans_guest_level_before_host_level() {
    let fresh = generated(TWO_HOSTS, None);
    let expected = [
        "a 1 fence-a",
        "a 2 fence-host-h1",
        "b 1 fence-b",
        "b 2 fence-host-h1",
        "c 1 fence-c",
        "c 2 fence-host-h2",
        "d 1 fence-d",
        "d 2 fence-host-h2",
    ];
    assert_eq!(levels(&fresh.plan.levels), expected);
    let hosts = &fresh.plan.devices[4..];
    assert_eq!(hosts[0].parameter("pcmk_host_list"), Some("a b"));
    assert_eq!(hosts[1].parameter("pcmk_host_map"), Some("c:7;d:7"));
    assert_eq!([&hosts[0].bans, &hosts[1].bans], [&["a", "b"], &["c", "d"]]);

    let again = generated(TWO_HOSTS, Some(&fresh.document));
    assert_eq!(again.edits, []);
    let base = cib(["", &nodes(&["a", "b", "c", "d"]), "", ""]);
    let merged = generated(TWO_HOSTS, Some(&base));
    assert_eq!(generated(TWO_HOSTS, Some(&merged.document)).edits, []);
    for document in [&fresh.document, &merged.document] {
        assert_eq!(findings(document), [""; 0]);
    }
}

#[test]
fn rejects_second_level_without_outside_node() {
    let one = TWO_HOSTS
        .split("[[hypervisor]]")
        .take(2)
        .collect::<Vec<_>>()
        .join("[[hypervisor]]");
    let alone = Problem::NobodyOutside {
        host: "h1".to_owned(),
    };
    let (problem, place) = refused(&one, None);
    assert_eq!(problem, alone);
    place.assert_has("fence_ipmilan");
    let base = cib([ON, &nodes(&["a", "b"]), "", ""]);
    assert_eq!(refused(&one, Some(&base)).0, alone);
    // A bare-metal node outside the host can fence it.
    let base = cib([ON, &nodes(&["a", "b", "metal"]), "", ""]);
    assert_eq!(generated(&one, Some(&base)).plan.levels.len(), 4);
}

#[test]
fn the_protected_guest_survives_a_split_by_either_level() {
    let merged = generated(ONE_EACH, Some(&empty(&["a", "b"])));
    let delays: Vec<_> = merged
        .plan
        .devices
        .iter()
        .map(|own| (own.id.as_str(), own.parameter("pcmk_delay_base")))
        .collect();
    let expected = [
        ("fence-a", Some("10s")),
        ("fence-b", None),
        ("fence-host-h1", Some("10s")),
        ("fence-host-h2", None),
    ];
    assert_eq!(delays, expected);
    // Where the hosts cannot reach each other, the first level fails for both.
    let lines = merged
        .document
        .lines()
        .filter(|line| !line.contains("-level-1\""));
    let without: String = lines.flat_map(|line| [line, "\n"]).collect();
    for document in [&merged.document, &without] {
        let source = SourceFile::new("t", document.as_str());
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let first = cluster.node("a").unwrap();
        let split = cluster.split(&[first]).unwrap();
        assert_eq!(split.outcome, SplitOutcome::FirstWins(0), "{document}");
    }
    assert_eq!(findings(&merged.document), [""; 0]);
}

#[test]
fn new_levels_follow_foreign_levels() {
    let pdu = r#"<primitive id="pdu" class="stonith" type="fence_apc"><instance_attributes id="pi"><nvpair id="p1" name="pcmk_host_map" value="a:1"/></instance_attributes></primitive>"#;
    let theirs = level("theirs", r#"target="A""#, 2, "pdu");
    let base = with_levels(&["a", "b"], pdu, &theirs);
    let merged = generated(ONE_EACH, Some(&base));
    let expected = [
        "a 3 fence-a",
        "a 4 fence-host-h1",
        "b 1 fence-b",
        "b 2 fence-host-h2",
    ];
    assert_eq!(levels(&merged.plan.levels), expected);
    merged.document.assert_has(&theirs);
    let note = Note::LevelOfOthers {
        node: "a".to_owned(),
        level: "theirs".to_owned(),
    };
    assert!(merged.plan.notes.contains(&note), "{:?}", merged.plan.notes);
    assert_eq!(generated(ONE_EACH, Some(&merged.document)).edits, []);

    // A level is added even without a second level, because a device outside all levels is never tried.
    let plain = "[[hypervisor]]\nuri = \"qemu+ssh://root@h1/system\"\nguests = [\"a\"]\n";
    let merged = generated(plain, Some(&base));
    assert_eq!(levels(&merged.plan.levels), ["a 3 fence-a"]);
}

#[test]
fn reuses_foreign_level_with_planned_device() {
    let first = generated(ONE_EACH, Some(&empty(&["a", "b"])));
    let renamed = first.document.replace("fence-a-level-", "my-level-");
    let again = generated(ONE_EACH, Some(&renamed));
    assert_eq!(again.edits, []);
    assert_eq!(
        levels(&again.plan.levels),
        ["b 1 fence-b", "b 2 fence-host-h2"]
    );
    // Devices that the user added to cib-gen's level are kept.
    let added = first
        .document
        .replace("devices=\"fence-a\"", "devices=\"fence-a,pdu\"");
    assert_eq!(generated(ONE_EACH, Some(&added)).edits, []);
    // A missing first level is inserted before the second.
    let line = first
        .document
        .lines()
        .find(|line| line.contains("fence-a-level-1"))
        .unwrap();
    let again = generated(ONE_EACH, Some(&first.document.replace(line, "")));
    assert_eq!(
        levels(&again.plan.levels)[..2],
        ["a 1 fence-a", "a 2 fence-host-h1"]
    );
}

const SBD: &str = r#"<primitive id="x" class="stonith" type="external/sbd"/>"#;
const ONLY_A: &str = "[[hypervisor]]\nuri = \"qemu+ssh://root@h1/system\"\nguests = [\"a\"]\n";

#[test]
fn new_levels_follow_copies_of_pattern_levels() {
    let pattern = level("many", r#"target-pattern="[ab]""#, 1, "x");
    let base = with_levels(&["a", "b"], SBD, &pattern);
    let merged = generated(ONLY_A, Some(&base));
    assert_eq!(levels(&merged.plan.levels), ["a 1 x", "a 2 fence-a"]);
    merged.document.assert_has(&pattern);
    let is_copied =
        |note: &Note| matches!(note, Note::LevelCopied { level, .. } if level == "many");
    assert!(merged.plan.notes.iter().any(is_copied));
    // A later second level does not take the place of the copy.
    let second = generated(ONE_EACH, Some(&merged.document));
    let expected = [
        "a 2 fence-a",
        "a 3 fence-host-h1",
        "b 1 x",
        "b 2 fence-b",
        "b 3 fence-host-h2",
    ];
    assert_eq!(levels(&second.plan.levels), expected);
    assert_eq!(generated(ONE_EACH, Some(&second.document)).edits, []);
}

#[test]
fn copies_attribute_levels_only_for_matching_nodes() {
    let rack = level(
        "many",
        r#"target-attribute="rack" target-value="1""#,
        2,
        "x",
    );
    let attribute = r#"uname="a"><instance_attributes id="n"><nvpair id="n1" name="rack" value="1"/></instance_attributes></node>"#;
    let base = with_levels(&["a", "b"], SBD, &rack);
    assert_eq!(generated(ONLY_A, Some(&base)).plan.levels, []);
    let merged = generated(ONLY_A, Some(&base.replace(r#"uname="a"/>"#, attribute)));
    assert_eq!(levels(&merged.plan.levels), ["a 2 x", "a 3 fence-a"]);
}

#[test]
fn pattern_level_with_planned_device_is_enough() {
    let own = level("many", r#"target-pattern="^a""#, 1, "fence-a");
    let other = level("all", r#"target-pattern=".""#, 1, "fence-a");
    for existing in [own.clone(), own + &other] {
        let base = with_levels(&["a", "b"], "", &existing);
        assert_eq!(generated(ONLY_A, Some(&base)).plan.levels, []);
    }
}

/// The fencer picks either pattern, so there is no right one to copy.
#[test]
fn does_not_override_overlapping_patterns() {
    let patterns = level("many", r#"target-pattern="[ab]""#, 1, "x")
        + &level("all", r#"target-pattern=".""#, 1, "x");
    let base = with_levels(&["a", "b"], SBD, &patterns);
    for spec in [ONLY_A, ONE_EACH] {
        let (problem, place) = refused(spec, Some(&base));
        let many = Problem::LevelForMany {
            level: "many".to_owned(),
            node: "a".to_owned(),
        };
        assert_eq!((problem, &*place), (many, "many"));
    }
}

#[test]
fn fails_if_all_nine_levels_are_used() {
    let full: String = (1..=9)
        .map(|at| level(&format!("l{at}"), r#"target="a""#, at, "x"))
        .collect();
    let (problem, _) = refused(ONE_EACH, Some(&with_levels(&["a", "b"], "", &full)));
    assert_eq!(
        problem,
        Problem::NoLevelLeft {
            node: "a".to_owned()
        }
    );
}

#[test]
fn spec_changes_update_values_in_place() {
    let first = generated(TWO_HOSTS, None).document;
    let edits = |spec: &str| {
        let changed = generated(spec, Some(&first));
        let edit =
            |edit: &cib_model::text::Edit| (first[edit.span.range()].to_owned(), edit.text.clone());
        changed
            .edits
            .iter()
            .map(edit)
            .filter(|(old, _)| !old.is_empty())
            .collect::<Vec<_>>()
    };
    let moved = TWO_HOSTS.replace("bmc1", "bmc9");
    assert_eq!(edits(&moved), pairs([("bmc1", "bmc9")]));
    let shared = format!("layout = \"hypervisor\"\n{TWO_HOSTS}");
    let other_agent = TWO_HOSTS
        .replace("fence_ipmilan", "fence_redfish")
        .replace("\"bmc1\"", "\"bmc1\", password_script = \"/p\"");
    for spec in [shared, other_agent] {
        assert_eq!(
            levels(&generated(&spec, Some(&first)).plan.levels),
            levels(&generated(&spec, None).plan.levels)
        );
    }
    // Without the plug, `pcmk_host_list` replaces `pcmk_host_map`.
    let plain = TWO_HOSTS
        .replace(" plug = \"7\",", "")
        .replace("fence_apc", "fence_ipmilan");
    let after = generated(&plain, Some(&first)).document;
    after.assert_lacks("pcmk_host_map");
    after.assert_has("value=\"c d\"");
    assert_eq!(generated(&plain, Some(&after)).edits, []);
}

#[test]
fn notes_foreign_devices_excluded_by_levels() {
    let theirs = device(
        "theirs",
        &[("hostlist", "a,z"), ("hypervisor_uri", "lxc+ssh://x/")],
        MONITOR,
    );
    let base = cib([ON, &nodes(&["a", "b"]), &theirs, ""]);
    let merged = generated(ONE_EACH, Some(&base));
    let note = Note::NoLongerTried {
        device: "theirs".to_owned(),
        node: "a".to_owned(),
    };
    assert!(merged.plan.notes.contains(&note), "{:?}", merged.plan.notes);
    let again = generated(ONE_EACH, Some(&merged.document));
    assert!(!again.plan.notes.contains(&note));
}

#[test]
fn rejects_foreign_second_level_device() {
    let theirs = r#"<primitive id="ipmi-h1" class="stonith" type="fence_ipmilan"><instance_attributes id="i"><nvpair id="i1" name="pcmk_host_list" value="a"/><nvpair id="i2" name="ip" value="bmc1"/></instance_attributes></primitive>"#;
    let base = cib([ON, &nodes(&["a", "b"]), theirs, ""]);
    let (problem, place) = refused(ONE_EACH, Some(&base));
    assert!(matches!(problem, Problem::Foreign { .. }), "{problem:?}");
    assert_eq!(place, "ipmi-h1");
}

#[test]
fn rejects_invalid_second_level_with_span() {
    let replaced = |from: &str, to: &str| {
        let (problem, place) = refused(&ONE_EACH.replacen(from, to, 1), None);
        (problem.to_string(), place)
    };
    for (from, to, place) in [
        ("fence_ipmilan", "fence_scsi", "\"fence_scsi\""),
        ("fence_ipmilan", "fence_sbd", "\"fence_sbd\""),
        ("fence_ipmilan", "fence_kdump", "\"fence_kdump\""),
        ("fence_ipmilan", "external/ipmi", "\"external/ipmi\""),
        ("fence_ipmilan", "fence_x y", "\"fence_x y\""),
        ("fence_ipmilan", "fence_ipmlan", "\"fence_ipmlan\""),
        ("ip = \"bmc1\"", "ip = \"bmc1\", lanpuls = \"1\"", "lanpuls"),
        (
            "fence_ipmilan\", parameters = { ip",
            "fence_apc\", parameters = { login",
            "\"fence_apc\"",
        ),
        (
            "ip = \"bmc1\"",
            "ip = \"bmc1\", pcmk_host_list = \"a\"",
            "pcmk_host_list",
        ),
        (
            "ip = \"bmc1\"",
            "ip = \"bmc1\", pcmk_reboot_timeot = \"9\"",
            "pcmk_reboot_timeot",
        ),
        ("ip = \"bmc1\"", "ip = \"bmc1\", \"a b\" = \"9\"", "\"a b\""),
        ("ip = \"bmc1\"", "ip = \"b\\u0007\"", "\"b\\u0007\""),
        ("ip = \"bmc1\"", "ip = \"****\"", "\"****\""),
        ("ip = \"bmc1\"", "ip = \"\"", "\"\""),
        ("agent =", "plug = \"a;b\", agent =", "\"a;b\""),
    ] {
        let (message, found) = replaced(from, to);
        assert_eq!(found, place, "{to}: {message}");
        assert!(!message.contains('\u{7}'), "{message:?}");
    }
    let (message, _) = replaced("bmc1", "bmc2");
    message.assert_has("`h1` and `h2` have the same");
    let (message, _) = replaced("@h2", "@H1");
    message.assert_has("are the same machine");
}

#[test]
fn suggests_fix_for_misspelt_second_level() {
    let helped = |from: &str, to: &str| {
        let (problem, _) = refused(&ONE_EACH.replacen(from, to, 1), None);
        (problem.to_string(), problem.help().unwrap())
    };
    let (message, help) = helped("fence_ipmilan", "fence_ipmlan");
    assert_eq!(message, "agent `fence_ipmlan` is unknown");
    assert_eq!(help, "did you mean `fence_ipmilan`?");
    let (_, help) = helped("ip =", "lanpuls = \"1\", ip =");
    assert_eq!(help, "did you mean `lanplus`?");
}

#[test]
fn accepts_unknown_second_level_parameters() {
    let unknown = |to: &str| {
        let fresh = generated(&ONE_EACH.replacen("ip = \"bmc1\"", to, 1), None);
        let notes = fresh.plan.notes.iter();
        let notes = notes.filter(|note| matches!(note, Note::ParameterUnknown { .. }));
        let notes: Vec<_> = notes.map(Note::to_string).collect();
        (notes, fresh.document.contains("frobnicate"))
    };
    let (notes, is_written) = unknown("ip = \"bmc1\", frobnicate = \"1\"");
    assert!(is_written);
    assert_eq!(
        notes,
        [
            "`frobnicate` is not a known `fence_ipmilan` parameter: check that your version of the agent supports it"
        ]
    );
    // A custom agent has no known parameters, so there is no note.
    let own = ONE_EACH.replace("fence_ipmilan", "fence_our_own");
    let fresh = generated(&own.replace("ip =", "frobnicate ="), None);
    let notes = fresh.plan.notes.iter();
    let mut notes = notes.filter(|note| matches!(note, Note::ParameterUnknown { .. }));
    assert!(notes.next().is_none() && fresh.document.contains("frobnicate"));
}

#[test]
fn explicit_timeout_is_kept_beside_computed_one() {
    let slow = "ip = \"bmc1\", power_timeout = \"60\", pcmk_off_timeout = \"100\"";
    let fresh = generated(&ONE_EACH.replacen("ip = \"bmc1\"", slow, 1), None);
    let mut devices = fresh.plan.devices.iter();
    let host = devices.find(|own| own.id == "fence-host-h1").unwrap();
    let limits = ["pcmk_off_timeout", "pcmk_reboot_timeout"].map(|name| host.parameter(name));
    assert_eq!(limits, [Some("100"), Some("90")]);
    assert_eq!(findings(&fresh.document), [""; 0]);
}

#[test]
fn warns_about_secret_without_showing_it() {
    let spec = ONE_EACH.replacen("ip = \"bmc1\"", "ip = \"bmc1\", password = \"hunter2\"", 1);
    let fresh = generated(&spec, None);
    let note = fresh
        .plan
        .notes
        .iter()
        .find(|note| matches!(note, Note::Secret { .. }));
    let words = note.unwrap().to_string();
    words.assert_has("`fence_ipmilan` device for `h1` stores `password`");
    words.assert_lacks("hunter2");
}

#[test]
fn prune_removes_stale_devices_with_their_levels() {
    let first = generated(TWO_HOSTS, None).document;
    let plain: String = TWO_HOSTS
        .lines()
        .filter(|line| !line.starts_with("second"))
        .flat_map(|line| [line, "\n"])
        .collect();
    let kept = generated(&plain, Some(&first));
    kept.document.assert_lacks("fence-host-");
    let removed = Note::Pruned {
        id: "fence-host-h1".to_owned(),
    };
    assert!(kept.plan.notes.contains(&removed), "{:?}", kept.plan.notes);
    let spec = Spec::from_toml(&plain, Encryption::Required)
        .unwrap()
        .pruning();
    let base = SourceFile::new("base", first.as_str());
    let pruned = generate(&spec, &ClusterContext::of(&base))
        .unwrap()
        .document;
    pruned.assert_lacks("fence-host-");
    pruned.assert_lacks("<fencing-level");
    let shared = format!("layout = \"hypervisor\"\n{TWO_HOSTS}");
    let spec = Spec::from_toml(&shared, Encryption::Required)
        .unwrap()
        .pruning();
    let pruned = generate(&spec, &ClusterContext::of(&base)).unwrap();
    let ours = levels(&pruned.plan.levels);
    assert_eq!(ours[..2], ["a 1 fence-h1", "a 2 fence-host-h1"]);
    pruned.document.assert_lacks("\"fence-a\"");
}

#[test]
fn second_level_covers_guests_of_all_drivers() {
    let spec = r#"
[[hypervisor]]
uri = "xen+ssh://root@H1/"
guests = ["a"]
[[hypervisor]]
uri = "qemu+ssh://root@h1/system"
guests = ["b"]
second-level = { agent = "fence_ipmilan", parameters = { ip = "bmc1", username = "u" } }
[[hypervisor]]
uri = "qemu+ssh://root@h2/system"
guests = ["c"]
"#;
    let first = generated(spec, None);
    let board = &first.plan.devices[3];
    assert_eq!(board.parameter("pcmk_host_list"), Some("a b"));
    assert_eq!(board.bans, ["a", "b"]);
    assert_eq!(generated(spec, Some(&first.document)).edits, []);
}

#[test]
fn moved_guest_loses_level_of_old_host() {
    let spec = |first: &str, second: &str| {
        format!(
            r#"
[[hypervisor]]
uri = "qemu+ssh://root@h1/system"
guests = [{first}]
second-level = {{ agent = "fence_ipmilan", parameters = {{ ip = "bmc1", username = "u" }} }}
[[hypervisor]]
uri = "qemu+ssh://root@h2/system"
guests = [{second}]
"#
        )
    };
    let before = generated(&spec(r#""a", "b""#, r#""c""#), None).document;
    let moved = spec(r#""b""#, r#""c", "a""#);
    let kept = generated(&moved, Some(&before));
    let removed = Note::Pruned {
        id: "fence-a-level-2".to_owned(),
    };
    assert!(kept.plan.notes.contains(&removed), "{:?}", kept.plan.notes);
    let pruning = Spec::from_toml(&moved, Encryption::Required)
        .unwrap()
        .pruning();
    let base = SourceFile::new("base", before.as_str());
    let pruned = generate(&pruning, &ClusterContext::of(&base)).unwrap();
    pruned.document.assert_lacks("fence-a-level-2");
    pruned.document.assert_has("fence-b-level-2");
    let gone = Note::Pruned {
        id: "fence-a-level-2".to_owned(),
    };
    assert!(pruned.plan.notes.contains(&gone));

    let without = spec(r#""b""#, r#""c""#);
    let pruning = Spec::from_toml(&without, Encryption::Required)
        .unwrap()
        .pruning();
    let pruned = generate(&pruning, &ClusterContext::of(&base)).unwrap();
    pruned.document.assert_lacks("fence-a-");
}

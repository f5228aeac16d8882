//! A fix or command does all that its finding needs, or nothing, and a harmful edit is named in every syntax.

use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

const PAIR: &str = r#"node 1: n1
node 2: n2
primitive f1 stonith:external/libvirt params hostlist=n1 hypervisor_uri="qemu+ssh://root@kvm1/system" op monitor interval=60s
primitive f2 stonith:external/libvirt params hostlist=n2 hypervisor_uri="qemu+ssh://root@kvm1/system" op monitor interval=60s
primitive web systemd:nginx op monitor interval=60s timeout=100s
location l1 f1 -inf: n1
location l2 f2 -inf: n2
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync stonith-enabled=true
"#;

fn swapped() -> String {
    PAIR.replace("f1 -inf: n1", "f1 -inf: n2")
        .replace("f2 -inf: n2", "f2 -inf: n1")
}

fn with_delay(crm: &str) -> String {
    crm.replace("hostlist=n1", "hostlist=n1 pcmk_delay_base=10s")
}

fn xml(crm: &str) -> String {
    let translation = Translation::of(&SourceFile::new("cib.crm", crm)).unwrap();
    translation.source().text().to_owned()
}

/// Returns the text after `--fix --unsafe-fixes` with further flags.
fn fixed(text: &str, flags: &[&str]) -> String {
    let args = [&["--fix", "--unsafe-fixes", "-"], flags].concat();
    Sandbox::new(&[]).feed(&args, text.as_bytes()).stdout
}

/// Returns the help of the first finding of a rule.
fn helps(text: &str, rule: &str) -> Vec<String> {
    let ran = Sandbox::new(&[]).feed(&["--format=json", "-"], text.as_bytes());
    let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    findings
        .filter(|it| it["rule"] == rule)
        .map(|it| it["help"].as_str().unwrap().to_owned())
        .collect()
}

fn help(text: &str, rule: &str) -> String {
    helps(text, rule).remove(0)
}

#[test]
fn swapped_bans_are_corrected_with_the_delay() {
    let result = fixed(&xml(&swapped()), &[]);
    result.assert_has("pcmk_delay_base");
    let ran = Sandbox::new(&[]).feed(&["-"], result.as_bytes());
    assert_eq!(ran.code, 0, "{ran:?}");
}

#[test]
fn help_for_a_swapped_ban_names_a_missing_delay() {
    for (crm, lacks_delay) in [(swapped(), true), (with_delay(&swapped()), false)] {
        let help = help(&crm, "fence-device-prefers-target");
        assert_eq!(help.contains("fencing delay"), lacks_delay, "{help}");
    }
}

#[test]
fn swapped_bans_stay_if_no_delay_may_be_added() {
    let text = xml(&swapped());
    assert_eq!(fixed(&text, &["--ignore=fence-race"]), text);
    // In crm syntax, a fix only replaces words.
    assert_eq!(fixed(&swapped(), &[]), swapped());
    assert_eq!(fixed(&with_delay(&swapped()), &[]), with_delay(PAIR));
}

#[test]
fn swapped_bans_stay_if_the_result_takes_a_service_down() {
    let text = xml(&format!(
        "{}colocation c inf: web f1\nlocation l3 web -inf: n2\n",
        swapped()
    ));
    assert!(
        fixed(&text, &[]).contains(r#"rsc="f1" score="-INFINITY" node="n2""#),
        "{text}"
    );
}

#[test]
fn bans_stay_if_the_targets_are_in_doubt() {
    let text = xml(&swapped()
        .replace("hostlist=n1", "hostlist=n1:vm-a")
        .replace("hostlist=n2", "hostlist=n2:vm-b"));
    assert_eq!(fixed(&text, &[]), text);

    let one_in_doubt = xml(&swapped().replace("hostlist=n2", "hostlist=n2:vm-b"));
    assert_eq!(fixed(&one_in_doubt, &[]), one_in_doubt);
}

#[test]
fn command_does_not_enable_fencing_before_the_delay() {
    let disabled = PAIR.replace("stonith-enabled=true", "stonith-enabled=false");
    let racing = help(&disabled, "fencing-disabled");
    racing.assert_has("pcmk_delay_base");
    racing.assert_lacks("crm configure");
    let delayed = help(&with_delay(&disabled), "fencing-disabled");
    delayed.assert_ends("`crm configure property stonith-enabled=true`");
}

#[test]
fn outage_of_an_edit_is_named_in_every_syntax() {
    let harmless = format!(
        "{}location ban web -inf: n2.example.com\n",
        with_delay(PAIR)
    );
    let harmful = format!("{harmless}location other web -inf: n1\n");
    for (crm, is_outage) in [(harmless, false), (harmful, true)] {
        for text in [xml(&crm), crm] {
            let help = help(&text, "location-node-unknown");
            assert_eq!(
                help.contains("would leave `web` running nowhere"),
                is_outage,
                "{help}"
            );
        }
    }
}

#[test]
fn outage_of_a_manual_fix_is_named() {
    for (role, is_outage) in [("Stopped", true), ("Started", false)] {
        let crm = with_delay(PAIR).replace(
            "systemd:nginx",
            &format!("systemd:nginx meta target_role={role}"),
        );
        let help = help(&xml(&crm), "meta-attribute-misspelt");
        assert_eq!(help.contains("stops `web`"), is_outage, "{help}");
    }
}

/// Returns the pair with this many further services, each with these lines, in which `{}` is its number.
fn with_services(count: usize, lines: &str) -> String {
    let lines = format!("primitive s{{}} systemd:s{{}} {lines}\n");
    let services = (0..count).map(|number| lines.replace("{}", &number.to_string()));
    with_delay(PAIR) + &services.collect::<String>()
}

/// Returns an opt-in cluster in which each service has a leftover preference. One may have no other node.
fn with_leftovers(count: usize, stranded: Option<usize>) -> String {
    let locations = "\nlocation cli-prefer-s{} s{} inf: n1\nlocation on{} s{} 100: n2";
    let mut crm =
        with_services(count, locations).replace("stonith-enabled=true", "symmetric-cluster=false");
    if let Some(at) = stranded {
        crm = crm.replace(&format!("location on{at} s{at} 100: n2\n"), "");
    }
    xml(&crm)
}

#[test]
fn outage_is_not_hidden_in_a_group_of_findings() {
    for (stranded, excerpts) in [(None, 1), (Some(50), 2)] {
        let text = with_leftovers(52, stranded);
        let ran = Sandbox::new(&[]).feed(&["--format=text", "-"], text.as_bytes());
        let count = |part| ran.stdout.matches(part).count();
        assert_eq!(count("[location-left-by-move]"), excerpts, "{ran:?}");
        assert_eq!(count("running nowhere"), excerpts - 1, "{ran:?}");
    }
}

#[test]
fn edit_beyond_the_budget_is_not_shown_as_harmless() {
    let crm = with_services(1, "\nlocation cli-prefer-s{} s{} inf: n1");
    for (instances, is_beyond) in [(2, false), (100_000, true)] {
        let clone = format!("clone all web meta globally-unique=true clone-max={instances}\n");
        let help = help(&xml(&format!("{crm}{clone}")), "location-left-by-move");
        assert_eq!(
            help.contains("can start, stop or move"),
            is_beyond,
            "{help}"
        );
    }
}

#[test]
fn outage_is_named_among_many_harmless_edits_of_its_rule() {
    for (stranded, outages) in [(None, 0), (Some(6), 1)] {
        let mut helps = helps(&with_leftovers(12, stranded), "location-left-by-move");
        assert_eq!(helps.len(), 12);
        helps.retain(|help| help.contains("(this "));
        assert_eq!(helps.len(), outages, "{helps:?}");
        assert!(helps.iter().all(|help| help.contains("`s6`")), "{helps:?}");
    }
}

#[test]
fn stop_is_named_although_another_edit_of_its_rule_would_hide_it() {
    let crm = with_services(8, "meta is_managed=false")
        .replace("systemd:s6 meta", "systemd:s6 meta target_role=Stopped");
    let helps = helps(&xml(&crm), "meta-attribute-misspelt");
    let stops = helps.iter().filter(|help| help.contains("stops `s6`"));
    assert_eq!(stops.count(), 1, "{helps:?}");
}

#[test]
fn ban_of_a_third_node_stays_if_only_the_list_names_the_target() {
    for (list, is_fixed) in [("n1:vm-a", false), ("n1:vm-n1", true), ("n1", true)] {
        let crm = format!("node 3: n3\n{PAIR}").replace("hostlist=n1", &format!("hostlist={list}"));
        let text = xml(&crm.replace("f1 -inf: n1", "f1 -inf: n2"));
        let is_banned = fixed(&text, &[]).contains(r#"rsc="f1" score="-INFINITY" node="n1""#);
        assert_eq!(is_banned, is_fixed, "{list}");
    }
}

//! Edits without a command are tried in batches, which must hide no outage, and leave no fix of an error unverified.

use cib_tests::xml::{CibXml, PrimitiveXml, location};
use serde_json::Value;

use crate::support::sandbox::Sandbox;

/// Returns an opt-in cluster in which a manual move has left each of this many services on `n1`. Each can also run on `n2`.
/// `db` and `app` have only the given constraints.
fn cib(moved: usize, constraints: &[String]) -> String {
    let service = |id: &str| {
        let service = PrimitiveXml::new(id, &format!("systemd:{id}"));
        service
            .monitor(r#"interval="30s" timeout="100s""#)
            .to_string()
    };
    let mut resources = vec![service("db"), service("app")];
    let mut all = vec![
        location("fence-1", "fence", "n1", "0"),
        location("fence-2", "fence", "n2", "0"),
    ];
    for id in (0..moved).map(|number| format!("s{number}")) {
        resources.push(service(&id));
        all.push(location(&format!("cli-prefer-{id}"), &id, "n1", "INFINITY"));
        all.push(location(&format!("{id}-2"), &id, "n2", "10"));
    }
    CibXml::with_nodes(&["n1", "n2"])
        .options(&[("dc-version", "2.1.5"), ("symmetric-cluster", "false")])
        .resources(PrimitiveXml::new("fence", "stonith:fence_xvm"))
        .resources(resources.concat())
        .constraints(all.concat() + &constraints.concat())
        .to_string()
}

/// Makes each trial cost this share of the budget, which counts the bytes of the text.
fn with_trials_in_budget(cib: &str, trials: usize) -> String {
    let comment = "unused ".repeat(128_000 * 60 / 7 / trials);
    cib.replace("<status/>", &format!("<status/><!-- {comment} -->"))
}

fn findings(cib: &str, rule: &str) -> Vec<Value> {
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
    let report: Value =
        serde_json::from_str(&sandbox.run(&["--format=json", "cib.xml"]).stdout).unwrap();
    let findings = report["findings"].as_array().into_iter().flatten();
    findings
        .filter(|finding| finding["rule"] == rule)
        .cloned()
        .collect()
}

/// Returns the effects that the report names for removing the leftovers of moves.
fn effects(cib: &str) -> Vec<String> {
    let findings = findings(cib, "location-left-by-move");
    assert!(findings.len() >= 5, "{findings:?}");
    let summaries = findings
        .iter()
        .filter_map(|finding| finding["effect"]["summary"].as_str());
    summaries.map(str::to_owned).collect()
}

/// Without `cli-prefer-db`, `db` can run only on `n2`, and that needs the ban gone too.
#[test]
fn edit_of_the_same_resource_hides_no_outage() {
    let constraints = [
        location("db-2", "db", "n2", "10"),
        location("cli-prefer-db", "db", "n1", "INFINITY"),
        location("cli-ban-db-on-n2", "db", "n2", "-INFINITY"),
    ];
    assert_eq!(
        effects(&cib(5, &constraints)),
        ["would leave `db` running nowhere"]
    );
}

#[test]
fn edit_of_a_colocated_resource_hides_no_outage() {
    let constraints = [
        location("db-1", "db", "n1", "10"),
        location("db-2", "db", "n2", "10"),
        location("cli-ban-db-on-n2", "db", "n2", "-INFINITY"),
        location("app-2", "app", "n2", "10"),
        location("cli-prefer-app", "app", "n1", "INFINITY"),
        r#"<rsc_colocation id="with" rsc="app" with-rsc="db" score="INFINITY"/>"#.to_owned(),
    ];
    assert_eq!(
        effects(&cib(5, &constraints)),
        ["would leave `app` running nowhere"]
    );
}

#[test]
fn edits_of_separate_resources_need_only_one_trial() {
    let constraints = [
        location("db-1", "db", "n1", "0"),
        location("app-1", "app", "n1", "0"),
    ];
    let cib = with_trials_in_budget(&cib(12, &constraints), 8);
    assert_eq!(effects(&cib), Vec::<String>::new());
}

/// Returns a cluster whose services all need the clone of `db`.
fn with_shared_clone(constraints: &[String]) -> String {
    let mut all = vec![
        location("base-1", "base", "n1", "0"),
        location("base-2", "base", "n2", "0"),
    ];
    all.push(location("app-1", "app", "n1", "0"));
    all.extend_from_slice(constraints);
    for id in (0..12).map(|number| format!("s{number}")) {
        all.push(format!(
            r#"<rsc_colocation id="{id}-with" rsc="{id}" with-rsc="base" score="INFINITY"/>"#
        ));
    }
    cib(12, &all)
        .replace(
            r#"<primitive id="db""#,
            r#"<clone id="base"><primitive id="db""#,
        )
        .replace(r#"<primitive id="app""#, r#"</clone><primitive id="app""#)
}

#[test]
fn services_that_only_share_a_clone_are_tried_together() {
    let cib = with_shared_clone(&[]);
    assert_eq!(
        effects(&with_trials_in_budget(&cib, 8)),
        Vec::<String>::new()
    );
}

/// With the clone banned from `n2`, each service needs its own leftover to run at all.
#[test]
fn edit_of_a_shared_clone_hides_no_outage() {
    let cib = with_shared_clone(&[location("cli-ban-base-on-n2", "base", "n2", "-INFINITY")]);
    let outages: Vec<_> = (0..12)
        .map(|number| format!("would leave `s{number}` running nowhere"))
        .collect();
    assert_eq!(effects(&cib), outages);
}

#[test]
fn previews_leave_no_fix_of_an_error_unverified() {
    let constraints = [
        location("db-1", "db", "n1", "0"),
        location("app-1", "app", "n1", "0"),
    ];
    let device = r#"type="external/libvirt"><instance_attributes id="p"><nvpair id="h" name="hostlist" value="n1 n2"/>
<nvpair id="u" name="hypervisor_uri" value="qemu+shh://root@192.0.2.1/system"/></instance_attributes></primitive>"#;
    // Each edit stops its service, so each needs its own trial.
    let cib = cib(12, &constraints)
        .replace(r#"score="10""#, r#"score="-INFINITY""#)
        .replace(r#"type="fence_xvm"/>"#, device);
    let is_unverified = |trials| {
        let finding = &findings(
            &with_trials_in_budget(&cib, trials),
            "hypervisor-uri-unknown-transport",
        )[0];
        assert_eq!(finding["severity"], "error");
        assert!(finding["fix"].is_object(), "{finding}");
        finding["fix"]["unverified"] == true
    };
    assert!(!is_unverified(12));
    // A fix costs five trials, so it still stays within the budget.
    assert!(is_unverified(4));
}

//! All combinations of `maintenance-mode`, `maintenance` and `is-managed`. Pacemaker starts a resource only if it manages it.

use std::fmt::Write as _;

use cib_model::drill::{Drill, Event};
use cib_model::internal::{Management, management};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::skip::require;
use cib_tests::tools::{Tool, crm_simulate};
use cib_tests::xml::{CibXml, PrimitiveXml, nvset};

use super::prepared::release;

/// The values of each setting. An empty one leaves it unset.
const VALUES: [&str; 5] = ["", "true", "false", "default", "invalid"];

/// Returns a set with the pairs that have a value.
fn set(tag: &str, id: &str, pairs: &[(&str, &str)]) -> String {
    let given = pairs.iter().filter(|(_, value)| !value.is_empty());
    nvset(tag, id, &Vec::from_iter(given.copied()))
}

fn meta(id: &str, [maintenance, is_managed]: [&str; 2]) -> String {
    let pairs = [("maintenance", maintenance), ("is-managed", is_managed)];
    set("meta_attributes", &format!("{id}-meta"), &pairs)
}

fn combinations() -> impl Iterator<Item = [&'static str; 2]> {
    VALUES
        .into_iter()
        .flat_map(|first| VALUES.map(|second| [first, second]))
}

/// Returns a cluster with each combination on a primitive, and on a group around one.
fn cluster(mode: &str, defaults: [&str; 2]) -> String {
    let primitive = |id: &str, meta: &str| {
        PrimitiveXml::new(id, "ocf:pacemaker:Dummy")
            .child(meta)
            .to_string()
    };
    let mut resources = String::new();
    for values in combinations() {
        let [own, member, group] =
            ["own", "member", "group"].map(|kind| format!("{kind}-{}.", values.join("-")));
        resources += &primitive(&own, &meta(&own, values));
        let _ = write!(
            resources,
            r#"<group id="{group}">{}{}</group>"#,
            meta(&group, values),
            primitive(&member, "")
        );
    }
    let options = [("stonith-enabled", "false"), ("maintenance-mode", mode)];
    CibXml::with_nodes(&["n1"])
        .attribute("validate-with", "none")
        .section(
            "crm_config",
            set("cluster_property_set", "options", &options),
        )
        .resources(resources)
        .section("rsc_defaults", meta("defaults", defaults))
        .online()
        .to_string()
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn management_agrees_for_all_combinations() {
    if !require("which resources are managed", &[Tool::CrmSimulate]) {
        return;
    }
    for mode in VALUES {
        for defaults in [["", ""], ["true", ""], ["", "false"], ["false", "true"]] {
            let cib = cluster(mode, defaults);
            let output = crm_simulate(cib.as_str(), &["--run"]).unwrap().stdout;
            let starts = output.lines().filter(|line| line.contains("* Start "));
            let started: Vec<_> = starts
                .filter_map(|line| line.split_whitespace().nth(2))
                .collect();
            let source = SourceFile::new("cib.xml", cib.as_str());
            let parsed = parse(&source).unwrap();
            let cluster = Cluster::new(&parsed, Some(release()));
            let drill = Drill::new(&cluster);
            for instance in drill.placement_after(&Event::Now).unwrap().instances {
                let (id, is_started) = (instance.resource, started.contains(&instance.resource));
                let answer = management(&cluster, cluster.resource(id).unwrap());
                assert_eq!(
                    [
                        matches!(answer, Management::Managed),
                        instance.node.is_some()
                    ],
                    [is_started; 2],
                    "{id} with maintenance-mode={mode} and the defaults {defaults:?}"
                );
            }
        }
    }
}

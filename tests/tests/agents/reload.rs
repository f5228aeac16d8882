//! Compares `facts::is_reloadable` with the metadata of the installed agents.

use agents_importer::collect;
use cib_model::{Version, facts};
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use roxmltree::{Document, Node, ParsingOptions};

#[test]
#[ignore = "offline: needs crm_resource"]
fn reloadable_parameters_match_installed_agents() {
    if !require("the reloadable parameters of agents", &[Tool::CrmResource]) {
        return;
    }
    let version = Invocation::new("crm_resource")
        .args(["--version"])
        .run()
        .unwrap();
    let release: Version = version
        .stdout
        .split_whitespace()
        .nth(1)
        .unwrap()
        .parse()
        .unwrap();
    let (mut reloading, mut restarting, mut wrong) = (0, 0, Vec::new());
    for agent in collect::installed().unwrap() {
        if facts::agent(&agent.name).is_none() {
            continue;
        }
        let Some(metadata) = collect::metadata(&agent).unwrap() else {
            continue;
        };
        for (parameter, expected) in expected_reloads(&metadata, release) {
            if facts::is_reloadable(&agent.name, &parameter, release) != Some(expected) {
                wrong.push(format!("{} {parameter}: expected {expected}", agent.name));
            }
            reloading += usize::from(expected);
            restarting += usize::from(!expected);
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(reloading > 0 && restarting > 0, "{reloading}, {restarting}");
}

/// Applies Pacemaker's rules to each parameter in the metadata, and to one that the metadata does not name.
fn expected_reloads(metadata: &str, release: Version) -> Vec<(String, bool)> {
    let options = ParsingOptions {
        allow_dtd: true,
        ..ParsingOptions::default()
    };
    let document = Document::parse_with_options(metadata.trim_start(), options).unwrap();
    let elements = |tag: &'static str| {
        document
            .descendants()
            .filter(move |node| node.has_tag_name(tag))
    };
    let version = elements("version").next().and_then(|node| node.text());
    let version = version.and_then(|text| text.trim().parse::<Version>().ok());
    let is_ocf_1_1 = release >= Version::new(2, 1, 0) && version >= Some(Version::new(1, 1, 0));
    let action = if is_ocf_1_1 { "reload-agent" } else { "reload" };
    let can_reload = elements("action").any(|node| node.attribute("name") == Some(action));
    let mut expected = vec![("undeclared".to_owned(), can_reload)];
    for parameter in elements("parameter") {
        let reloads = if is_ocf_1_1 {
            is_true(parameter, "reloadable")
        } else {
            !is_true(parameter, "unique")
        };
        let name = parameter.attribute("name").unwrap();
        expected.push((name.to_owned(), can_reload && reloads));
    }
    expected
}

fn is_true(node: Node<'_, '_>, attribute: &str) -> bool {
    matches!(
        node.attribute(attribute),
        Some("1" | "true" | "yes" | "on" | "y")
    )
}

//! Builds the pcs commands for bundles, primitives, groups and clones, in the order in which the role runs them.

use super::command::{Command, first_set, name_and_value, name_of};
use super::diagnostics::Diagnostics;
use super::scopes::Scope;
use crate::cib::gap::Gap;
use crate::readers::yaml::Node;
use crate::text::hash::{HashMap, HashSet};
use crate::text::quote_value;

const VARIABLES: [&str; 5] = [
    "resource_bundles",
    "resource_primitives",
    "resource_groups",
    "resource_clones",
    "stonith_levels",
];

pub(super) fn commands(scope: &Scope, diagnostics: &mut Diagnostics) -> Vec<Command> {
    let mut commands = Vec::new();
    let mut bundles = HashMap::default();
    for item in scope.list("resource_bundles") {
        commands.push(bundle(item, diagnostics));
        let member = item.get("resource_id").map(Node::as_str);
        bundles.extend(member.zip(item.get("id")));
    }

    for item in scope.list("resource_primitives") {
        let bundle = item.get("id").and_then(|id| bundles.get(id.as_str()));
        commands.push(primitive(item, bundle.copied()));
        let utilization = Command::new("resource utilization", item.span).value(item.get("id"));
        commands.push(utilization.pairs(first_set(item.list("utilization"))));
        report_empty_parameters(item, diagnostics);
    }

    for item in scope.list("resource_groups") {
        let command = |keywords| Command::new(keywords, item.span).value(item.get("id"));
        commands.push(command("resource group add").values(item.list("resource_ids")));
        commands.push(command("resource meta").pairs(first_set(item.list("meta_attrs"))));
    }

    commands.extend(scope.list("resource_clones").iter().map(|it| clone(it)));
    report_undefined_members(scope, diagnostics);
    commands
}

/// Returns a gap if an id, an agent or a member is unknown.
pub(super) fn gap(scope: &Scope) -> Option<Gap> {
    let mut variables = VARIABLES.iter().filter_map(|name| scope.get(name));
    let has_unknown = variables.any(|it| it.has_unknown(Some("value")));
    has_unknown.then_some(Gap::Resources)
}

fn bundle(item: &Node, diagnostics: &mut Diagnostics) -> Command {
    let container = item.get("container");
    let mut command = Command::new("resource bundle create", item.span)
        .value(item.get("id"))
        .keywords("container")
        .value(container.and_then(|it| it.get("type")))
        .pairs(container.map_or(&[][..], |it| it.list("options")));
    let network = item.list("network_options").iter().cloned();

    let (dropped, network): (Vec<_>, Vec<_>) = network.partition(|it| name_of(it) == "add-host");
    for name in dropped.iter().filter_map(|it| it.get("name")) {
        let what = "the network option `add-host`: pcs does not support it";
        diagnostics.ignore(name.span, what, "remove `add-host`");
    }

    command = command.section("network", &network);
    for (key, keyword) in [("port_map", "port-map"), ("storage_map", "storage-map")] {
        for mapping in item.list(key) {
            command = command.section(keyword, mapping.items());
        }
    }
    command.section("meta", first_set(item.list("meta_attrs")))
}

fn primitive(item: &Node, bundle: Option<&Node>) -> Command {
    let agent = item.get("agent").map_or("", Node::as_str);
    let copies = item.entry("copy_operations_from_agent");
    let keywords = if agent.starts_with("stonith:") {
        "stonith create"
    } else if copies.is_none_or(|it| it.value.is_truthy()) {
        "resource create"
    } else {
        "--no-default-ops resource create"
    };
    let meta = first_set(item.list("meta_attrs"));
    let mut command = Command::new(keywords, item.span)
        .value(item.get("id"))
        .value(item.get("agent"))
        .pairs(first_set(item.list("instance_attrs")))
        .section("meta", meta);

    for operation in item.list("operations") {
        command = command.keywords("op").value(operation.get("action"));
        command = command.pairs(operation.list("attrs"));
    }

    match bundle {
        Some(_) => command.keywords("bundle").value(bundle),
        None => command,
    }
}

fn clone(item: &Node) -> Command {
    let keywords = match item.given("promotable") {
        Some(_) => "resource promotable",
        None => "resource clone",
    };
    Command::new(keywords, item.span)
        .value(item.get("resource_id"))
        .value(item.get("id"))
        .pairs(first_set(item.list("meta_attrs")))
}

fn report_empty_parameters(primitive: &Node, diagnostics: &mut Diagnostics) {
    let pairs = first_set(primitive.list("instance_attrs")).iter();
    for (name, value) in pairs.filter_map(|it| name_and_value(it)) {
        if value.as_str().is_empty() {
            let problem = format!(
                "pcs rejects the empty parameter {}",
                quote_value(name.as_str())
            );
            diagnostics.fail(
                name.span,
                &problem,
                "write a value, or remove the parameter",
            );
        }
    }
}

/// Reports the members of groups, clones and bundles that the variables do not define.
fn report_undefined_members(scope: &Scope, diagnostics: &mut Diagnostics) {
    let items = |name| scope.list(name).iter();
    let defined: HashSet<_> = items("resource_primitives")
        .chain(items("resource_groups"))
        .filter_map(|it| it.get("id"))
        .map(Node::as_str)
        .collect();
    let is_certain = scope.is_complete() && gap(scope).is_none();
    let is_reported =
        scope.is_partial("resource_primitives") || scope.is_partial("resource_groups");
    let grouped = items("resource_groups").flat_map(|it| it.list("resource_ids"));
    let cloned = items("resource_clones").filter_map(|it| it.get("resource_id"));

    let bundled = items("resource_bundles").filter_map(|it| it.get("resource_id"));
    let members = grouped.map(|it| &**it).chain(cloned).map(|it| (it, true));
    for (member, is_fatal) in members.chain(bundled.map(|it| (it, false))) {
        if is_reported || defined.contains(member.as_str()) {
            continue;
        }

        let name = quote_value(member.as_str());
        let help = "correct the id, or add the resource to `ha_cluster_resource_primitives`";
        if !is_certain {
            let message = format!(
                "this file does not define the resource {name}: its group, clone or bundle is checked without it"
            );
            diagnostics.skip(member.span, message, help);
        } else if is_fatal {
            diagnostics.fail(
                member.span,
                &format!("the resource {name} is not defined"),
                help,
            );
        } else {
            let what = format!("the undefined resource {name}: the bundle stays empty");
            diagnostics.ignore(member.span, &what, help);
        }
    }
}

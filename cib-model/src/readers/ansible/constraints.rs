//! Builds the pcs commands for constraints.

use super::command::{Command, name_and_value, name_of, value_named};
use super::diagnostics::Diagnostics;
use super::scopes::Scope;
use crate::cib::gap::Gap;
use crate::readers::draft::SpannedText;
use crate::readers::yaml::Node;

/// The kinds of constraints that can have resource sets, with the keys that name the resources otherwise.
const RELATIONS: [(&str, &[&str]); 3] = [
    ("colocation", &["resource_follower", "resource_leader"]),
    ("order", &["resource_first", "resource_then"]),
    ("ticket", &["resource"]),
];

pub(super) fn commands(scope: &Scope, diagnostics: &mut Diagnostics) -> Vec<Command> {
    let locations = scope.list("constraints_location").iter();
    let mut commands: Vec<_> = locations
        .filter_map(|it| location(it, diagnostics))
        .collect();
    for (kind, keys) in RELATIONS {
        let items = scope.list(&format!("constraints_{kind}")).iter();
        let (plain, sets): (Vec<_>, Vec<_>) =
            items.partition(|it| it.list("resource_sets").is_empty());
        for item in plain {
            match keys.iter().find(|key| item.get(key).is_none()) {
                Some(key) => {
                    let help = format!("add `{key}` or `resource_sets`");
                    diagnostics.fail(item.span, &format!("the constraint has no `{key}`"), help);
                }
                None => commands.push(relation(kind, keys, item)),
            }
        }

        for item in sets {
            for key in keys {
                report_ignored(
                    item,
                    key,
                    "in a constraint with `resource_sets`",
                    diagnostics,
                );
            }
            commands.push(with_sets(kind, item));
        }
    }
    commands
}

/// Returns the gaps that unknown parts of constraints cause. An unknown id can name any resource.
pub(super) fn gaps(scope: &Scope) -> &'static [Gap] {
    let has_unknown = |except| {
        let kinds = RELATIONS.iter().map(|(kind, _)| *kind).chain(["location"]);
        let mut variables = kinds.filter_map(|kind| scope.get(&format!("constraints_{kind}")));
        variables.any(|it| it.has_unknown(except))
    };
    if has_unknown(Some("value")) {
        &[Gap::Constraints, Gap::Resources]
    } else if has_unknown(None) {
        &[Gap::Constraints]
    } else {
        &[]
    }
}

fn report_ignored(item: &Node, key: &str, condition: &str, diagnostics: &mut Diagnostics) {
    if let Some(entry) = item.entry(key).filter(|it| it.value.is_truthy()) {
        let what = format!("`{key}` {condition}");
        diagnostics.ignore(entry.key.span, &what, format!("remove `{key}`"));
    }
}

fn location(item: &Node, diagnostics: &mut Diagnostics) -> Option<Command> {
    let resource = item.get("resource")?;
    let id = item.given("id");
    let options = item.list("options");
    let pattern = resource.given("pattern");
    if pattern.is_some() {
        report_ignored(resource, "id", "next to `pattern`", diagnostics);
    } else if resource.get("id").is_none() {
        diagnostics.fail(
            resource.span,
            "the constraint has no resource",
            "add `id` or `pattern`",
        );
        return None;
    }
    let with_resource = |command: Command| match pattern {
        Some(_) => command.prefixed("regexp%", pattern),
        None => command.value(resource.get("id")),
    };
    let command = Command::new("constraint location", item.span);
    if let Some(rule) = item.given("rule") {
        report_ignored(item, "node", "in a constraint with `rule`", diagnostics);
        let command = with_resource(command).word(SpannedText::replaced("rule", rule.span));
        let command = command.prefixed("constraint-id=", id);
        return Some(
            command
                .prefixed("role=", resource.given("role"))
                .pairs(options)
                .rule(rule, diagnostics),
        );
    }
    let Some(node) = item.get("node") else {
        diagnostics.fail(
            item.span,
            "the constraint has no node",
            "add `node` or `rule`",
        );
        return None;
    };

    if let Some(role) = resource.entry("role").filter(|it| it.value.is_truthy()) {
        let what = "`role` in a constraint with `node`: the score applies to all roles";
        let help = format!(
            "replace `node` with `rule: \"#uname eq {}\"`",
            node.as_str()
        );
        diagnostics.ignore(role.key.span, what, help);
    }
    let infinity = || SpannedText::replaced("INFINITY", node.span);
    let score = value_named(options, "score").map_or_else(infinity, Node::text);
    let mut others = options.iter().filter(|it| name_of(it) != "score");
    if id.is_some() {
        let command = with_resource(command.keywords("add").value(id));
        return Some(command.value(Some(node)).word(score).pairs(others));
    }

    if let Some(name) = others.next().and_then(|it| it.get("name")) {
        let problem = "a constraint with `node` and an option other than `score` has no `id`";
        diagnostics.fail(name.span, problem, "add an `id` to the constraint");
    }
    Some(
        with_resource(command)
            .keywords("prefers")
            .pair(node.text(), &score),
    )
}

/// Builds a constraint between the resources under `keys`. `--force` keeps duplicates, so that the rules report them.
fn relation(kind: &str, keys: &[&str], item: &Node) -> Command {
    let (keywords, separator) = match kind {
        "colocation" => ("colocation add", "with"),
        "order" => ("order", "then"),
        _ => ("ticket add", ""),
    };
    let mut command = Command::new("--force constraint", item.span).keywords(keywords);
    if kind == "ticket" {
        command = command.value(item.get("ticket"));
    }

    for (at, resource) in keys.iter().filter_map(|key| item.get(key)).enumerate() {
        let detail = resource.given(if kind == "order" { "action" } else { "role" });
        command = command.keywords(if at == 0 { "" } else { separator });
        command = command.value(detail).value(resource.get("id"));
    }

    // As an argument of its own, the score also becomes part of the generated id.
    let options = item.list("options");
    let score = value_named(options, "score").filter(|score| {
        let number = score.as_str().trim_start_matches('-');
        kind == "colocation" && (number == "INFINITY" || number.parse::<u32>().is_ok())
    });
    command
        .value(score)
        .prefixed("id=", item.given("id"))
        .pairs(options)
}

fn with_sets(kind: &str, item: &Node) -> Command {
    let mut command = Command::new("constraint", item.span).keywords(kind);
    for set in item.list("resource_sets") {
        command = command.word(SpannedText::replaced("set", set.span));
        command = command.values(set.list("resource_ids"));
        for (name, value) in set
            .list("options")
            .iter()
            .filter_map(|it| name_and_value(it))
        {
            let value = match name.as_str() {
                "role" => capitalized(value),
                _ => value.text(),
            };
            command = command.pair(name.text(), &value);
        }
    }

    command
        .keywords("setoptions")
        .prefixed("ticket=", item.get("ticket").filter(|_| kind == "ticket"))
        .prefixed("id=", item.given("id"))
        .pairs(item.list("options"))
}

fn capitalized(role: &Node) -> SpannedText {
    let mut text = role.as_str().to_ascii_lowercase();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    SpannedText::replaced(text, role.span)
}

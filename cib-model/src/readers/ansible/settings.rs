//! Builds the pcs commands for cluster options, defaults, fencing levels and alerts.

use super::command::{Command, first_set, name_of};
use super::diagnostics::Diagnostics;
use super::sbd;
use super::scopes::Scope;
use crate::readers::draft::SpannedText;
use crate::readers::yaml::Node;
use crate::text::quote_value;
use crate::value::placeholder::HIDDEN;

pub(super) fn commands(scope: &Scope, diagnostics: &mut Diagnostics) -> Vec<Command> {
    report_unused_settings(scope, diagnostics);
    let mut commands = Vec::from_iter(cluster_options(scope));
    for (variable, keywords) in [
        ("resource_defaults", "resource defaults set create"),
        (
            "resource_operation_defaults",
            "resource op defaults set create",
        ),
    ] {
        let sets = scope
            .get(variable)
            .map_or(&[][..], |it| it.list("meta_attrs"));
        commands.extend(sets.iter().map(|set| defaults(keywords, set, diagnostics)));
    }

    let levels = scope.list("stonith_levels").iter();
    commands.extend(levels.filter_map(|it| level(it, diagnostics)));
    for alert in scope.list("alerts") {
        let create = Command::new("alert create", alert.span).prefixed("path=", alert.get("path"));
        commands.push(with_alert_settings(create, alert));
        for recipient in alert.list("recipients") {
            let add = Command::new("alert recipient add", recipient.span).value(alert.get("id"));
            let add = add.prefixed("value=", recipient.entry("value").map(|it| &*it.value));
            commands.push(with_alert_settings(add, recipient));
        }
    }
    commands
}

/// Sets the user's options, and `have-watchdog`, which Pacemaker sets when it starts.
fn cluster_options(scope: &Scope) -> Option<Command> {
    let span = scope.variable("cluster_properties").map(|it| it.key);
    let watchdog = match scope.get("sbd_enabled") {
        Some(flag) => flag.is_truthy().to_string(),
        None if scope.is_complete() => false.to_string(),
        None => HIDDEN.to_owned(),
    };
    let command = Command::new("property set", span.or_else(|| scope.span())?);
    let command = command.word(SpannedText::synthetic(format!("have-watchdog={watchdog}")));
    Some(command.pairs(first_set(scope.list("cluster_properties"))))
}

fn defaults(keywords: &str, set: &Node, diagnostics: &mut Diagnostics) -> Command {
    let command = Command::new(keywords, set.span)
        .prefixed("id=", set.given("id"))
        .prefixed("score=", set.given("score"))
        .section("meta", set.list("attrs"));
    match set.given("rule") {
        Some(rule) => command.keywords("rule").rule(rule, diagnostics),
        None => command,
    }
}

fn level(level: &Node, diagnostics: &mut Diagnostics) -> Option<Command> {
    let command = Command::new("stonith level add", level.span).value(level.get("level"));
    let command = match ["target", "target_pattern", "target_attribute"].map(|key| level.get(key)) {
        [node @ Some(_), None, None] => command.value(node),
        [None, pattern @ Some(_), None] => command.prefixed("regexp%", pattern),
        [None, None, Some(attribute)] => {
            let mut name = SpannedText::replaced("attrib%", attribute.span);
            name.push(&attribute.text());
            let value = level.given("target_value").map(Node::text);
            command.pair(name, &value.unwrap_or_default())
        }
        _ => {
            let help = "write exactly one of `target`, `target_pattern` and `target_attribute`";
            diagnostics.fail(
                level.span,
                "the fencing level has no target, or several",
                help,
            );
            return None;
        }
    };
    Some(command.values(level.list("resource_ids")))
}

fn with_alert_settings(command: Command, item: &Node) -> Command {
    command
        .prefixed("id=", item.get("id"))
        .section("options", first_set(item.list("instance_attrs")))
        .section("meta", first_set(item.list("meta_attrs")))
}

fn report_unused_settings(scope: &Scope, diagnostics: &mut Diagnostics) {
    let known = sbd::OPTIONS.map(|(name, ..)| name);
    let options = scope.list("sbd_options").iter();
    let unknown = options.filter(|it| !known.contains(&name_of(it)));
    for name in unknown.filter_map(|it| it.get("name")) {
        let what = format!("the unknown SBD option {}", quote_value(name.as_str()));
        let help = format!("use one of `{}`", known.join("`, `"));
        diagnostics.ignore(name.span, &what, help);
    }
    if let Some(shell) = scope
        .get("pacemaker_shell")
        .filter(|it| it.as_str() == "crmsh")
    {
        let message = "the variables are checked as the role applies them with pcs: the differences of crmsh are not checked";
        let help = "check the CIB after the play has run";
        diagnostics.skip(shell.span, message.to_owned(), help);
        diagnostics.shown.push(shell.span);
    }
}

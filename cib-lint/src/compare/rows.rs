//! The lines of a diff report that the terminal and Markdown formats share.

use cib_model::diff::{ActionKind, PropertyKind};
use cib_model::internal::{StableSort as _, is_drbd_constraint};
use cib_model::text::comma_list;
use foldhash::HashMap;

use super::consequences::{Listing, ReportedAs};
use super::labels::{label, title};
use super::reasons::describe_reason;
use super::{
    Action, Change, ChangeKind, Consequence, ConsequenceKind, DiffReport, NodeAction,
    NodeActionKind, Property, Start, script,
};
use crate::text::phrases::{count, differing_lines, line, name, short_comma_list};
use crate::text::terminal::Style;

const MAX_NAMES: usize = 4;

/// A changed object, or one of its properties.
pub(super) struct ChangeLine {
    pub(super) kind: ChangeKind,
    pub(super) is_property: bool,
    pub(super) text: String,
    /// The direct actions that it causes, such as `restarts fs-data`. It can be empty.
    pub(super) effect: String,
}

/// An action, or several that differ only in the instance, the node or the member of a group.
pub(super) struct ActionRow {
    pub(super) verb: &'static str,
    pub(super) is_disruptive: bool,
    pub(super) is_side_effect: bool,
    /// The resource with its nodes, such as `vip from pg1 to pg2`.
    pub(super) subject: String,
    pub(super) reason: String,
}

impl ChangeKind {
    pub(super) fn sign(self) -> char {
        match self {
            Self::Added => '+',
            Self::Removed => '-',
            Self::Modified | Self::Renamed => '~',
        }
    }
}

pub(super) fn change_lines(report: &DiffReport) -> Vec<ChangeLine> {
    let mut actions: HashMap<_, Vec<&Action>> = HashMap::default();
    let mut direct: Vec<_> = report.actions.iter().filter(|it| it.direct).collect();
    direct.stable_sort_by_key(|action| action.sequence);
    for action in direct {
        for cause in &action.causes {
            actions
                .entry((cause.change, cause.property))
                .or_default()
                .push(action);
        }
    }

    let effect = |change, property| {
        actions
            .get(&(change, property))
            .map_or_default(|it| describe_effect(it))
    };

    let mut lines = Vec::new();
    for (index, change) in report.changes.iter().enumerate() {
        let is_whole = matches!(change.change, ChangeKind::Added | ChangeKind::Removed);
        let has_summary = !change.summary.is_empty()
            && (is_whole || (change.properties.is_empty() && change.old_id.is_none()));
        let text = match &change.old_id {
            Some(old_id) => format!(
                "{} {} -> {} (renamed)",
                change.object,
                name(old_id),
                name(&change.id)
            ),
            None if has_summary => format!("{}: {}", title(change), line(&change.summary)),
            None => title(change),
        };
        lines.push(ChangeLine {
            kind: change.change,
            is_property: false,
            text,
            effect: effect(index, None),
        });

        for (number, property) in change.properties.iter().enumerate() {
            // The summary has the definition of a new object, and a removed one needs no details.
            let is_shown = change.change != ChangeKind::Removed
                && !(has_summary && property.kind == PropertyKind::Definition);
            lines.extend(is_shown.then(|| ChangeLine {
                kind: property.change,
                is_property: true,
                text: describe_property(property, is_whole),
                effect: effect(index, Some(number)),
            }));
        }
    }

    // With a single changed setting, the list of actions says the same.
    if report.changes.len() == 1 && lines.len() <= 2 {
        for line in &mut lines {
            line.effect.clear();
        }
    }
    lines
}

fn describe_property(property: &Property, is_of_new_object: bool) -> String {
    let value = |value: &Option<String>| {
        value
            .as_ref()
            .map_or_else(|| "(not set)".to_owned(), |it| format!("\"{}\"", line(it)))
    };
    let values = match property.change {
        ChangeKind::Added if property.secret => "(secret, added)".to_owned(),
        ChangeKind::Removed if property.secret => "(secret, removed)".to_owned(),
        _ if property.secret => "(secret, changed)".to_owned(),
        _ if is_of_new_object => value(&property.new),
        _ => match (&property.old, &property.new) {
            (Some(old), Some(new)) => {
                let [old, new] = differing_lines([old, new]);
                format!("\"{old}\" -> \"{new}\"")
            }
            (old, new) => format!("{} -> {}", value(old), value(new)),
        },
    };
    format!("{}: {values}", label(property))
}

fn describe_effect(actions: &[&Action]) -> String {
    let mut by_verb: Vec<(ActionKind, Vec<String>)> = Vec::new();
    for action in actions {
        match by_verb.iter_mut().find(|(verb, _)| *verb == action.action) {
            Some((_, resources)) if resources.last() == Some(&action.resource) => {}
            Some((_, resources)) => resources.push(action.resource.clone()),
            None => by_verb.push((action.action, vec![action.resource.clone()])),
        }
    }
    let parts = by_verb.iter().map(|(verb, resources)| {
        format!(
            "{}s {}",
            verb.name(),
            short_comma_list(resources, MAX_NAMES)
        )
    });
    parts.collect::<Vec<_>>().join("; ")
}

/// The actions of one step, or of the whole change.
pub(super) struct ActionGroup {
    /// The line and the command, such as `2: pcs node standby web1`, if the steps are shown.
    pub(super) step: Option<String>,
    pub(super) rows: Vec<ActionRow>,
}

/// The actions at one time.
pub(super) struct ActionSection {
    pub(super) heading: String,
    pub(super) groups: Vec<ActionGroup>,
    /// The sentence that replaces an empty list.
    pub(super) if_empty: String,
}

/// Returns the actions that follow at once, and those that wait for the end of a maintenance.
pub(super) fn action_sections(report: &DiffReport) -> impl Iterator<Item = ActionSection> {
    let now = ActionSection {
        heading: actions_heading(report),
        groups: if report.steps.is_empty() {
            Vec::from_iter(action_group(report, &report.actions, &report.fencing))
        } else {
            step_groups(report)
        },
        if_empty: no_actions(report),
    };
    // A cluster that is added or deleted as a whole has no state to start from.
    let is_applied = report.start.is_some() || !report.known;
    is_applied
        .then_some(now)
        .into_iter()
        .chain(deferred_section(report))
}

pub(super) fn deferred_section(report: &DiffReport) -> Option<ActionSection> {
    let later = report.after_maintenance.as_ref()?;
    Some(ActionSection {
        heading: "When the maintenance ends".to_owned(),
        groups: Vec::from_iter(action_group(report, &later.actions, &later.fencing)),
        if_empty: match &later.reason {
            Some(reason) => format!("not known, because {}", line(reason)),
            None if report.actions.is_empty() && report.worse().next().is_none() => {
                "this change affects no services".to_owned()
            }
            None => "this change causes no further actions".to_owned(),
        },
    })
}

/// Returns one group for each step of a script that has actions.
fn step_groups(report: &DiffReport) -> Vec<ActionGroup> {
    let mut groups = Vec::new();
    for step in &report.steps {
        // The actions are in the order of their steps.
        let [start, end] = [step.actions.start, step.actions.end]
            .map(|number| report.actions.partition_point(|it| it.sequence < number));
        let Some(mut group) = action_group(report, &report.actions[start..end], &step.node_actions)
        else {
            continue;
        };
        group.step = step.line.map(|number| match step.command.as_str() {
            "" => number.to_string(),
            command => format!("{number}: {}", line(command)),
        });
        groups.push(group);
    }
    groups
}

/// Returns the rows of some actions, if there are any. Fencing and unfencing come first, and stopped nodes last.
fn action_group(
    report: &DiffReport,
    actions: &[Action],
    fencing: &[NodeAction],
) -> Option<ActionGroup> {
    let rows = |kind: NodeActionKind| {
        let actions = fencing.iter().filter(move |it| it.action == kind);
        actions.map(move |action| ActionRow {
            verb: kind.name(),
            is_disruptive: true,
            is_side_effect: kind == NodeActionKind::Unfence,
            subject: if kind == NodeActionKind::Stop {
                format!("node {}", name(&action.node))
            } else {
                name(&action.node)
            },
            reason: match kind {
                NodeActionKind::Unfence => format!(
                    "{} provides unfencing, and has changed",
                    name(&action.device)
                ),
                _ => String::new(),
            },
        })
    };
    let rows: Vec<_> = rows(NodeActionKind::Fence)
        .chain(rows(NodeActionKind::Unfence))
        .chain(action_rows(report, actions))
        .chain(rows(NodeActionKind::Stop))
        .collect();
    (!rows.is_empty()).then_some(ActionGroup { step: None, rows })
}

/// Returns the rows for the actions of one step, in the order in which they complete.
fn action_rows(report: &DiffReport, actions: &[Action]) -> Vec<ActionRow> {
    let mut actions: Vec<_> = actions.iter().collect();
    actions.stable_sort_by_key(|action| action.sequence);
    let is_same = |one: &&Action, other: &&Action| {
        (&one.resource, one.action, &one.reason, &one.causes)
            == (&other.resource, other.action, &other.reason, &other.causes)
            && !matches!(one.action, ActionKind::Move | ActionKind::Migrate)
    };
    let of_resources: Vec<_> = actions
        .chunk_by(is_same)
        .map(ResourceActions::new)
        .collect();

    let service =
        |own: &ResourceActions<'_>| report.services.service_of(&own.first.resource).to_owned();
    let shares_row = |one: &ResourceActions<'_>, next: &ResourceActions<'_>| {
        service(one) == service(next)
            && (one.first.action, one.first.direct) == (next.first.action, next.first.direct)
            && (&one.place, &one.first.reason, &one.first.causes)
                == (&next.place, &next.first.reason, &next.first.causes)
            && one.name != next.name
    };
    let rows = of_resources.chunk_by(shares_row).map(|members| {
        let ResourceActions { first, place, .. } = &members[0];
        let names = comma_list(members.iter().map(|member| &member.name));
        ActionRow {
            verb: first.action.name(),
            is_disruptive: first.disruptive,
            is_side_effect: !first.direct,
            subject: format!("{names} {place}"),
            reason: describe_reason(report, first, Some(&first.resource)),
        }
    });
    rows.collect()
}

/// The actions on one resource that differ only in the instance or the node.
struct ResourceActions<'r> {
    first: &'r Action,
    /// The resource, with the number of a single instance.
    name: String,
    /// A phrase such as `from pg1 to pg2`.
    place: String,
}

impl<'r> ResourceActions<'r> {
    fn new(actions: &[&'r Action]) -> Self {
        let first = actions[0];
        let mut nodes: Vec<_> = actions
            .iter()
            .filter_map(|it| it.from.clone().or_else(|| it.to.clone()))
            .collect();
        nodes.sort();
        nodes.dedup();
        let place = match (&first.from, &first.to) {
            (Some(from), Some(to)) if from != to => format!("from {} to {}", name(from), name(to)),
            _ => format!("on {}", short_comma_list(&nodes, MAX_NAMES)),
        };
        let instance = first
            .instance
            .filter(|_| actions.len() == 1)
            .map_or_default(|it| format!(":{it}"));
        Self {
            first,
            name: format!("{}{instance}", name(&first.resource)),
            place,
        }
    }
}

/// Returns the lines with which the report starts: what is down or unpromoted afterwards.
pub(super) fn outages(report: &DiffReport) -> Vec<String> {
    let unasked = report.worse().filter(|it| is_outage(it));
    let requested = report.of_kind(ConsequenceKind::RequestedOutage);
    unasked
        .map(|it| format!("{}, as a side effect", line(&it.message)))
        .chain(requested.map(|it| format!("{}, as requested", line(&it.message))))
        .collect()
}

fn is_outage(consequence: &Consequence) -> bool {
    consequence.kind.reported_as() == Some(ReportedAs::Outage)
}

pub(super) fn traps(report: &DiffReport) -> Vec<String> {
    report
        .traps
        .iter()
        .map(|trap| format!("{}. Safe way: {}", trap.message, trap.help))
        .collect()
}

/// Returns the heading of the actions, which names the state that the prediction starts from.
fn actions_heading(report: &DiffReport) -> String {
    match report.start {
        Some(Start::Status) => format!(
            "When you apply this (from the status in {})",
            name(&report.old)
        ),
        Some(Start::ColdStart) => format!(
            "When you apply this (from a cold start: {} has no status)",
            name(&report.old)
        ),
        None => "When you apply this".to_owned(),
    }
}

/// Returns the sentence that replaces an empty list of actions.
fn no_actions(report: &DiffReport) -> String {
    match &report.reason {
        Some(reason) => format!("not known, because {}", line(reason)),
        None if report.has(ConsequenceKind::ManualStop) => {
            "no action, apart from recovering what the script stops".to_owned()
        }
        None if report.has(ConsequenceKind::ClusterRestart) => {
            "the services stop on each node whose cluster software restarts".to_owned()
        }
        None => "no resource starts, stops or moves".to_owned(),
    }
}

/// Returns the heading, style and items of each list at the end of the report, except the empty ones.
pub(super) fn lists(
    report: &DiffReport,
) -> impl Iterator<Item = (&'static str, Style, Vec<String>)> {
    let worse = list_consequences(report.worse(), "new");
    let better = list_consequences(&report.better, "solved");
    let state_warnings = temporary_states(report);
    let mut subjects = state_warnings.clone().flat_map(|it| &it.subject);
    // DRBD removes its own constraint. Doing so by hand can promote outdated data.
    let states = if subjects.any(|id| is_drbd_constraint(id)) {
        "Temporary states (they fail the lint, but not this diff)"
    } else {
        "Undo these later (they fail the lint, but not this diff)"
    };
    let lists = [
        ("Worse than before", Style::Bad, worse),
        (
            states,
            Style::Doubtful,
            list_consequences(state_warnings, "new"),
        ),
        ("Better than before", Style::Good, better),
        (
            "Ignored, because agents write it or `diff.ignore` names it",
            Style::Strong,
            report.state.iter().map(describe_state).collect(),
        ),
        (
            "Not followed",
            Style::Doubtful,
            report
                .unfollowed
                .iter()
                .map(|it| format!("{} {}", name(&it.name), it.details))
                .collect(),
        ),
        (
            "Notes",
            Style::Strong,
            report
                .outdated
                .iter()
                .chain(&report.notes)
                .cloned()
                .collect(),
        ),
    ];
    lists.into_iter().filter(|(.., items)| !items.is_empty())
}

fn temporary_states(report: &DiffReport) -> impl Iterator<Item = &Consequence> + Clone {
    let errors = report.of_kind(ConsequenceKind::StateError);
    errors.chain(report.of_kind(ConsequenceKind::StateWarning))
}

fn describe_state(change: &Change) -> String {
    let details = match change.change {
        ChangeKind::Added => "only in the new configuration".to_owned(),
        ChangeKind::Removed => "only in the old configuration".to_owned(),
        _ => short_comma_list(
            &change.properties.iter().map(label).collect::<Vec<_>>(),
            MAX_NAMES,
        ),
    };
    format!("{}: {details}", title(change))
}

/// Returns one line for each consequence that is worse, except the outages.
pub(super) fn describe_worse(report: &DiffReport) -> Vec<String> {
    report
        .worse()
        .filter(|it| !is_outage(it))
        .map(|it| describe_consequence(it, "new", ""))
        .collect()
}

/// Like [`describe_worse`], but says each fact once. `state` is "new" or "solved".
pub(super) fn list_consequences<'c>(
    consequences: impl IntoIterator<Item = &'c Consequence>,
    state: &str,
) -> Vec<String> {
    let mut lines = Vec::new();
    for consequence in consequences.into_iter().filter(|it| !is_outage(it)) {
        lines.push(match &consequence.listing {
            Listing::Alone => describe_consequence(consequence, state, ""),
            Listing::WithRule(rule) => {
                describe_consequence(consequence, state, &format!(", {rule}"))
            }
            Listing::ForGroup(sentence) => line(sentence),
            Listing::Covered | Listing::Absent => continue,
        });
    }
    lines
}

fn describe_consequence(consequence: &Consequence, state: &str, other_rules: &str) -> String {
    let message = line(&consequence.message);
    let severity = consequence.raised_severity.or(consequence.severity);
    match consequence.rule.zip(severity) {
        Some((rule, severity)) => format!(
            "{state} {}: {message} [{rule}{other_rules}]",
            severity.name()
        ),
        None => message,
    }
}

/// Returns the closing line, such as `2 changes: 2 restarts, 1 move. 1 failure scenario gets worse. No new findings.`
pub(super) fn summary(report: &DiffReport) -> String {
    let result = describe_result(report);
    if report.unfollowed.is_empty() {
        return result;
    }
    format!(
        "{result} Not followed: {}.",
        script::names(&report.unfollowed)
    )
}

/// Counts the actions of each kind, as in `2 restarts`.
fn count_actions(actions: &[Action], fencing: &[NodeAction]) -> Vec<String> {
    let kinds = [
        (ActionKind::Stop, "stop"),
        (ActionKind::Restart, "restart"),
        (ActionKind::Move, "move"),
        (ActionKind::Migrate, "migration"),
        (ActionKind::Demote, "demotion"),
        (ActionKind::Promote, "promotion"),
        (ActionKind::Reload, "reload"),
        (ActionKind::Start, "start"),
    ];
    let counts =
        kinds.map(|(verb, noun)| (actions.iter().filter(|it| it.action == verb).count(), noun));
    let nodes = |verb, noun| (fencing.iter().filter(|it| it.action == verb).count(), noun);
    let counts = [nodes(NodeActionKind::Fence, "fenced node")]
        .into_iter()
        .chain(counts)
        .chain([
            nodes(NodeActionKind::Stop, "stopped node"),
            nodes(NodeActionKind::Unfence, "unfenced node"),
        ]);
    counts
        .filter(|(number, _)| *number > 0)
        .map(|(number, noun)| count(number, noun))
        .collect()
}

fn describe_result(report: &DiffReport) -> String {
    if !report.has_effect() && report.worse().next().is_none() {
        return "No changes.".to_owned();
    }

    let mut parts = count_actions(&report.actions, &report.fencing);
    if report.has(ConsequenceKind::ClusterRestart) {
        parts.insert(0, "restart of the cluster software".to_owned());
    }
    if !report.traps.is_empty() {
        parts.push(count(report.traps.len(), "hidden side effect"));
    }
    if !report.known {
        parts.insert(0, "actions not known".to_owned());
    } else if parts.is_empty() {
        parts.push("no actions".to_owned());
    }
    let changes = match report.changes.len() {
        0 if !report.state.is_empty() => "No changes, but overwriting the state causes".to_owned(),
        0 if !report.is_compared() => {
            return "Not compared.".to_owned();
        }
        0 if report.has_effect() => "No lasting change to the configuration".to_owned(),
        changes => count(changes, "change"),
    };
    let mut sentences = vec![format!("{changes}: {}", parts.join(", "))];
    if let Some(later) = &report.after_maintenance {
        let mut parts = count_actions(&later.actions, &later.fencing);
        if later.reason.is_some() {
            parts.push("actions not known".to_owned());
        }
        if !parts.is_empty() {
            sentences.push(format!("When the maintenance ends: {}", parts.join(", ")));
        }
    }
    if report.has(ConsequenceKind::StartsLater) {
        sentences.push("A new service does not start yet".to_owned());
    }
    if report.has(ConsequenceKind::NoQuorum) {
        sentences.insert(0, "No quorum".to_owned());
    }
    if report.is_damaged {
        sentences.insert(0, "Damaged text".to_owned());
    }
    let listed = report.worse().filter(|it| it.listing != Listing::Covered);
    let worse = |name| {
        listed
            .clone()
            .filter(|it| it.kind.reported_as() == Some(name))
            .count()
    };
    for (kind, sentence) in [
        (ReportedAs::Outage, "Services go down as a side effect"),
        (ReportedAs::Interruption, "Services are down between steps"),
        (ReportedAs::Unstarted, "A new service cannot start"),
        (ReportedAs::Dependency, "A dependency is lost"),
        (
            ReportedAs::ManualStop,
            "Managed resources are stopped by hand",
        ),
        (ReportedAs::Unmanaged, "Recovery is switched off"),
        (ReportedAs::Replication, "Old data can be promoted"),
        (ReportedAs::Fencing, "Fencing is lost"),
        (ReportedAs::NodeAtRisk, "A node lacks reliable fencing"),
        (ReportedAs::Fallback, "Fencing loses a fallback"),
        (ReportedAs::Quorum, "One failure costs quorum"),
    ] {
        if worse(kind) > 0 {
            sentences.push(sentence.to_owned());
        }
    }
    let retargets = [
        ConsequenceKind::MachineChanges,
        ConsequenceKind::MachineMayChange,
        ConsequenceKind::MachineRepaired,
    ];
    if retargets.into_iter().any(|kind| report.has(kind)) {
        let is_certain = report.retargets.iter().any(|it| it.is_certain);
        let verb = if is_certain { "switches" } else { "may switch" };
        sentences.push(format!("Fencing {verb} another machine"));
    }
    match worse(ReportedAs::Failure) {
        0 => {}
        1 => sentences.push("1 failure scenario gets worse".to_owned()),
        failures => sentences.push(format!("{failures} failure scenarios get worse")),
    }
    let states = temporary_states(report).count();
    match worse(ReportedAs::Finding) {
        0 if states > 0 => {}
        0 => sentences.push("No new findings".to_owned()),
        findings => sentences.push(count(findings, "new finding")),
    }
    if states > 0 {
        sentences.push(count(states, "new warning") + " about a temporary state");
    }
    if report.is_partly_checked() && !report.is_damaged {
        sentences.push("Some effects are not checked".to_owned());
    }
    sentences.join(". ") + "."
}

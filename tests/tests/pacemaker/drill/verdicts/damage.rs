//! Random damage to a running cluster, and random changes of it.

use std::collections::BTreeSet;
use std::fs;

use cib_model::value::Version;
use cib_tests::random::Random;
use cib_tests::run::Invocation;
use roxmltree::Document;

use super::state::{Layout, Service, State};
use crate::drill::prepared::release;
use crate::drill::simulation::{with_attribute, without_attribute};

/// A change of a cluster, and its result in `crm_simulate`.
pub(super) struct Change {
    /// The new CIB, or a script.
    pub(super) text: String,
    pub(super) result: State,
    /// The primitives that the change disables or deletes at some point.
    pub(super) disabled: Vec<String>,
    /// The services that are down after a step at which they are not disabled.
    pub(super) interrupted: BTreeSet<Service>,
}

/// Damages a cluster as agents, failures and daily work do.
pub(super) fn damage(cib: &str, layout: &Layout, random: &mut Random) -> String {
    let node = random.pick(&layout.machines);
    let set = |name: &str, value: &str| with_attribute(cib, node, name, value);
    let damaged = match random.below(16) {
        0..=2 => set(
            "master-db",
            random.pick::<&str>(&["-INFINITY", "-1000", "-1", "0", "5"]),
        ),
        3 => without_attribute(cib, node, "master-db"),
        4 | 5 => set("pingd", "0"),
        6..=9 => {
            let id = random.pick(&layout.primitives);
            let is_bundled = id == "db" && !layout.bundle_nodes.is_empty();
            let node = if is_bundled {
                random.pick(&layout.bundle_nodes)
            } else {
                node
            };
            let count = random.pick::<&str>(&["1", "3", "INFINITY"]);
            with_attribute(cib, node, &format!("fail-count-{id}#monitor_10000"), count)
        }
        10 => set("standby", "on"),
        11 => set("#health-disk", random.pick::<&str>(&["red", "yellow"])),
        12 => Some(cib.replace(r#"have-quorum="1""#, r#"have-quorum="0""#)),
        13 => Some(cib.replace(r#"granted="true""#, r#"granted="false""#)),
        14 => Some(with_ban(cib, "cli-ban-", node, "Started", random)),
        _ => Some(with_ban(
            cib,
            "drbd-fence-by-handler-",
            node,
            "Promoted",
            random,
        )),
    };
    damaged.unwrap_or_else(|| cib.to_owned())
}

/// Replaces the configuration of a cluster.
pub(super) fn edit(state: &State, random: &mut Random) -> Option<Change> {
    let (cib, layout) = (&state.cib, &state.layout);
    let (node, id) = (
        random.pick(&layout.machines),
        random.pick(&layout.primitives),
    );
    let on_node = |name, value| with_pair(cib, ("node", "uname", node), name, value);
    let on_primitive = |name, value| with_pair(cib, ("primitive", "id", id), name, value);
    let mut disabled = Vec::new();
    let text = match random.below(10) {
        0 => with_ban(cib, "avoid-", node, "Started", random),
        1 => with_ban(cib, "avoid-", node, "Promoted", random),
        2 => on_node("standby", "on"),
        3 => on_node("#health-cpu", "red"),
        4 => on_node("maintenance", "true"),
        5 => on_primitive("is-managed", "false"),
        6 | 7 => {
            disabled = vec!["ping".to_owned(), "flag".to_owned()];
            without_setters(cib)
        }
        _ => {
            disabled.push(id.clone());
            on_primitive("target-role", "Stopped")
        }
    };
    Some(Change {
        result: State::new(&text, layout)?,
        text,
        disabled,
        interrupted: BTreeSet::new(),
    })
}

/// Runs a script with the real tools. It makes two changes and mostly undoes them, one after the other or overlapping.
pub(super) fn script(state: &State, random: &mut Random) -> Option<Change> {
    let layout = &state.layout;
    let [(first, undo_first), (second, undo_second)] =
        [(); 2].map(|()| command_pair(layout, random));
    let mut commands = if random.once_in(2) {
        vec![first, undo_first, second, undo_second]
    } else {
        vec![first, second, undo_first, undo_second]
    };
    if random.once_in(4) {
        commands.pop();
    }
    let (mut cib, mut interrupted) = (state.cib.clone(), BTreeSet::new());
    let (mut disabled, mut disabled_now) = (Vec::new(), Vec::new());
    for command in &commands {
        let id = command.split(' ').nth(2).unwrap().to_owned();
        if command.ends_with("Stopped") {
            disabled.push(id.clone());
            disabled_now.push(id);
        } else if command.ends_with("Started") {
            disabled_now.retain(|other| *other != id);
        }
        let step = State::without_failures(&run(command, &cib)?, layout)?;
        for service in state.present().difference(&step.present()) {
            if !disabled_now.contains(&service.0) {
                interrupted.insert((*service).clone());
            }
        }
        cib = step.cib;
    }
    Some(Change {
        text: commands.join("\n") + "\n",
        result: State::new(&cib, layout)?,
        disabled,
        interrupted,
    })
}

/// Returns a command, and the one that undoes it.
fn command_pair(layout: &Layout, random: &mut Random) -> (String, String) {
    let member = random.pick(&layout.members);
    let pair =
        |command: String, value, old| (format!("{command} {value}"), format!("{command} {old}"));
    match random.below(8) {
        0 => {
            let rest = format!("--resource main --node {}", random.pick(&layout.machines));
            (
                format!("crm_resource --ban {rest}"),
                format!("crm_resource --clear {rest}"),
            )
        }
        1 => {
            let id = random.pick(&layout.primitives);
            let command = format!(
                "crm_resource --resource {id} --meta --set-parameter target-role --parameter-value"
            );
            pair(command, "Stopped", "Started")
        }
        2 | 3 if layout.primitives.iter().any(|id| id == "ping") => pair(
            format!("crm_attribute --node {member} --name pingd --lifetime reboot --update"),
            "0",
            "1000",
        ),
        2 | 3 if layout.primitives.iter().any(|id| id == "booth") => pair(
            "crm_ticket --ticket granted --force".to_owned(),
            "--revoke",
            "--grant",
        ),
        4 => pair(
            "crm_attribute --name maintenance-mode --update".to_owned(),
            "true",
            "false",
        ),
        _ => pair(
            format!("crm_attribute --node {member} --name standby --update"),
            "on",
            "off",
        ),
    }
}

/// Returns the CIB after a command, or `None` if the tool refuses it, as `crm_resource` does for the primitive of a bundle.
fn run(command: &str, cib: &str) -> Option<String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, cib).unwrap();
    let (program, arguments) = command.split_once(' ').unwrap();
    let invocation = Invocation::new(program).env("CIB_file", file.path());
    let output = invocation.args(arguments.split(' ')).run().unwrap();
    (output.code == 0).then(|| fs::read_to_string(&file).unwrap())
}

fn with_ban(cib: &str, prefix: &str, node: &str, role: &str, random: &mut Random) -> String {
    let role = match role {
        "Promoted" if release() < Version::new(2, 1, 0) => "Master",
        _ => role,
    };
    let ban = format!(
        r#"<rsc_location id="{prefix}{}" rsc="main" role="{role}" node="{node}" score="-INFINITY"/>"#,
        random.number()
    );
    let cib = cib.replace("<constraints/>", "<constraints></constraints>");
    cib.replace("</constraints>", &format!("{ban}</constraints>"))
}

/// Adds a pair to the node or primitive that has this tag and this value of an attribute, if it exists.
fn with_pair(cib: &str, (tag, key, wanted): (&str, &str, &str), name: &str, value: &str) -> String {
    let set = if tag == "node" {
        "instance_attributes"
    } else {
        "meta_attributes"
    };
    let document = Document::parse(cib).unwrap();
    let mut elements = document.descendants();
    let element = elements
        .find(|element| element.has_tag_name(tag) && element.attribute(key) == Some(wanted));
    let mut changed = cib.to_owned();
    if let Some(first) = element.and_then(|element| element.first_child()) {
        let text =
            format!(r#"<{set} id="set"><nvpair id="pair" name="{name}" value="{value}"/></{set}>"#);
        changed.insert_str(first.range().start, &text);
    }
    changed
}

/// Removes the clone that sets a node attribute, if there is one.
fn without_setters(cib: &str) -> String {
    let document = Document::parse(cib).unwrap();
    let mut elements = document.descendants();
    let mut changed = cib.to_owned();
    if let Some(clone) =
        elements.find(|element| matches!(element.attribute("id"), Some("pings" | "flags")))
    {
        changed.replace_range(clone.range(), "");
    }
    changed
}

//! Commands of pcs, as scripts, playbooks and guides have them, and as `pcs ... config --output-format=cmd` prints them.
//!
//! They are a history: a later command changes what an earlier one made ([`made`]). What else is in the cluster is not known.

mod call;
mod constraints;
mod containers;
mod defaults;
mod expressions;
mod primitives;
mod roles;
mod settings;
mod shell;

use call::Call;

use super::detect::is_prompt;
use super::state::Made;
use crate::input::draft::{Phrase, Repairs};
use crate::input::paste;
use crate::text::hash::HashSet;
use crate::text::{SourceFile, SyntaxError, quote_value};

/// Applies the commands of a text. Commands of an unknown form are not recorded as read, so that they are reported.
pub(super) fn read(source: &SourceFile, repairs: &mut Repairs) -> Made {
    let mut made = Made::new();
    let text = paste::text(source.text(), repairs, is_prompt);
    // A guide can show alternatives, of which the user runs only one.
    let is_guide = text
        .text()
        .lines()
        .any(|line| is_prompt(line.trim_start()) || line.trim_start().starts_with("```"));
    let mut created = HashSet::default();
    for command in shell::commands(&text) {
        let call = Call::new(&command.words);
        let words: Vec<_> = call.words.iter().map(Phrase::text).collect();
        let is_read = if let ["resource" | "stonith", "create", id, _, ..] = words[..] {
            let is_repeated = !created.insert(words.join(" "));
            let exists = made.has(id);
            let flaws = if is_guide {
                &mut made.sheet.ignored
            } else {
                &mut made.sheet.unread
            };
            if exists && !is_repeated {
                flaws.extend(call.words.get(2).map(created_again));
            }
            exists || carry_out(&call, &mut made)
        } else {
            note_unknown_resource(&call, &mut made);
            carry_out(&call, &mut made)
        };
        if is_read {
            made.sheet.commands.push(command.span);
        }
        if let Some(line) = command.stray {
            made.sheet.output.push(line);
            made.sheet.unread.push(SyntaxError {
                message:
                    "the line before does not end in a backslash: pcs does not get these arguments"
                        .to_owned(),
                help: "add a space and a backslash to the end of the line before".to_owned(),
                span: line,
            });
        }
    }
    made
}

fn created_again(id: &Phrase) -> SyntaxError {
    SyntaxError {
        message: format!(
            "an earlier command creates {}, too: this command is not checked",
            quote_value(id.text())
        ),
        help: "remove one of the two commands, or give one resource another name".to_owned(),
        span: id.place(),
    }
}

/// Reports a change to a resource that the text has not created.
fn note_unknown_resource(call: &Call, made: &mut Made) {
    let words: Vec<_> = call.words.iter().map(Phrase::text).collect();
    let ids = match words[..] {
        // pcs 0.9 names the new clone first.
        ["resource", "master", _, id, ..] if !id.contains('=') => 3..4,
        [
            "resource" | "stonith",
            "update" | "meta" | "utilization" | "clone" | "promotable" | "master",
            ..,
        ] => 2..3,
        ["resource" | "stonith", "op", "add", ..] | ["resource", "bundle", "update", ..] => 3..4,
        ["resource" | "stonith", "disable" | "unmanage", ..]
        | ["stonith", "delete" | "remove", ..] => 2..words.len(),
        ["resource", "group", "add", ..] => 4..words.len(),
        _ => return,
    };
    let mut ids = call.words.get(ids).unwrap_or_default().iter();
    if let Some(id) = ids.find(|id| !made.has(id.text())) {
        made.sheet.ignored.push(not_created(id));
    }
}

fn not_created(id: &Phrase) -> SyntaxError {
    SyntaxError {
        message: format!(
            "no earlier command creates {}: this change to it is not checked",
            quote_value(id.text())
        ),
        help: "run the command, then check the output of `pcs config`".to_owned(),
        span: id.place(),
    }
}

/// Applies a command. Returns false if it has an unknown form.
fn carry_out(call: &Call, made: &mut Made) -> bool {
    let words = call.words.as_slice();
    let [subject, verb, rest @ ..] = words else {
        return false;
    };
    match (subject.text(), verb.text()) {
        ("property", _) if verb.text().contains('=') => {
            settings::options(subject, &words[1..], made);
        }
        _ if rest.is_empty() => return false,
        ("resource" | "stonith", _) => return resource(call, subject.text(), verb, rest, made),
        ("constraint", _) => return constraints::read(call, verb, rest, made),
        ("property", "set") => settings::options(verb, rest, made),
        ("property", "unset") => settings::unset_options(verb, rest, made),
        ("tag", "create") => settings::tag(rest, made),
        ("tag", "update") => settings::update_tag(rest, made),
        ("tag", "delete" | "remove") => settings::remove(made, "tags", rest),
        ("alert", "create") => settings::alert(verb, rest, made),
        ("alert", "recipient") => return settings::recipient(rest, made),
        ("alert", "update") => settings::update_alert(rest, made),
        ("alert", "delete" | "remove") => settings::remove(made, "alerts", rest),
        _ => return false,
    }
    true
}

fn resource(call: &Call, subject: &str, verb: &Phrase, rest: &[Phrase], made: &mut Made) -> bool {
    match (verb.text(), rest) {
        ("create", [id, agent, rest @ ..]) if !agent.text().contains('=') => {
            primitives::create(call, subject == "stonith", [verb, id, agent], rest, made);
        }
        ("update", [id, rest @ ..]) => primitives::update(id, rest, made),
        ("meta", [id, rest @ ..]) => made.set(id, "meta_attributes", verb, rest),
        ("utilization", [id, rest @ ..]) => made.set(id, "utilization", verb, rest),
        ("op", [add, id, name, rest @ ..]) if add.text() == "add" => {
            primitives::add_operation(id, name, rest, made);
        }
        ("op", [remove, rest @ ..]) if matches!(remove.text(), "delete" | "remove") => {
            primitives::remove_operation(rest, made);
        }
        ("op", [verb, rest @ ..]) if verb.text() == "defaults" => {
            return defaults::read("op_defaults", verb, rest, made);
        }
        ("defaults", rest) => return defaults::read("rsc_defaults", verb, rest, made),
        ("clone" | "promotable" | "master", [id, rest @ ..]) => {
            containers::clone(verb, id, rest, made);
        }
        ("group", [add, id, rest @ ..]) if add.text() == "add" => {
            containers::group(call, verb, id, rest, made);
        }
        ("group", [remove, id, members @ ..]) if matches!(remove.text(), "delete" | "remove") => {
            made.ungroup(id.text(), members);
        }
        ("ungroup", [id, members @ ..]) => made.ungroup(id.text(), members),
        ("unclone", [id, ..]) => made.unclone(id.text()),
        ("bundle", [create, id, rest @ ..]) if create.text() == "create" => {
            containers::bundle(verb, id, rest, made);
        }
        ("bundle", [update, id, rest @ ..]) if update.text() == "update" => {
            containers::update_bundle(id, rest, made);
        }
        ("disable", ids) => ids.iter().for_each(|id| made.disable(verb, id.text())),
        ("enable", ids) => ids.iter().for_each(|id| made.enable(id.text())),
        ("unmanage", ids) => ids.iter().for_each(|id| made.unmanage(verb, id.text())),
        ("manage", ids) => ids.iter().for_each(|id| made.manage(id.text())),
        ("delete" | "remove", ids) => ids.iter().for_each(|id| made.remove(id.text())),
        ("ban", [id, node]) => constraints::send(verb, id, ("ban", node), made),
        ("move-with-constraint", [id, node]) => {
            constraints::send(verb, id, ("prefer", node), made);
        }
        ("clear", [id, node @ ..]) => constraints::removed::clear(id, node.first(), made),
        ("level", [add, index, target, devices @ ..]) if add.text() == "add" => {
            settings::level(add, index, target, devices, made);
        }
        ("level", [remove, rest @ ..])
            if matches!(remove.text(), "delete" | "remove" | "clear") =>
        {
            settings::remove_levels(rest, made);
        }
        _ => return false,
    }
    true
}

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

use super::made::Made;
use super::signs::is_prompt;
use crate::translation::{Gap, Phrase, Repairs, Translation, pasted};
use crate::{Language, SourceFile};

/// Whether there is a command in a text that changes a configuration.
pub(crate) fn are_in(text: &str) -> bool {
    const SUBJECTS: [&str; 5] = ["resource", "stonith", "constraint", "property", "alert"];
    if !text.contains("pcs") {
        return false;
    }
    shell::calls(&pasted::text(text, &mut Repairs::default(), is_prompt)).any(|words| {
        let call = Call::new(&words);
        let subject = call.words.first().map_or("", Phrase::text);
        SUBJECTS.contains(&subject) && call.words.len() > 2
    })
}

/// Translates what the commands make.
#[cold]
pub(crate) fn translate(source: &SourceFile) -> Translation {
    let mut made = Made::new();
    let mut repairs = Repairs::default();
    let text = pasted::text(source.text(), &mut repairs, is_prompt);
    for words in shell::calls(&text) {
        let call = Call::new(&words);
        // What pcs writes to a file or shows changes nothing here.
        carry_out(&call, &mut made);
    }
    let mut sheet = made.finish();
    for gap in [Gap::Nodes, Gap::Options, Gap::Resources, Gap::Constraints] {
        sheet.lacks(gap);
    }
    let mut draft = sheet.finish();
    draft.damage = repairs.flaw("pcs config > cluster.txt");
    Translation::new(source, Language::Pcs, draft)
}

fn carry_out(call: &Call, made: &mut Made) {
    let words = call.words.as_slice();
    let [subject, verb, rest @ ..] = words else {
        return;
    };
    match (subject.text(), verb.text()) {
        ("resource" | "stonith", _) => resource(call, subject.text(), verb, rest, made),
        ("constraint", _) => {
            constraints::read(verb, rest, made);
            if !call.has("--force") {
                made.refuse_repeated();
            }
        }
        ("property", "set") => settings::options(verb, rest, made),
        ("property", "unset") => settings::unset_options(verb, rest, made),
        ("property", _) if verb.text().contains('=') => {
            settings::options(subject, &words[1..], made);
        }
        ("tag", "create") => settings::tag(rest, made),
        ("tag", "update") => settings::update_tag(rest, made),
        ("tag", "delete" | "remove") => settings::remove(made, "tags", rest),
        ("alert", "create") => settings::alert(verb, rest, made),
        ("alert", "update") => settings::update_alert(rest, made),
        ("alert", "delete" | "remove") => settings::remove(made, "alerts", rest),
        _ => {}
    }
}

fn resource(call: &Call, subject: &str, verb: &Phrase, rest: &[Phrase], made: &mut Made) {
    match (verb.text(), rest) {
        // pcs refuses a second one of that name.
        ("create", [id, ..]) if made.resource(id.text()).is_some() => {}
        ("create", [id, agent, rest @ ..]) => {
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
            defaults::read("op_defaults", verb, rest, made);
        }
        ("defaults", rest) => defaults::read("rsc_defaults", verb, rest, made),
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
        _ => {}
    }
}

//! Applies the pcs commands in scripts, playbooks, guides and the output of `pcs ... config --output-format=cmd`.
//!
//! The commands are replayed in order on a [`DraftBuilder`], so a later command can change what an earlier one created. The
//! rest of the cluster's configuration is unknown.

pub(super) mod batch;
mod constraints;
mod containers;
mod defaults;
mod expressions;
mod moves;
mod nodes;
pub(super) mod primitives;
mod replay;
mod roles;
mod settings;
pub(super) mod validation;

use crate::readers::calls::pcs_arguments::Arguments;
pub(in crate::readers) use moves::parse as parse_move;
pub(super) use replay::replay;

use super::builder::DraftBuilder;
use crate::readers::draft::SpannedText;
use crate::readers::store::Store;
use crate::readers::store::refusal::Outcome;
use crate::text::{SyntaxError, quote_value};

/// Applies one command to a complete configuration. Returns false if the command has an unknown form.
pub(in crate::readers) fn apply_to(store: &mut Store, call: &Arguments) -> Outcome<bool> {
    let mut state = DraftBuilder::default();
    std::mem::swap(store, &mut state.store);
    let is_known = apply_command(call, &mut state);
    *store = state.store;
    let error = state.unread.into_iter().chain(state.ignored.pop()).next();
    error.map_or(Ok(is_known), Err)
}

fn not_created_error(id: &SpannedText) -> SyntaxError {
    SyntaxError::new(
        id.span(),
        format!(
            "no earlier command creates {}: this change to it is not checked",
            quote_value(id.text())
        ),
        "run the command, then check the output of `pcs config`",
    )
}

/// Applies a command. Returns false if it has an unknown form.
fn apply_command(call: &Arguments, state: &mut DraftBuilder) -> bool {
    let words = call.words.as_slice();
    let [subject, verb, rest @ ..] = words else {
        return false;
    };

    match (subject.text(), verb.text()) {
        ("property", _) if verb.text().contains('=') => {
            settings::set_options(subject, &words[1..], state);
        }
        ("node" | "cluster", _) => return nodes::apply(call, state),
        _ if rest.is_empty() => return false,
        ("resource" | "stonith", _) => {
            return apply_resource_command(call, subject.text(), verb, rest, state);
        }
        ("constraint", _) => return constraints::apply(call, verb, rest, state),
        ("property", "set") => settings::set_options(verb, rest, state),
        ("property", "unset") => settings::unset_options(verb, rest, state),
        ("tag", "create") => settings::create_tag(rest, state),
        ("tag", "update") => settings::update_tag(rest, state),
        ("tag", "delete" | "remove") => settings::remove_by_id(state, "tags", rest),
        ("alert", "create") => settings::create_alert(verb, rest, state),
        ("alert", "recipient") => return settings::add_recipient(rest, state),
        ("alert", "update") => settings::update_alert(rest, state),
        ("alert", "delete" | "remove") => settings::remove_by_id(state, "alerts", rest),
        _ => return false,
    }
    true
}

fn apply_resource_command(
    call: &Arguments,
    subject: &str,
    verb: &SpannedText,
    rest: &[SpannedText],
    state: &mut DraftBuilder,
) -> bool {
    match (verb.text(), rest) {
        ("create", [id, agent, rest @ ..]) if !agent.text().contains('=') => {
            primitives::create(call, subject == "stonith", [verb, id, agent], rest, state);
        }
        ("update", [id, rest @ ..]) => primitives::update(id, rest, state),
        ("meta", [id, rest @ ..]) => state.update_nvset(id, "meta_attributes", verb, rest),
        ("utilization", [id, rest @ ..]) => state.update_nvset(id, "utilization", verb, rest),
        ("op", [add, id, name, rest @ ..]) if add.text() == "add" => {
            primitives::add_operation(id, name, rest, state);
        }
        ("op", [remove, rest @ ..]) if matches!(remove.text(), "delete" | "remove") => {
            primitives::remove_operation(rest, state);
        }
        ("op", [verb, rest @ ..]) if verb.text() == "defaults" => {
            return defaults::apply("op_defaults", verb, rest, state);
        }
        ("defaults", rest) => return defaults::apply("rsc_defaults", verb, rest, state),
        ("clone" | "promotable" | "master", [id, rest @ ..]) => {
            containers::create_clone(verb, id, rest, state);
        }
        ("group", [add, id, rest @ ..]) if add.text() == "add" => {
            containers::add_group_members(call, verb, id, rest, state);
        }
        ("group", [remove, id, members @ ..]) if matches!(remove.text(), "delete" | "remove") => {
            state.store.ungroup(id.text(), members);
        }
        ("ungroup", [id, members @ ..]) => state.store.ungroup(id.text(), members),
        ("unclone", [id, ..]) => state.store.unclone(id.text()),
        ("bundle", [create, id, rest @ ..]) if create.text() == "create" => {
            containers::create_bundle(verb, id, rest, state);
        }
        ("bundle", [update, id, rest @ ..]) if update.text() == "update" => {
            containers::update_bundle(id, rest, state);
        }
        ("disable", ids) => state
            .store
            .without_tags(ids)
            .iter()
            .for_each(|id| state.store.disable(verb, id.text())),
        ("enable", ids) => state
            .store
            .without_tags(ids)
            .iter()
            .for_each(|id| state.store.enable(id.text())),
        ("unmanage", ids) => state
            .store
            .without_tags(ids)
            .iter()
            .for_each(|id| state.store.unmanage(verb, id.text())),
        ("manage", ids) => state
            .store
            .without_tags(ids)
            .iter()
            .for_each(|id| state.store.manage(id.text())),
        ("delete" | "remove", ids) => ids.iter().for_each(|id| state.store.remove(id.text())),
        ("ban" | "move-with-constraint", _) => return moves::apply(call, state),
        ("clear", [id, node @ ..]) => state
            .store
            .clear_moves(id.text(), node.first().map(SpannedText::text)),
        ("level", [add, index, target, devices @ ..]) if add.text() == "add" => {
            settings::add_level(add, index, target, devices, state);
        }
        ("level", [remove, rest @ ..])
            if matches!(remove.text(), "delete" | "remove" | "clear") =>
        {
            settings::remove_levels(rest, state);
        }
        _ => return false,
    }
    true
}

//! Parses `pcs resource move`, `move-with-constraint` and `ban`.

use crate::readers::calls::Program;
use crate::readers::calls::pcs_arguments::Arguments;
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::skipped::Reason;
use crate::readers::store::Move;

/// Parses `resource VERB ID [NODE] [lifetime=DURATION]`.
pub(in crate::readers) fn parse(call: &Arguments) -> Option<Move> {
    let [_, verb, resource, rest @ ..] = &call.words[..] else {
        return None;
    };
    let (lifetimes, nodes): (Vec<_>, Vec<_>) = rest
        .iter()
        .partition(|it| it.text().starts_with("lifetime="));
    let roles = [("--master", "Master"), ("--promoted", "Promoted")];
    let role = roles.into_iter().find(|(option, _)| call.has(option));
    (nodes.len() <= 1 && lifetimes.len() <= 1).then(|| Move {
        verb: verb.clone(),
        resource: resource.clone(),
        node: nodes.first().copied().cloned(),
        is_ban: verb.text() == "ban",
        role: role.map_or("Started", |(_, role)| role),
        is_forced: false,
        has_lifetime: !lifetimes.is_empty(),
    })
}

/// Applies a move or ban. Returns false if it has an unknown form.
pub(super) fn apply(call: &Arguments, state: &mut DraftBuilder) -> bool {
    let Some(command) = parse(call) else {
        return false;
    };
    match command.plain_node() {
        Some(node) => state.store.add_move(&command, node, command.is_ban),
        None => {
            state
                .ignored
                .push(Reason::Unsupported.error("pcs", Program::Pcs, command.verb.span()));
        }
    }
    true
}

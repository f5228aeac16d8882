//! The constraints of moves and bans. Source: `crm_resource_ban.c` of Pacemaker 2.1, which crm and pcs run.

use super::Store;
use super::tree::has_id;
use crate::readers::draft::{Element, SpannedText};

/// A command that moves or bans a resource.
#[derive(Debug, Clone)]
pub(in crate::readers) struct Move {
    pub(in crate::readers) verb: SpannedText,
    pub(in crate::readers) resource: SpannedText,
    /// Without a node, the resource is banned from where it runs.
    pub(in crate::readers) node: Option<SpannedText>,
    pub(in crate::readers) is_ban: bool,
    /// `Started`, or a name of the promoted role.
    pub(in crate::readers) role: &'static str,
    /// Whether a move also bans the resource from where it runs.
    pub(in crate::readers) is_forced: bool,
    pub(in crate::readers) has_lifetime: bool,
}

impl Move {
    /// Returns the node, unless the result depends on the time or on where the resource runs.
    pub(in crate::readers) fn plain_node(&self) -> Option<&SpannedText> {
        let is_plain = !self.has_lifetime && (self.is_ban || !self.is_forced);
        self.node.as_ref().filter(|_| is_plain)
    }
}

impl Store {
    /// Adds the ban from a node, or the preference for it, which also lifts such a ban.
    pub(in crate::readers) fn add_move(
        &mut self,
        command: &Move,
        node: &SpannedText,
        is_ban: bool,
    ) {
        let resource = command.resource.text();
        let span = command.verb.span();
        let ban = format!("cli-ban-{resource}-on-{}", node.text());
        let (id, score) = if is_ban {
            (ban.clone(), "-INFINITY")
        } else {
            (format!("cli-prefer-{resource}"), "INFINITY")
        };

        for id in [&ban, &id] {
            self.remove_constraints(id, |it| has_id(it, id));
        }

        let location = Element::new("rsc_location", span)
            .with_default_id(id)
            .with("rsc", command.resource.clone())
            .with("role", SpannedText::synthetic(command.role))
            .with("node", node.clone())
            .with("score", SpannedText::replaced(score, span));
        self.add_constraint(location);
    }

    /// Removes the constraints of moves and bans, as `crm_resource --clear` does.
    pub(in crate::readers) fn clear_moves(&mut self, resource: &str, node: Option<&str>) {
        let prefer = format!("cli-prefer-{resource}");
        let ban = format!("cli-ban-{resource}-on-");
        self.remove_constraints(resource, |constraint| {
            let id = constraint.effective_id();
            let target = id.strip_prefix(&ban).or(constraint.text("node"));
            (id == prefer || id.starts_with(&ban)) && (node.is_none() || node == target)
        });
    }
}

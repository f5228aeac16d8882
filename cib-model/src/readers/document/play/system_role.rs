//! Collects the hosts and variables with which a play calls the role `ha_cluster`, which has its own reader.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::rc::Rc;

use super::roles::{call_variables, role_name};
use super::runner::{Context, Runner, group_of};
use super::variables::{Binding, Level, Variables};
use crate::facts::is_secret;
use crate::readers::ansible::{RoleCall, is_for_secrets, is_role_name};
use crate::readers::draft::SpannedText;
use crate::readers::yaml::{Entry, Node, Value};
use crate::text::Span;

impl Runner<'_> {
    /// Returns whether a role is one of the Linux system roles.
    pub(super) fn is_system_role(&self, call: &Node, context: &Context) -> bool {
        let name = role_name(call).as_str();
        let is_copy = |role: PathBuf| self.repository.is_copy_of_system_role(&role);
        name.replace('-', "_").contains("system_roles.")
            || (is_role_name(name) && self.role_folder(call, context).is_none_or(is_copy))
    }

    /// Returns whether a role is a system role. All but `ha_cluster` leave the cluster alone.
    pub(super) fn call_system_role(&mut self, call: &Node, outer: &Context) -> bool {
        let is_system_role = self.is_system_role(call, outer);
        if is_system_role && !self.setups.is_other_play && is_role_name(role_name(call).as_str()) {
            let mut context = outer.clone();
            context.variables.extend(&call_variables(call));
            // Some teams edit the defaults of their copy.
            if let Some(role) = self.role_folder(call, outer)
                && self.repository.is_copy_of_system_role(&role)
            {
                context.role = self
                    .files
                    .variables(Level::RoleDefault, &role.join("defaults/main.yml"));
                context.role.extend(&outer.role);
            }
            self.add_role_call(role_name(call).span, &context);
        }
        is_system_role
    }

    pub(super) fn add_role_call(&mut self, span: Span, context: &Context) {
        let group = group_of(&self.pattern).to_owned();
        let mut call = RoleCall::default();
        for host in &context.hosts {
            let Some(&mention) = self.inventory.host_spans.get(host) else {
                self.add_doubts(&context.doubts);
                // The hosts are unknown, so each file of variables is checked on its own.
                if !self.inventory.is_missing() && !self.inventory.lacks(&group) {
                    self.play.skipped_tasks.push(span);
                    self.cluster_groups.insert(group);
                }
                return self.play.unfollowed.push(span);
            };
            let mut variables = self.variables(host, context);
            let mut unread = variables.take_unread();
            unread.retain(|doubt| !is_for_secrets(&doubt.source));
            call.has_other_sources |= !unread.is_empty();
            self.add_doubts(&unread);

            let value = Value::Map(role_entries(&variables, span));
            let own = self.fill_values(&Rc::new(Node { span, value }), &variables);
            // A quorum device is no node, and neither is a host whose cluster the play removes.
            if own
                .entry("ha_cluster_cluster_present")
                .is_some_and(|entry| !entry.value.is_truthy())
            {
                continue;
            }

            // The variables of the first node decide the CIB. What other nodes have instead is checked on its own.
            let names = own.entries().iter().map(|entry| entry.key.as_str());
            let used = names.filter(|name| call.hosts.is_empty() || *name == "ha_cluster");
            for (_, binding) in used.flat_map(|name| variables.bindings(name)) {
                if let Binding::Defined(entry) = binding {
                    self.play.role_definitions.push(entry.key.span);
                }
            }
            call.hosts
                .push(Entry::new(SpannedText::replaced(host, mention), own));
        }

        if !call.hosts.is_empty() {
            // The role replaces the whole configuration.
            self.play.unfollowed.clear();
            self.cluster_groups.insert(group);
            self.role_call = Some(call);
            self.add_setup();
        }
    }

    /// Evaluates the Jinja in single values, except in secrets.
    fn fill_values(&self, node: &Rc<Node>, variables: &Variables) -> Rc<Node> {
        let may_be_secret = |name: &Node| name.is_unknown() || is_secret(name.as_str());
        let value = match &node.value {
            Value::List(items) => Value::List(
                items
                    .iter()
                    .map(|item| self.fill_values(item, variables))
                    .collect(),
            ),
            Value::Map(entries) if !node.get("name").is_some_and(may_be_secret) => {
                let mut entries = entries.clone();
                for entry in entries
                    .iter_mut()
                    .filter(|entry| !may_be_secret(&entry.key))
                {
                    entry.value = self.fill_values(&entry.value, variables);
                }
                Value::Map(entries)
            }
            Value::Scalar(_) if node.is_unknown() => {
                let text = self
                    .expressions
                    .value(node, variables)
                    .map(|value| value.to_string());
                let text = text.filter(|text| {
                    !text.starts_with(['[', '{']) && self.expressions.can_show(text)
                });
                return text.map_or_else(
                    || Rc::clone(node),
                    |text| Node::from_text(SpannedText::replaced(text, node.span)),
                );
            }
            _ => return Rc::clone(node),
        };
        Rc::new(Node {
            span: node.span,
            value,
        })
    }
}

/// Returns the definitions that can be meant for the role. A value that a task decides is unknown.
fn role_entries(variables: &Variables, call: Span) -> Vec<Entry> {
    let names = variables.names().map(|(_, name)| name);
    let names: BTreeSet<_> = names
        .filter(|name| name.starts_with("ha") && name.contains("cluster"))
        .collect();
    let entry = |name| match variables.get(name) {
        Some((_, Binding::Defined(entry))) => entry.clone(),
        _ => Entry::new(SpannedText::replaced(name, call), Node::unknown(call)),
    };
    names.into_iter().map(entry).collect()
}

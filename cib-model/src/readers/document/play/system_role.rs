//! Collects the hosts and variables with which a play calls the role `ha_cluster`, which has its own reader.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::rc::Rc;

use super::roles::{call_variables, role_name};
use super::runner::{Context, Runner};
use super::variables::{Binding, Level, Variables};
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
        if is_system_role && is_role_name(role_name(call).as_str()) {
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
        let mut call = RoleCall::default();
        for host in &context.hosts {
            let Some(&mention) = self.inventory.host_spans.get(host) else {
                // The hosts are unknown, so each file of variables is checked on its own.
                return self.play.unfollowed.push(span);
            };
            let mut variables = self.variables(host, context);
            let mut unread = variables.take_unread();
            unread.retain(|doubt| !is_for_secrets(&doubt.source));
            call.has_other_sources |= !unread.is_empty();
            self.add_doubts(&unread);

            let value = Value::Map(self.role_entries(&variables, span));
            let name = SpannedText::replaced(host, mention);
            call.hosts
                .push(Entry::new(name, Rc::new(Node { span, value })));
        }

        // A play for a quorum device, or one that removes the cluster, has no nodes.
        call.hosts.retain(|host| {
            let present = host.value.entry("ha_cluster_cluster_present");
            present.is_none_or(|entry| entry.value.is_truthy())
        });
        if !call.hosts.is_empty() {
            // The role replaces the whole configuration.
            self.play.unfollowed.clear();
            self.play.fits_inventory = true;
            self.role_calls.insert(self.pattern.clone(), call);
        }
    }

    /// Returns the definitions that can be meant for the role. A value that a task decides is unknown.
    fn role_entries(&mut self, variables: &Variables, call: Span) -> Vec<Entry> {
        let names = variables.names().map(|(_, name)| name);
        let names: BTreeSet<_> = names
            .filter(|name| name.starts_with("ha") && name.contains("cluster"))
            .collect();
        let mut entries = Vec::new();
        for name in names {
            for (_, binding) in variables.bindings(name) {
                if let Binding::Defined(entry) = binding {
                    self.play.role_definitions.push(entry.key.span);
                }
            }
            entries.push(match variables.get(name) {
                Some((_, Binding::Defined(entry))) => entry.clone(),
                _ => Entry::new(SpannedText::replaced(name, call), Node::unknown(call)),
            });
        }
        entries
    }
}

//! Translates the variables of the Ansible role `ha_cluster` into a CIB and a `corosync.conf`.
//!
//! The role runs one pcs command for each item of its variables. This reader builds the same commands, and the pcs reader
//! applies them. Source: the tasks in `shell_pcs` of linux-system-roles/ha_cluster 1.32.1.

mod acls;
mod command;
mod comments;
mod constraints;
mod corosync;
mod diagnostics;
mod nodes;
mod resources;
mod scopes;
mod settings;
mod shape;
mod tasks;
mod variables;

use std::rc::Rc;

pub(crate) use comments::comments;
use diagnostics::Diagnostics;
pub(crate) use diagnostics::NamedValue;
use nodes::Nodes;
use scopes::Scope;

use crate::cib::gap::Gap;
use crate::input::draft::{Draft, SpannedText};
use crate::input::{pcs, yaml};
use crate::text::{SourceFile, Span, SyntaxError};

/// The result of reading the variables of the role.
pub(super) struct RoleDraft {
    pub(super) draft: Draft,
    /// The `corosync.conf` that the role writes.
    pub(super) corosync: Option<SpannedText>,
    pub(super) diagnostics: Diagnostics,
}

/// Returns whether a file is a variable file, playbook or inventory that configures a cluster with the role.
pub(crate) fn is_role_file(source: &SourceFile) -> bool {
    if source.content().starts_with('<') || !source.text().contains("ha_cluster") {
        return false;
    }
    match parse(source) {
        Ok(documents) => !scopes::find(&documents, &mut Diagnostics::new(source.text())).is_empty(),
        Err(_) => is_malformed_role_file(source),
    }
}

/// Tells malformed YAML with variables of the role from a guide that quotes them.
fn is_malformed_role_file(source: &SourceFile) -> bool {
    const STARTS: [&str; 4] = ["ha_cluster", "- hosts:", "- name:", "all:"];
    let lines = || source.content().lines().map(str::trim);
    let first = lines().find(|line| !line.is_empty() && !line.starts_with('#') && *line != "---");
    let extension = source.name().rsplit('.').next();
    let is_yaml = matches!(extension, Some("yml" | "yaml"))
        || first.is_some_and(|line| STARTS.iter().any(|start| line.starts_with(start)));
    let mut keys = lines().filter_map(|line| line.split_once(':'));
    is_yaml && keys.any(|(key, _)| shape::CLUSTER_VARIABLES.iter().any(|it| it.name == key))
}

/// Reads the cluster that a file configures. If there are several, reads the one with the most variables.
pub(super) fn read(source: &SourceFile) -> RoleDraft {
    let mut diagnostics = Diagnostics::new(source.text());
    let scopes = match parse(source) {
        Ok(documents) => scopes::find(&documents, &mut diagnostics),
        Err(error) => {
            diagnostics.errors.push(error);
            Vec::new()
        }
    };
    let scope = scopes::choose(scopes, &mut diagnostics);
    let nodes = Nodes::new(&scope, &mut diagnostics);
    let draft = build_cib(&scope, &nodes, &mut diagnostics);
    diagnostics.finish();
    RoleDraft {
        draft,
        corosync: corosync::write(&scope, &nodes),
        diagnostics,
    }
}

fn build_cib(scope: &Scope, nodes: &Nodes<'_>, diagnostics: &mut Diagnostics) -> Draft {
    let mut commands = settings::commands(scope, diagnostics);
    commands.extend(resources::commands(scope, diagnostics));
    commands.extend(constraints::commands(scope, diagnostics));
    let mut draft = pcs::apply_all(commands.iter().map(command::Command::arguments));
    let start = scope.span().unwrap_or(Span::new(0, 0));
    let configuration = &mut draft.configuration;
    configuration.set_span(start);
    for section in nodes.section().into_iter().chain(acls::section(scope)) {
        configuration.push(section);
    }
    // Without its levels, it is not known whether a node can be fenced.
    let has_unknown_levels = scope.is_partial("stonith_levels")
        || scope.get("stonith_levels").is_some() && resources::gap(scope).is_some();
    if !nodes.are_complete || has_unknown_levels {
        draft.gaps.push(Gap::Nodes);
    }
    if scope.is_complete()
        && !diagnostics.has_commands
        && diagnostics.errors.is_empty()
        && draft.unread.is_empty()
    {
        for section in ["resources", "constraints", "fencing-topology"] {
            configuration.child_or_new(section, start);
        }
        draft.gaps.extend(resources::gap(scope));
        draft.gaps.extend(constraints::gaps(scope));
    } else {
        draft
            .gaps
            .extend([Gap::Options, Gap::Resources, Gap::Constraints]);
    }
    draft
}

fn parse(source: &SourceFile) -> Result<Vec<Rc<yaml::Node>>, SyntaxError> {
    yaml::parse(&SpannedText::verbatim(source.text(), 0)).map_err(|mut error| {
        error.message.push_str(": the file is not checked");
        error
    })
}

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
mod failures;
mod nodes;
mod resources;
mod sbd;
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
pub(super) use scopes::{RoleCall, is_for_secrets};
pub(super) use tasks::{is_role_name, module, short_name};

use crate::cib::gap::Gap;
use crate::facts;
use crate::readers::draft::{Draft, SpannedText};
use crate::readers::{pcs, yaml};
use crate::text::{SourceFile, Span, SyntaxError};

/// The result of reading the variables of the role.
#[derive(Debug, Clone)]
pub(super) struct RoleDraft {
    pub(super) draft: Draft,
    /// The `corosync.conf` that the role writes.
    pub(super) corosync: Option<SpannedText>,
    /// The `/etc/sysconfig/sbd` that the role writes.
    pub(super) sbd: Option<SpannedText>,
    pub(super) diagnostics: Diagnostics,
}

/// Returns whether a file is a variable file, playbook or inventory that configures a cluster with the role.
pub(crate) fn is_role_file(source: &SourceFile) -> bool {
    if source.content().starts_with('<') || !source.text().contains("ha_cluster") {
        return false;
    }
    let text = SpannedText::verbatim(source.text(), 0);
    parse(&text).map_or_else(
        |_| is_malformed_role_file(source),
        |it| has_cluster(&it, &text),
    )
}

/// Returns whether a code block of a guide configures a cluster with the role.
pub(super) fn configures_cluster(text: &SpannedText) -> bool {
    parse(text).is_ok_and(|documents| has_cluster(&documents, text))
}

fn has_cluster(documents: &[Rc<yaml::Node>], text: &SpannedText) -> bool {
    !scopes::find(documents, &mut Diagnostics::new(text.text())).is_empty()
}

/// Reads the variables in a code block of a guide, which can be an excerpt.
pub(super) fn read_example(text: &SpannedText) -> Option<Draft> {
    let RoleDraft {
        mut draft,
        diagnostics,
        ..
    } = configures_cluster(text).then(|| read(text, true))?;
    draft.unread.extend(diagnostics.errors);
    draft.ignored.extend(diagnostics.unchecked);
    draft.output = diagnostics.shown;
    Some(draft)
}

/// Returns the spans of the secrets among the variables in a code block.
pub(super) fn secret_values(text: &SpannedText) -> impl Iterator<Item = Span> + use<> {
    let values = read(text, true).diagnostics.values.into_iter();
    values
        .filter(|it| facts::is_secret(&it.name))
        .map(|it| it.span)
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
/// With `is_excerpt`, something else configures the cluster too.
pub(super) fn read(text: &SpannedText, is_excerpt: bool) -> RoleDraft {
    let mut diagnostics = Diagnostics::new(text.text());
    let scopes = match parse(text) {
        Ok(documents) => scopes::find(&documents, &mut diagnostics),
        // Jinja can stand for whole lines in a template, but not in a file that Ansible reads.
        Err(error) if text.text().contains("\n{{") || text.text().contains("\n{%") => {
            let message = "the file is a template: its variables are not checked";
            diagnostics.skip(
                error.span,
                message.to_owned(),
                "render it, and check the result",
            );
            Vec::new()
        }
        Err(error) => {
            diagnostics.errors.push(error);
            Vec::new()
        }
    };
    let scope = scopes::choose(scopes, &mut diagnostics);
    build(&scope, is_excerpt, diagnostics)
}

/// Like [`read`], for a call in the joined text of a play. Returns `None` if no variable configures a cluster.
pub(super) fn read_call(call: &RoleCall, text: &str, is_excerpt: bool) -> Option<RoleDraft> {
    let mut diagnostics = Diagnostics::new(text);
    let scope = Scope::of_call(call, &mut diagnostics)?;
    Some(build(&scope, is_excerpt, diagnostics))
}

fn build(scope: &Scope, is_excerpt: bool, mut diagnostics: Diagnostics) -> RoleDraft {
    let nodes = Nodes::new(scope, &mut diagnostics);
    let draft = build_cib(scope, &nodes, is_excerpt, &mut diagnostics);
    failures::report(scope, &nodes, &mut diagnostics);
    diagnostics.finish();
    RoleDraft {
        draft,
        corosync: corosync::write(scope, &nodes),
        sbd: sbd::write(scope, &nodes),
        diagnostics,
    }
}

fn build_cib(
    scope: &Scope,
    nodes: &Nodes<'_>,
    is_excerpt: bool,
    diagnostics: &mut Diagnostics,
) -> Draft {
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
        || (scope.get("stonith_levels").is_some() && resources::gap(scope).is_some());
    if !nodes.are_complete || has_unknown_levels {
        draft.gaps.push(Gap::Nodes);
    }
    if has_unknown_levels {
        draft.gaps.push(Gap::FenceDevices);
    }
    if scope.is_complete()
        && !is_excerpt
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

fn parse(text: &SpannedText) -> Result<Vec<Rc<yaml::Node>>, SyntaxError> {
    yaml::parse(text).map_err(|mut error| {
        error.message.push_str(": the file is not checked");
        error
    })
}

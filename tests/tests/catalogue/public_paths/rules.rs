//! The public API of `cib_rules` that must keep compiling.

use super::any;

#[rustfmt::skip]
fn paths() {
    { use cib_rules::{ALL, AdvisedFinding, Area, Category, Context, Example, Finding, Fix, Label, Rule, Safety, Severity, Subject,
        find, reading, shown, shown_uri}; }
    { use cib_rules::reading::{ALLOW_WITHOUT_EFFECT, FOREIGN_DOCUMENT, LINE_UNREADABLE, TEXT_DAMAGED, XML_SYNTAX}; }
}

#[rustfmt::skip]
fn types() {
    fields!(cib_rules::AdvisedFinding: message primary related help subject severity changes fix, ..);
    members!(cib_rules::AdvisedFinding: change fix in_file severity);
    variants!(cib_rules::Area: Acls, Alerts, Bundles, Clones, ClusterOptions, Colocation, Corosync, Fencing, FencingTopology,
        Groups, Location, Nodes, Operations, Ordering, Primitives, Quorum, Remote, Rules, Schema, Status, Tags, Tickets);
    members!(cib_rules::Area: ALL name);
    variants!(cib_rules::Category: Schema, Safety, Availability, Correctness, Security, State, Upgrade, Style);
    members!(cib_rules::Category: ALL name);
    fields!(cib_rules::Context: cluster judgement companions upgrade now profiles drills_all advises shows_commands, ..);
    members!(cib_rules::Context<'_>: another into_findings is_idle new take_findings);
    fields!(cib_rules::Example: title xml files pacemaker target platform now profiles);
    members!(cib_rules::Example: at for_pacemaker for_platform for_profiles for_target new texts with_files);
    fields!(cib_rules::Finding: message primary related help subject severity fix);
    members!(cib_rules::Finding: fix in_file severity);
    fields!(cib_rules::Fix: title safety edits);
    fields!(cib_rules::Label: file span text);
    fields!(cib_rules::Rule: id area category severity since summary why remedy references bad good check);
    members!(cib_rules::Rule: is_of_profiles);
    variants!(cib_rules::Safety: Manual, Unsafe, Safe);
    members!(cib_rules::Safety: name);
    variants!(cib_rules::Severity: Info, Warning, Error);
    members!(cib_rules::Severity: ALL name);
    fields!(cib_rules::Subject: kind id);
}

#[rustfmt::skip]
fn generic_functions() {
    let _ = cib_rules::AdvisedFinding::new(any(), any(), any::<String>());
    let _ = cib_rules::AdvisedFinding::label(any(), any::<String>());
    let _ = cib_rules::AdvisedFinding::related(any(), any(), any::<String>());
    let _ = cib_rules::AdvisedFinding::related_in(any(), any(), any(), any::<String>());
    let _ = cib_rules::AdvisedFinding::help(any(), any::<String>());
    let _ = cib_rules::Context::report(any(), any::<cib_rules::AdvisedFinding>());
    let _ = cib_rules::Finding::new(any(), any(), any::<String>());
    let _ = cib_rules::Finding::label(any(), any::<String>());
    let _ = cib_rules::Finding::related(any(), any(), any::<String>());
    let _ = cib_rules::Finding::related_in(any(), any(), any(), any::<String>());
    let _ = cib_rules::Finding::help(any(), any::<String>());
    let _ = cib_rules::Fix::new(any(), any::<String>(), any());
    let _ = cib_rules::Subject::new(any(), any::<String>());
}

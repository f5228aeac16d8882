//! The public API of `cib_lint` that must keep compiling.

use super::any;

#[rustfmt::skip]
fn paths() {
    { use cib_lint::{Allow, Allowed, Area, Attempt, Baseline, BaselineError, Choice, Config, Counts, FileReport, Fixed, Linter,
        Location, Refusal, Report, ReportedFinding, ReportedFix, Review, Rule, Safety, Severity, UnknownChoice, cli, diff, drill,
        fencing, input, installed, interrupt, live, manual, needs, page, program, render, write}; }
    { use cib_lint::cli::{run}; }
    { use cib_lint::diff::{unified}; }
    { use cib_lint::drill::{DrillReport, EventKind, NodeScores, NotFenced, PlacedInstance, PlayedEvent, Reaction,
        RestartedInstance, Role, Scores, Service, UnknownEvent, event_table, html, json, of_files, scores_table, table}; }
    { use cib_lint::fencing::{Coverage, Delay, Device, Endpoint, Fault, FencedNode, FencingReport, Half, IdleDevice, Kind,
        Outcome, Split, Tally, Tie, Way, Weakness, dot, json, mermaid, of_files, svg, table}; }
    { use cib_lint::input::{Inputs, read}; }
    { use cib_lint::installed::{Asked, NoMetadata, NotAsked, ask}; }
    { use cib_lint::interrupt::{prepare}; }
    { use cib_lint::live::{LiveError, query}; }
    { use cib_lint::manual::{completions, page}; }
    { use cib_lint::needs::{Need, NeedsReport, Order, Place, json, table}; }
    { use cib_lint::page::{index, markdown, profiles, terminal}; }
    { use cib_lint::program::{Answer, run, run_as_daemon}; }
    { use cib_lint::render::{HtmlOptions, html_body_with_status, html_review, html_with_drills, html_with_status}; }
    { use cib_lint::render::{Look, checkstyle, concise, fancy, fancy_review, github, gitlab, html, html_body, json, json_review,
        junit, markdown, sarif, sarif_review, sarif_with_sources}; }
    { use cib_lint::write::{WriteError, replace, replace_bytes}; }
}

#[rustfmt::skip]
fn types() {
    fields!(cib_lint::Allow: rule subject reason place);
    members!(cib_lint::Allow: covers);
    fields!(cib_lint::Allowed: file finding reason, ..);
    fields!(cib_lint::Attempt: rule title line, ..);
    members!(cib_lint::Baseline: apply from_json from_report);
    variants!(cib_lint::BaselineError: Malformed(_), TooNew(_));
    variants!(cib_lint::Choice: Rule(_), Category(_), Area(_));
    members!(cib_lint::Choice: covers);
    fields!(cib_lint::Config: pacemaker schema target platform now profiles agents commands drill rules severities allows, ..);
    fields!(cib_lint::Counts: errors warnings infos);
    fields!(cib_lint::FileReport: name findings);
    fields!(cib_lint::Fixed: source report applied refused, ..);
    members!(cib_lint::Linter: fix lint lint_cluster new review);
    fields!(cib_lint::Location: elsewhere span start end text);
    variants!(cib_lint::Refusal: Misplaced, Malformed, OtherDocument, MoreFindings(_), NoEffect, Endless; _);
    fields!(cib_lint::Report: files rules);
    members!(cib_lint::Report: append counts findings worst);
    fields!(cib_lint::ReportedFinding: rule severity message primary related help subject fix);
    fields!(cib_lint::ReportedFix: title safety edits places has_secret);
    fields!(cib_lint::Review: report allowed unused known, ..);
    members!(cib_lint::Review: append report_unused);
    fields!(cib_lint::UnknownChoice: name nearest);
    fields!(cib_lint::drill::DrillReport: cluster nodes services disabled lacks_fencing idle_by running found doubt events
        unstarted scores, ..);
    members!(cib_lint::drill::DrillReport: asked gaps new start);
    variants!(cib_lint::drill::EventKind: Start, Now, NodeFails, NodeReturns, NodeStandby, ResourceFails; _);
    fields!(cib_lint::drill::NodeScores: node role score parts, ..);
    variants!(cib_lint::drill::NotFenced: Disabled, Impossible; _);
    fields!(cib_lint::drill::PlacedInstance: resource instance node role, ..);
    fields!(cib_lint::drill::PlayedEvent: event subject instance node known reason placement possible condition is_default before
        restarted restarts unforced alternatives stranded rescued fenced_by reaction is_unnoticed is_left_alone is_at_once
        not_fenced, ..);
    variants!(cib_lint::drill::Reaction: Recovery, Nothing, NothingInRole, LeftAlone, Standby; _);
    fields!(cib_lint::drill::RestartedInstance: resource node via reason, ..);
    variants!(cib_lint::drill::Role: Stopped, Started, Unpromoted, Promoted);
    fields!(cib_lint::drill::Scores: resource nodes is_down reason, ..);
    fields!(cib_lint::drill::Service: name resources containers is_clone is_fence_device, ..);
    variants!(cib_lint::drill::UnknownEvent: Name { name: _, hint: _ }, Words { text: _, example: _ }, Doubtful { reason: _ },
        NotThere { name: _, place: _ }; _);
    variants!(cib_lint::fencing::Coverage: Disabled, Uncovered, OnlyByItself, Covered, WithItsHost, ByWatchdog, Undecided);
    members!(cib_lint::fencing::Coverage: is_gap);
    fields!(cib_lint::fencing::Delay: min_ms max_ms);
    fields!(cib_lint::fencing::Device: name agent fault usable plug runs_on may_run_on others runs_on_target is_watchdog delay
        action timeout_ms endpoint);
    fields!(cib_lint::fencing::Endpoint: kind host);
    variants!(cib_lint::fencing::Fault: Missing, Stopped, NotItsTarget, OnlyOnItsTarget, NobodyMayRun);
    fields!(cib_lint::fencing::FencedNode: name kind coverage ways weaknesses);
    fields!(cib_lint::fencing::FencingReport: cluster pacemaker enabled nodes idle split);
    members!(cib_lint::fencing::FencingReport: gaps new tally);
    fields!(cib_lint::fencing::Half: nodes quorum may_fence can_fence delay);
    fields!(cib_lint::fencing::IdleDevice: name agent targets);
    variants!(cib_lint::fencing::Kind: Member, Remote, Guest, Leftover);
    variants!(cib_lint::fencing::Outcome: FirstWins, SecondWins, Either, ByPriority, ByQuorum, OnlyFirst, OnlySecond, Nobody,
        Undecided);
    fields!(cib_lint::fencing::Split: halves tie outcome);
    fields!(cib_lint::fencing::Tally: nodes fenced not_fenced undecided);
    variants!(cib_lint::fencing::Tie: Both, TieBreaker, QuorumDevice, Neither);
    fields!(cib_lint::fencing::Way: level works devices);
    fields!(cib_lint::fencing::Weakness: kind text endpoint);
    fields!(cib_lint::input::Inputs: sources notes, ..);
    variants!(cib_lint::installed::NoMetadata: Name, Refused, TimedOut, NoText(_), Foreign(_); _);
    variants!(cib_lint::live::LiveError: NotRun(_), TimedOut, Refused(_); _);
    fields!(cib_lint::needs::Need: resource kind value text provider promoted place order);
    members!(cib_lint::needs::Need: is_met);
    fields!(cib_lint::needs::NeedsReport: needs);
    members!(cib_lint::needs::NeedsReport: gaps new);
    variants!(cib_lint::needs::Order: Ensured, BeforePromotion, Reversed, NotInMigration, Missing);
    variants!(cib_lint::needs::Place: Ensured, AnyRole, Missing);
    fields!(cib_lint::program::Answer: status stdout stderr);
    fields!(cib_lint::render::Look: color width);
    variants!(cib_lint::write::WriteError: Io(_), Irregular, Changed, Mounted);
}

#[rustfmt::skip]
fn generic_functions() {
    let _ = cib_lint::cli::run(any::<std::env::ArgsOs>());
    let _ = cib_lint::program::run(any(), any::<Vec<&str>>(), any());
    let _ = cib_lint::program::run_as_daemon(any(), any::<Vec<&str>>(), any(), any());
}

//! Runs a call of pcs. The pcs reader applies most commands, once their [`preconditions`] hold.

mod preconditions;

use super::Run;
use crate::facts::command_forms::ToolReleases;
use crate::readers::calls::pcs_arguments::Arguments;
use crate::readers::calls::{Effect, Program};
use crate::readers::document::Invocation;
use crate::readers::draft::values::is_listed;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::{agents_of_type, apply_to, check_arguments, parse_move};
use crate::readers::store::refusal::{
    self, Outcome, USE_A_COPY, acts_on_cluster, missing, refuse, unsupported,
};
use crate::readers::store::{Store, tree};
use crate::text::{Span, quote_value};

const OLD_MOVE: &str = "with `--master`, `-f` or a lifetime, `pcs resource move` is played as in pcs 0.10, which keeps the constraint";
const NEW_MOVE: &str = "`pcs resource move` is played as in pcs 0.11 and later, which remove the constraint afterwards. \
    Older releases keep it: name yours with `--platform`";
const SAFE: &str = "with `--safe`, pcs refuses to disable a resource if that affects another one; the actions show what would happen";

pub(super) fn run(invocation: &Invocation, run: &mut Run<'_>) -> Outcome {
    let call = Arguments::new(invocation.arguments());
    let span = match refusal::command_span(&call.words) {
        span if span.is_none() => invocation.name_span(),
        span => span,
    };
    let all = call.words.clone();
    let words: Vec<_> = all.iter().map(SpannedText::text).collect();
    let is_query = Program::Pcs.effect(invocation.arguments()) == Effect::Reads;
    let is_saving = matches!(words[..], ["cluster", "cib", ..]);
    if let Some(file) = call.value("-f") {
        run.copy = Some(file.clone());
    } else if run.copy.is_some() && invocation.rewritten_tool.is_none() && (is_saving || !is_query)
    {
        // Only some commands of pcs pass their environment on to Pacemaker's tools.
        let problem = "pcs may ignore `CIB_file` and `CIB_shadow`, and use the cluster";
        return refuse(span, problem, "use `pcs -f FILE`");
    }
    match words[..] {
        ["cluster", "cib", ..] if !call.has("-f") => {
            let file = all.get(2).filter(|it| !it.text().contains('='));
            return file
                .or(invocation.output.as_ref())
                .map_or(Ok(()), |it| run.save(it));
        }
        ["cluster", "cib-push", _, ref options @ ..] => {
            let scope = options.iter().find_map(|it| it.strip_prefix("scope="));
            let is_known = |it: &&str| it.starts_with("scope=") || it.starts_with("diff-against=");
            if call.has("-f") || !options.iter().all(is_known) {
                return unsupported(span);
            }
            return run.push(&all[2], scope, span);
        }
        _ if call.has("--help") || call.has("--simulate") => return Ok(()),
        ["resource" | "stonith", "cleanup" | "refresh", ..]
        | ["resource" | "stonith", "failcount", "reset", ..]
        | ["resource", "restart", ..]
        | ["stonith", "fence" | "confirm", ..]
        | ["cluster", "start" | "stop", ..]
            if !call.has("-f") =>
        {
            check_options(&call, &words, span)?;
            return operate(&call, &words, run);
        }
        ["resource" | "stonith", "failcount", "reset", ..]
        | [
            "resource",
            "restart" | "debug-start" | "debug-stop" | "debug-promote" | "debug-demote",
            ..,
        ]
        | ["stonith", "fence" | "confirm", ..]
        | ["cluster", "start" | "stop" | "kill" | "destroy", ..] => return acts_on_cluster(span),
        ["cluster", "node", "add" | "clear" | "delete" | "remove", ..] => {
            return refusal::changes_nodes(span);
        }
        // Authentication does not change the cluster.
        ["host", "auth", ..] => return Ok(()),
        _ if is_query => return Ok(()),
        ["cluster", "enable" | "disable" | "sync", ..] | ["stonith", "history", ..] => {
            run.program = format!("pcs {} {}", words[0], words[1]);
            run.skip(span);
            return Ok(());
        }
        _ => {}
    }
    if invocation
        .arguments()
        .first()
        .is_some_and(|it| it.text().starts_with('$'))
    {
        return refuse(
            invocation.name_span(),
            "it contains a variable",
            "write the options themselves",
        );
    }
    change(call, &words, span, run)
}

/// Runs a command that changes the configuration.
fn change(mut call: Arguments, words: &[&str], span: Span, run: &mut Run<'_>) -> Outcome {
    let all = call.words.clone();
    run.record_change(span)?;
    let mut checked = all.clone();
    checked.extend(
        ["--group", "--before", "--after"]
            .iter()
            .filter_map(|it| call.value(it))
            .cloned(),
    );
    check_arguments(&call)?;
    check_options(&call, words, span)?;
    match *words {
        [
            "resource",
            verb @ ("move" | "move-with-constraint" | "ban"),
            ..,
        ] => {
            let command = parse_move(&call).map_or_else(|| unsupported(span), Ok)?;
            let known = run
                .environment
                .tools
                .and_then(ToolReleases::keeps_move_constraint);
            let is_old =
                known.unwrap_or(command.has_lifetime || call.has("--master") || call.has("-f"));
            if verb == "move" && known.is_none() {
                run.assumptions
                    .push(if is_old { OLD_MOVE } else { NEW_MOVE });
            }
            return if verb == "move" && !is_old {
                run.move_temporarily(&all, &command)
            } else {
                run.move_resource(&all, &command)
            };
        }
        ["resource" | "stonith", "delete" | "remove", ..] if !call.has("--force") => {
            run.stop_first(&all, &all[2..])?;
        }
        ["resource", "create", _, _, ..] => {
            run.check_certain(&checked)?;
            call.words[3] = full_agent_name(&all[3])?;
        }
        ["node" | "cluster", _] if !call.has("--all") => call.words.extend(run.host.clone()),
        _ => run.assumptions.extend(call.has("--safe").then_some(SAFE)),
    }
    let is_plan = run.environment.is_plan;
    run.change(&checked, |store| {
        let old = (!is_plan).then(|| store.clone());
        edit(store, &call, words, span)?;
        let must_change = preconditions::must_change(words);
        // A plan compares its result with the goal instead.
        old.map_or(Ok(()), |old| {
            check_result(must_change.then_some(old), store, span)
        })
    })
}

/// Runs a command that needs the running cluster, and leaves its configuration as it was.
fn operate(call: &Arguments, words: &[&str], run: &mut Run<'_>) -> Outcome {
    let all = &call.words;
    let span = refusal::command_span(&call.words);
    match *words {
        [_, "restart", _] => {
            run.use_cluster(span)?;
            if (run.locate)(&run.steps, all[2].text()).is_some_and(|places| places.nodes.is_empty())
            {
                return refuse(
                    span,
                    "the resource does not run, so the tool refuses",
                    "start the resource instead",
                );
            }
            run.stop_first(all, &all[2..])
        }
        ["cluster", ..] if call.has("--all") => {
            run.switch_nodes(&all[1..], &[SpannedText::replaced("--all", span)])
        }
        ["cluster", ..] => run.switch_nodes(&all[1..], &all[2..]),
        [_, "fence" | "confirm", ..] => run.fence(&all[1..]),
        [_, "failcount", _] | [_, "failcount", _, _] | [_, "failcount", _, _, _] => {
            run.clean_up(&all[1..], [all.get(3), all.get(4)])
        }
        [_, "cleanup" | "refresh", ref rest @ ..] => {
            let resource = all.get(2).filter(|it| !it.text().contains('='));
            let node = all.last().and_then(|it| it.split_once('='));
            let node = node
                .filter(|(name, _)| name.text() == "node")
                .map(|it| it.1);
            if rest.len() != resource.iter().len() + node.iter().len() {
                return unsupported(span);
            }
            run.clean_up(&all[1..], [resource, node.as_ref()])
        }
        _ => unsupported(span),
    }
}

fn check_options(call: &Arguments, words: &[&str], span: Span) -> Outcome {
    const COMMON: &str = "-f -- --force --wait --debug --agent-validation --request-timeout";
    let own = match words {
        ["resource" | "stonith", "create", ..] => {
            "--group --before --after --disabled --no-default-ops --clone --master"
        }
        ["resource", "group", "add", ..] => "--before --after",
        [
            "resource",
            "move" | "move-with-constraint" | "ban" | "clear",
            ..,
        ] => "--master --promoted",
        ["resource", "disable", ..] => "--safe --brief",
        ["stonith", "fence", ..] => "--off",
        ["node" | "cluster", ..] => "--all",
        _ => "",
    };
    match call
        .options()
        .map(SpannedText::text)
        .find(|it| !is_listed(COMMON, it) && !is_listed(own, it))
    {
        Some(option) => refuse(
            span,
            &format!("the option {} is not supported", quote_value(option)),
            USE_A_COPY,
        ),
        None => Ok(()),
    }
}

/// Completes an agent name such as `IPaddr2`, which pcs looks up among the installed agents.
fn full_agent_name(agent: &SpannedText) -> Outcome<SpannedText> {
    if agent.text().contains(':') {
        return Ok(agent.clone());
    }
    match agents_of_type(agent.text())[..] {
        [(provider, kind)] => Ok(SpannedText::replaced(
            format!("ocf:{provider}:{kind}").as_str(),
            agent.span(),
        )),
        _ => refuse(
            agent.span(),
            "the provider of the agent is unknown or ambiguous",
            "write the full name, such as `ocf:heartbeat:IPaddr2`",
        ),
    }
}

/// Applies a command.
fn edit(store: &mut Store, call: &Arguments, words: &[&str], span: Span) -> Outcome {
    if let ["resource" | "stonith", "op", "delete" | "remove", id] = *words {
        let has_operation =
            |it: &&Element| tree::section(it, "operations").any(|it| it.effective_id() == id);
        let owner = store
            .elements("resources")
            .flat_map(tree::walk)
            .find(has_operation);
        let owner = owner.map(|it| it.effective_id().to_owned());
        let owner = owner.and_then(|it| store.resource(&it));
        let operation = owner.and_then(|it| tree::take(it, &|it| it.effective_id() == id));
        return operation.map_or_else(|| missing("operation", &call.words[3]), |_| Ok(()));
    }
    preconditions::check(store, call, words, span)?;
    if !apply_to(store, call)? {
        return unsupported(span);
    }
    Ok(())
}

/// Refuses a result that equals `must_differ_from`, or that has a rule which the reader did not understand.
fn check_result(must_differ_from: Option<Store>, store: &Store, span: Span) -> Outcome {
    let new = store.clone().into_sections();
    if must_differ_from.is_some_and(|old| old.into_sections() == new) {
        return refusal::changes_nothing(span);
    }
    // The reader replaces a rule that it cannot parse with a placeholder.
    let is_placeholder =
        |it: &Element| it.tag() == "rule" && it.span().is_none() && it.default_id.is_some();
    if new.iter().flat_map(tree::walk).any(is_placeholder) {
        return refuse(span, "its rule is invalid or not supported", USE_A_COPY);
    }
    Ok(())
}

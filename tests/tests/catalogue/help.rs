//! The help of a finding and its command agree, in all examples. crm gets its command from the same changes as pcs.

use cib_lint::Linter;
use cib_model::SourceFile;
use cib_model::text::Language;
use cib_rules::ALL;
use cib_tests::cases::{self, unmark};
use cib_tests::lint::ReportOnly as _;

use crate::examples::config;

/// The starts of a help that asks for the name or value that follows.
const REQUESTS: [&str; 8] = [
    "did you mean `",
    "write `",
    "use `",
    "use port `",
    "set `",
    "set the meta-attribute `",
    "add `",
    "rename `",
];

/// Returns what a single command removes, such as `notify` for `pcs resource meta db notify=`, and whether it does more.
fn removals(command: &str) -> (Vec<&str>, bool) {
    let words: Vec<_> = command.split(' ').collect();
    match words[..] {
        ["pcs", "property", "unset", ..] | ["pcs", "constraint", "remove", ..] => {
            (words[3..].to_vec(), false)
        }
        ["crm_attribute", "--name", name, "--delete"] => (vec![name], false),
        _ => {
            let names: Vec<_> = words.iter().filter_map(|it| it.strip_suffix('=')).collect();
            let does_more = names.is_empty() || command.matches('=').count() > names.len();
            (names, does_more)
        }
    }
}

/// Returns how a command differs from the last step of its advice.
fn disagreement(advice: &str, command: &str) -> Option<&'static str> {
    let step = advice.rsplit("; then ").next()?;
    let parts: Vec<_> = command.split(" && ").map(removals).collect();
    let only_removes = parts.iter().all(|(_, does_more)| !does_more);
    if only_removes && !step.contains("remove ") && !step.starts_with("keep only") {
        return Some("the command only removes something");
    }
    let first_name = |start| step.strip_prefix(start)?.split('`').next();
    // A new definition of an operation or constraint removes what it omits.
    let is_operation = command.contains(" op ") && !command.contains(" op defaults ");
    let is_definition = is_operation || command.starts_with("cibadmin --replace");
    if let Some(name) =
        first_name("remove `").filter(|_| is_definition && !step.contains(", or set it to "))
    {
        let is_kept = command.contains(name.trim_end_matches('>'));
        return is_kept.then_some("the definition keeps that name");
    }
    // With several choices, the command may follow any of them.
    if step.contains(" or ") && !only_removes {
        // A step that begins with "give `db`" names a resource, and not a choice.
        let skipped = usize::from(step.starts_with("give `"));
        let choices: Vec<_> = step.split('`').skip(1).step_by(2).skip(skipped).collect();
        let is_followed = choices.is_empty() || choices.iter().any(|it| has(command, it));
        return (!is_followed).then_some("the command follows none of the choices");
    }
    if let Some(name) = first_name("remove `") {
        let is_removed = parts.iter().any(|(names, _)| names.contains(&name));
        return (!is_removed).then_some("the command does not remove that name");
    }
    if let ["replace ", _, " with ", new, ..] | ["rename ", _, " to ", new, ..] =
        step.split('`').collect::<Vec<_>>()[..]
        && !has(command, new)
    {
        return Some("the command lacks the replacement");
    }
    let requested = REQUESTS.into_iter().find_map(first_name)?;
    // "use `node:plug` entries" describes a form.
    let is_form = step.starts_with(&format!("use `{requested}` entries"));
    (!only_removes && !is_form && !has(command, requested))
        .then_some("the command lacks that name or value")
}

/// Returns whether the advice asks to change a setting before its last step, and the command does not.
fn skipped_step(advice: &str, command: &str) -> Option<&'static str> {
    let (earlier, _) = [", and set ", " then "]
        .iter()
        .find_map(|joint| advice.rsplit_once(joint))?;
    let settings = ["set `", "raise `", "add `", "use `"]
        .iter()
        .flat_map(|verb| earlier.split(verb).skip(1));
    let mut names = settings.filter_map(|rest| rest.split(['`', '=']).next());
    names
        .any(|name| !has(command, name))
        .then_some("the command skips an earlier step")
}

/// Returns whether a command has a name, a value or the whole of `name=value`.
fn has(command: &str, requested: &str) -> bool {
    let [command, requested] = [command, requested].map(|it| it.replace(['"', '\''], ""));
    if requested.contains('=') {
        let command = command.replace(" --update ", "=");
        let mut rests = command.split(&requested).skip(1);
        return rests.any(|rest| !rest.starts_with(char::is_alphanumeric));
    }
    command.contains(&requested)
}

#[test]
fn detects_commands_that_contradict_their_help() {
    for (advice, command) in [
        ("did you mean `node1`?", "pcs constraint remove ban"),
        ("remove `is-managed` from `vip`", "pcs resource manage vip"),
        ("remove `method`", "pcs stonith update f method=onoff"),
        (
            "remove `role`",
            "pcs resource update a op start role=Started",
        ),
        ("replace `of` with `off`", "pcs stonith update f action=of"),
        ("rename `ipp` to `host`", "pcs stonith update f ipp= ip=a"),
        ("use `onoff`", "pcs stonith update f method=cycle"),
        ("set `delay=1`", "pcs stonith update f delay=15"),
        ("set `delay=1`", "pcs stonith update f timeout=1"),
        ("set `a=1`, or set `b=2`", "pcs stonith update f a=2"),
        ("write `30`", "pcs stonith update f timeout=20"),
        ("set `notify`, or set `ordered`", "pcs resource meta db x=1"),
    ] {
        assert!(disagreement(advice, command).is_some(), "{advice}");
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn commands_do_what_their_help_advises() {
    let (mut checked, mut wrong) = (0, Vec::new());
    for rule in ALL {
        for example in cases::bad(rule) {
            let mut config = config(&[rule], example);
            config.commands = Some(Language::Pcs);
            let texts = example.texts();
            let sources = texts.map(|(name, text)| SourceFile::new(name, unmark(text).0));
            let report = Linter::new(config).report_only(&sources.collect::<Vec<_>>());
            let helps = report.findings().filter_map(|it| it.help.as_deref());
            for (words, command) in helps.filter_map(|it| it.split_once('\n')) {
                let advice = words.split(" (this ").next().unwrap_or(words);
                let command = command.trim_matches('`');
                let reason =
                    disagreement(advice, command).or_else(|| skipped_step(advice, command));
                wrong.extend(reason.map(|it| format!("{}: {it}: {advice} {command}", rule.id)));
                checked += 1;
            }
        }
    }
    assert!(checked > 200 && wrong.is_empty(), "{checked}: {wrong:#?}");
}

/// A numbered step seems to apply always, so none may depend on a condition in the step before it.
#[test]
#[ignore = "slow: many combinations"]
fn no_list_separates_a_step_from_its_condition() {
    const DEPENDENT: [&str; 3] = ["copy corosync.conf", "restart ", "run `corosync-cfgtool"];
    let has_condition = |step: &str| {
        let parts = step.split(['(', ')']).step_by(2);
        let mut words = parts.flat_map(|part| part.split([' ', ',']));
        words.any(|word| matches!(word, "if" | "unless" | "otherwise"))
    };

    let mut lists = 0;
    for rule in ALL {
        for example in cases::bad(rule) {
            let texts = example.texts();
            let sources: Vec<_> = texts
                .map(|(name, text)| SourceFile::new(name, unmark(text).0))
                .collect();
            let config = config(&[rule], example);
            let mut report = Vec::new();
            cib_lint::render::markdown_review(&Linter::new(config).review(&sources), &mut report)
                .unwrap();

            let report = String::from_utf8(report).unwrap();
            for (_, list) in report
                .lines()
                .filter_map(|line| line.split_once("<ol><li>"))
            {
                lists += 1;
                for [step, next] in Vec::from_iter(list.split("</li><li>")).array_windows() {
                    let is_dependent = DEPENDENT.iter().any(|start| next.starts_with(start));
                    assert!(
                        !(is_dependent && has_condition(step)),
                        "{}: {list}",
                        rule.id
                    );
                }
            }
        }
    }
    assert!(lists > 50, "{lists}");
}

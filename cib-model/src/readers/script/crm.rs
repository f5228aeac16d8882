//! Runs a call of crm, or the lines that crm reads from a here-document or file.

use super::moves::is_promotable;
use super::{Run, cibadmin, files};
use crate::facts::command_forms::ToolReleases;
use crate::readers::crmsh::clone_defaults;
use crate::readers::crmsh::edit::{self, Level};
use crate::readers::document::Invocation;
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell;
use crate::readers::store::nvsets::implied;
use crate::readers::store::refusal::{self, Outcome, acts_on_cluster, refuse, unsupported};

/// Returns the commands of a level that leave the configuration as it is.
fn queries(level: Level) -> &'static str {
    match level {
        Level::Top => "status verify ra history report",
        Level::Configure => {
            "show commit verify save graph ptest simulate get-property get_property validate-all validate_all ra"
        }
        Level::Resource => "status show list locate scores constraints operations",
        Level::Node => "status show list server",
    }
}

/// The state of one crm process.
struct Session {
    level: Level,
    is_forced: bool,
    /// Whether the level `configure` has changes that wait for `commit`.
    has_changes: bool,
}

/// Returns the level at which a file of crm commands starts, or `None` if the file has only definitions, as the output
/// of `crm configure show` does.
pub(super) fn level_of_file(text: &SpannedText) -> Option<Level> {
    const VERBS: &str = "start stop manage unmanage move migrate ban clear param meta restart cleanup refresh standby online maintenance ready attribute";
    let lines = lines(text);
    let lines: Vec<Vec<_>> = lines
        .iter()
        .map(|it| it.text().split_whitespace().take(4).collect())
        .collect();
    let is_top = |words: &Vec<&str>| match words[..] {
        ["configure" | "resource" | "node"] | ["configure", _, _, ..] | ["cib", "new", _] => true,
        ["resource" | "node", verb, _, ..] => is_listed(VERBS, verb),
        _ => false,
    };
    let is_edit = |words: &Vec<&str>| match words[..] {
        ["commit"] | ["delete", _, ..] | ["rename", _, _] | ["modgroup", _, _, _] => true,
        ["set", path, _, ..] => path.contains('.'),
        _ => false,
    };
    if lines.first().is_some_and(is_top) {
        Some(Level::Top)
    } else {
        lines.iter().any(is_edit).then_some(Level::Configure)
    }
}

pub(super) fn run_input(text: &SpannedText, level: Level, run: &mut Run<'_>) {
    Session::new(level).read(text, run);
}

pub(super) fn run(invocation: &Invocation, run: &mut Run<'_>) -> Outcome {
    let mut session = Session::new(Level::Top);
    let mut words = invocation.arguments();
    let mut input = invocation.input.clone();
    while let [option, rest @ ..] = words
        && option.text().starts_with('-')
    {
        words = rest;
        let (name, attached) = option.split_once('=').unzip();
        let value = || match attached.or_else(|| words.split_off_first().cloned()) {
            Some(value) => Ok(value),
            None => unsupported(option.span()),
        };
        match name.as_ref().unwrap_or(option).text() {
            "-F" | "--force" => session.is_forced = true,
            "-w" | "--wait" | "-d" | "--debug" | "-" => {}
            "-D" | "--display" => drop(value()?),
            "-c" | "--cib" => run.copy = shadow_or_live(&value()?),
            "-f" | "--file" => input = text_of(&value()?, input, run)?,
            "-h" | "--help" | "--version" => return Ok(()),
            _ => return unsupported(option.span()),
        }
    }

    if let [level, verb, method, file] = words
        && [level.text(), verb.text(), method.text()] == ["configure", "load", "update"]
        && let Some(text) = text_of(file, input.clone(), run)?
    {
        run.record_change(invocation.name_span())?;
        return lines(&text).iter().try_for_each(|line| load(line, run));
    }
    if words.len() > 1
        || words
            .first()
            .is_some_and(|it| Level::named(it.text()).is_none())
    {
        return session.command(words, run);
    }
    let Some(input) = input else {
        return refuse(
            invocation.name_span(),
            "the input of crm is unknown",
            "pass the commands in a here-document",
        );
    };

    session.command(words, run)?;
    session.read(&input, run);
    Ok(())
}

/// Returns the text of a file, which is the `input` of crm for `-`.
fn text_of(
    file: &SpannedText,
    input: Option<SpannedText>,
    run: &Run<'_>,
) -> Outcome<Option<SpannedText>> {
    match file.text() {
        "-" => Ok(input),
        _ => run.file_text(file).map(Some),
    }
}

fn load(line: &SpannedText, run: &mut Run<'_>) -> Outcome {
    if line.text().trim_start().starts_with("xml <") {
        return cibadmin::define(line, run);
    }
    let words = split(line)?;
    run.change(&words, |store| edit::load(store, &words))
}

/// Splits a line into words. Refuses typographic characters, which crm would not read as they were meant.
fn split(line: &SpannedText) -> Outcome<Vec<SpannedText>> {
    match shell::typography::find(line) {
        Some((span, alteration)) => Err(alteration.error(span)),
        None => shell::words::split(line),
    }
}

fn shadow_or_live(name: &SpannedText) -> Option<SpannedText> {
    (name.text() != "live").then(|| files::shadow(name))
}

/// Returns the commands of crm's input, with continuation lines joined and without comments.
fn lines(text: &SpannedText) -> Vec<SpannedText> {
    let mut lines = Vec::new();
    let mut open = SpannedText::default();
    let mut at = 0;
    for line in text.text().split_inclusive('\n') {
        let start = at;
        let content = line.trim_end();
        at += line.len();
        if content.trim_start().starts_with('#') {
            continue;
        }

        // crm strips the indentation, even if it has no-break spaces.
        let indent = content.len() - content.trim_start().len();
        if indent > 0 {
            let span = text.slice(start..start + indent).span();
            open.push(&SpannedText::replaced(" ", span));
        }
        open.push(&text.slice(start + indent..start + content.trim_end_matches('\\').len()));
        if !content.ends_with('\\') {
            lines.push(std::mem::take(&mut open));
        }
    }

    lines.push(open);
    lines.retain(|it| !it.text().trim().is_empty());
    lines
}

impl Session {
    fn new(level: Level) -> Self {
        Self {
            level,
            is_forced: false,
            has_changes: false,
        }
    }

    fn read(&mut self, text: &SpannedText, run: &mut Run<'_>) {
        let call = std::mem::take(&mut run.command);
        for line in lines(text) {
            if matches!(line.text().trim(), "quit" | "exit" | "bye") {
                break;
            }
            let outcome = split(&line).and_then(|words| {
                run.command.clone_from(&words);
                self.command(&words, run)
            });
            run.report(outcome);
            // At the level `configure`, changes wait for `commit`.
            if self.level != Level::Configure || line.text().trim_start().starts_with("commit") {
                self.has_changes = false;
                run.commit(line.span());
            }
        }
        run.command = call;
    }

    fn command(&mut self, mut words: &[SpannedText], run: &mut Run<'_>) -> Outcome {
        let mut level = self.level;
        if let [first, rest @ ..] = words
            && level == Level::Top
            && let Some(named) = Level::named(first.text())
        {
            (level, words) = (named, rest);
            if rest.is_empty() {
                self.level = named;
            }
        }
        let texts: Vec<_> = words.iter().map(SpannedText::text).collect();
        match (level, &texts[..]) {
            (_, ["up" | "end" | "back" | "cd"] | ["cd", ".."]) => self.level = Level::Top,
            (_, [] | ["help" | "ls", ..])
            | (
                Level::Top,
                [
                    "cluster" | "corosync" | "sbd",
                    "status" | "show" | "wait_for_startup",
                    ..,
                ],
            )
            | (
                Level::Resource | Level::Node,
                [
                    "param" | "meta" | "utilization" | "attribute" | "status-attr",
                    _,
                    "show" | "get",
                    _,
                ],
            )
            | (Level::Resource, ["failcount", _, "show", ..]) => {}
            (_, [verb, ..]) if is_listed(queries(level), verb) => {}
            (Level::Top, ["site", "ticket", "show" | "time", _]) => {}
            (Level::Top | Level::Configure, ["cib", ..]) => return self.use_shadow(words, run),
            (Level::Top, ["cluster", verb @ ("enable" | "disable"), ..]) => {
                let program = std::mem::replace(&mut run.program, format!("crm cluster {verb}"));
                run.skip(refusal::command_span(words));
                run.program = program;
            }
            _ => {
                self.has_changes = self.level == Level::Configure;
                return self.change(level, words, &texts, run);
            }
        }
        Ok(())
    }

    /// Runs `cib new`, `cib commit` and the like. The choice of a shadow CIB lasts only as long as this process.
    fn use_shadow(&self, words: &[SpannedText], run: &mut Run<'_>) -> Outcome {
        let span = refusal::command_span(words);
        let mut words: Vec<_> = words[1..].iter().collect();
        words.retain(|word| !is_listed("force --force withstatus", word.text()));
        let (verb, shadow) = match words[..] {
            [verb] => (verb.text(), None),
            [verb, name] if name.text() != "empty" => (verb.text(), shadow_or_live(name)),
            _ => return unsupported(span),
        };
        match (verb, shadow) {
            ("diff" | "list", _) => {}
            _ if self.has_changes => {
                let problem = "the changes before it are not committed yet";
                return refuse(span, problem, "write `commit` first");
            }
            ("new", Some(shadow)) => {
                run.save(&shadow)?;
                run.copy = Some(shadow);
            }
            ("reset", Some(shadow)) => run.save(&shadow)?,
            ("use", shadow) => run.copy = shadow,
            ("delete", Some(shadow)) => run.delete_shadow(&shadow)?,
            ("commit", shadow) => match shadow.or_else(|| run.copy.clone()) {
                Some(shadow) => run.push(&shadow, None, span)?,
                None => return unsupported(span),
            },
            _ => return unsupported(span),
        }
        Ok(())
    }

    fn change(
        &self,
        level: Level,
        words: &[SpannedText],
        texts: &[&str],
        run: &mut Run<'_>,
    ) -> Outcome {
        let span = refusal::command_span(words);
        run.record_change(span)?;
        match (level, texts) {
            (Level::Resource, ["cleanup" | "refresh" | "reprobe", rest @ ..])
                if rest.len() <= 2 =>
            {
                return run.clean_up(words, [words.get(1), words.get(2)]);
            }
            (Level::Resource, ["failcount", _, "delete", _] | ["failcount", _, "set", _, "0"]) => {
                return run.clean_up(words, [words.get(1), words.get(3)]);
            }
            (Level::Resource, ["failcount", ..]) => return acts_on_cluster(span),
            (Level::Resource, ["move" | "migrate" | "ban", ..]) => {
                return run.move_resource(
                    words,
                    &edit::parse_move(&run.store(), words, self.is_forced)?,
                );
            }
            (Level::Resource, ["restart", _, ..]) => {
                run.use_cluster(span)?;
                for verb in ["stop", "start"] {
                    let words =
                        [&[SpannedText::replaced(verb, words[0].span())], &words[1..]].concat();
                    run.change(&words, |store| {
                        edit::apply(store, level, &words, self.is_forced)
                    })?;
                    run.commit(span);
                }
                return Ok(());
            }
            (Level::Resource, ["promote" | "demote", _]) => return set_role(words, run),
            (Level::Node, ["fence" | "clearstate", ..]) => return run.fence(words),
            (Level::Top, ["cluster", "add" | "join" | "remove", ..])
            | (Level::Node, ["delete", ..]) => return refusal::changes_nodes(span),
            (Level::Node, _) => return change_node(words, run),
            (Level::Top, ["cluster", "start" | "stop" | "restart", ..]) => {
                return run.switch_nodes(&words[1..], &words[2..]);
            }
            (Level::Top, ["site", "ticket", ..]) => return run.set_ticket(&words[2..]),
            (Level::Configure, ["delete" | "rm", rest @ ..])
                if self.is_forced || rest.iter().any(|it| matches!(*it, "-f" | "--force")) =>
            {
                let store = run.store();
                let ids = words[1..].iter().filter(|id| store.find(id).is_ok());
                run.stop_first(words, &ids.cloned().collect::<Vec<_>>())?;
            }
            _ => {}
        }
        let tools = run.environment.tools;
        run.change(words, |store| {
            edit::apply(store, level, words, self.is_forced)?;
            if tools.is_some_and(ToolReleases::completes_clones) {
                clone_defaults::add(store, words);
            }
            Ok(())
        })
    }
}

/// Runs `promote` or `demote`, which set `target-role`.
fn set_role(words: &[SpannedText], run: &mut Run<'_>) -> Outcome {
    let verb = &words[0];
    let id = &words[1];
    if !is_promotable(&run.store(), id)? {
        let problem = "the resource has no promoted role";
        return refuse(id.span(), problem, "name a promotable clone");
    }

    let role = if verb.text() == "promote" {
        "Promoted"
    } else {
        "Unpromoted"
    };
    let [meta, set, name, role] =
        ["meta", "set", "target-role", role].map(|it| SpannedText::replaced(it, verb.span()));
    run.change(words, |store| {
        edit::apply(
            store,
            Level::Resource,
            &[meta, id.clone(), set, name, role],
            false,
        )
    })
}

fn change_node(words: &[SpannedText], run: &mut Run<'_>) -> Outcome {
    let change = edit::parse_node_change(&run.store(), words)?;
    let nodes = run.or_local_node(words, &change.nodes)?;
    let update = |run: &mut Run<'_>, pair| {
        let pairs = [pair];
        run.change(words, |store| {
            nodes
                .iter()
                .try_for_each(|it| store.update_node(it, change.tag, &pairs))
        })
    };
    // These two commands also remove the attribute that has the other lifetime.
    let other =
        matches!(words[0].text(), "standby" | "online").then(|| implied(&words[0], "standby", ""));
    if change.is_transient {
        other.map_or(Ok(()), |pair| update(run, pair))?;
        run.is_changed = false;
        return run.set_transient(words, &nodes, &change.pair);
    }

    update(run, change.pair.clone())?;
    other.inspect(|pair| run.record_attribute(&nodes, pair));
    Ok(())
}

//! Finds the arguments that every release of pcs rejects, whatever the configuration is.
//!
//! Sources: `pcs/cli/common/parse_args.py` and `pcs/cli/resource/parse_args.py` of pcs 0.9 to 0.12.

use super::primitives::KEYWORDS;
use crate::readers::calls::pcs_arguments::{Arguments, split_at_keywords};
use crate::readers::draft::{SpannedText, values};
use crate::readers::pcs::config::operations::ATTRIBUTES;
use crate::readers::store::refusal::Outcome;
use crate::text::{SyntaxError, quote_value, suggest};

/// The options of all releases, except those that only set up a cluster. pcs also accepts abbreviations.
const OPTIONS: &str = "--after --agent-validation --all --async --autocorrect --autodelete --before --brief --clone --config \
    --corosync_conf --debug --defaults --disabled --enable --expired --force --full --future --group --local --master --monitor \
    --name --no-default-ops --no-expire-check --no-stop --no-strict --node --off --output-format --promoted --quiet \
    --request-timeout --safe --simulate --skip-offline --start --strict --wait --yes";

/// Checks a call that changes the configuration. Placeholders can stand for anything.
pub(in crate::readers) fn check_arguments(call: &Arguments) -> Outcome {
    let all = &call.words;
    let words: Vec<_> = all.iter().map(SpannedText::text).collect();
    if words.first() == Some(&"cluster")
        || words
            .iter()
            .copied()
            .chain(call.options().map(SpannedText::text))
            .any(values::is_open)
    {
        return Ok(());
    }

    for option in call
        .options()
        .filter(|option| option.text().starts_with("--"))
    {
        if !OPTIONS
            .split(' ')
            .any(|known| known.starts_with(option.text()))
        {
            let help = suggest(option.text(), OPTIONS.split(' '))
                .map_or("remove it".to_owned(), |known| format!("write `{known}`"));
            return reject(
                option,
                &format!("it has no option {}", quote_value(option.text())),
                &help,
            );
        }
    }

    match words[..] {
        ["resource" | "stonith", "create", _, _, ..] => {
            check_container(call)?;
            check_operations(&all[4..], true)
        }
        ["resource" | "stonith", "update", _, ..] => check_operations(&all[3..], false),
        ["resource" | "stonith", "op", "add", _, _, ..] => check_operation(&all[4..]),
        ["stonith", "level", "add", _, _] => reject(
            &all[4],
            "the level has no device",
            "add the devices after the node",
        ),
        ["resource", "group", "add", _] | ["tag", "create", _] => reject(
            &all[all.len() - 1],
            "it names no member",
            "add the members after the id",
        ),
        ["constraint", "location", "add", _, _, _] => reject(
            &all[5],
            "the score is missing",
            "add the score after the node",
        ),
        _ => Ok(()),
    }
}

fn check_container(call: &Arguments) -> Outcome {
    let option = |names: &[&str]| call.options().find(|option| names.contains(&option.text()));
    let Some(group) = option(&["--group"]) else {
        let has_keyword = call.words.iter().any(|word| word.text() == "group");
        let position = option(&["--before", "--after"]).filter(|_| !has_keyword);
        return position.map_or(Ok(()), |option| {
            reject(
                option,
                "a position needs a group",
                "add `--group` with the id of the group",
            )
        });
    };

    if call.value("--group").is_none() {
        reject(group, "the group has no id", "add the id after `--group`")
    } else if call.has("--before") && call.has("--after") {
        reject(
            group,
            "it has two positions",
            "remove `--before` or `--after`",
        )
    } else if call.words[4..]
        .iter()
        .any(|word| matches!(word.text(), "clone" | "promotable" | "bundle"))
    {
        reject(
            group,
            "a member of a group cannot be cloned or bundled",
            "create the group first, then clone it",
        )
    } else {
        Ok(())
    }
}

fn check_operations(words: &[SpannedText], needs_options: bool) -> Outcome {
    for (keyword, operation) in split_at_keywords(words, &KEYWORDS).1 {
        if keyword.text() != "op" {
            continue;
        }
        check_operation(operation)?;
        for own in operation.chunk_by(|_, next| next.text().contains('=')) {
            if let ([name], true) = (own, needs_options) {
                return reject(
                    name,
                    "an operation needs at least one option",
                    "add an option, such as `timeout=60s`",
                );
            }
        }
    }
    Ok(())
}

fn check_operation(words: &[SpannedText]) -> Outcome {
    for (at, word) in words.iter().enumerate() {
        let Some((name, _)) = word.split_once('=') else {
            continue;
        };
        if at == 0 {
            return reject(
                &name,
                "the operation has no name",
                "add the action before its options, such as `monitor`",
            );
        }
        if !ATTRIBUTES.contains(&name.text())
            && !matches!(name.text(), "id" | "name" | "requires" | "OCF_CHECK_LEVEL")
        {
            let help = suggest(name.text(), ATTRIBUTES.into_iter())
                .map(|known| format!("write `{known}`"));
            let help = help
                .as_deref()
                .unwrap_or("write parameters before `op`, and meta-attributes after `meta`");
            return reject(
                &name,
                &format!("operations have no option {}", quote_value(name.text())),
                help,
            );
        }
    }
    Ok(())
}

fn reject(word: &SpannedText, problem: &str, help: &str) -> Outcome {
    Err(SyntaxError::new(
        word.span(),
        format!("pcs rejects this command: {problem}"),
        help,
    ))
}

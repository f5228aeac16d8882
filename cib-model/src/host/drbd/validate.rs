//! Checks the keywords of `drbd.conf` and their values. DRBD refuses the whole configuration for one mistake.

use std::net::Ipv6Addr;

use super::hosts::invalid_hosts;
use super::{DrbdConf, Statement};
use crate::facts::{self, DrbdKeyword, DrbdType};
use crate::host::Word;
use crate::text::hash::HashSet;
use crate::text::{SyntaxError, prose_list, quote_value, suggest};

impl DrbdConf<'_> {
    /// Returns the mistakes that every release of drbd-utils refuses, and those in the connections.
    pub fn invalid_settings(&self) -> Vec<SyntaxError> {
        let mut errors = Vec::new();
        let mut names = HashSet::default();
        for section in self.sections("common").chain(self.sections("resource")) {
            validate(section, section.needs_version_9().is_some(), &mut errors);
            if let Some(name) = section.values.first().filter(|it| !names.insert(it.text)) {
                errors.push(refused(
                    *name,
                    "is defined twice",
                    "remove or rename one of the resources",
                ));
            }
        }
        errors.extend(self.sections("resource").filter_map(invalid_hosts));
        errors
    }

    /// Returns the options of DRBD 8 in a resource for DRBD 9 that only some releases of drbd-utils accept.
    pub fn release_dependent_settings(&self) -> Vec<SyntaxError> {
        let resources = self
            .sections("resource")
            .filter(|it| it.needs_version_9().is_some());
        let options = resources
            .flat_map(|it| it.sections("disk"))
            .flat_map(Statement::children);
        let found = options.filter_map(|option| {
            let known = find("disk", option.keyword.text).filter(|it| it.drbd8)?;
            let name = known.name;
            let since = known.since.filter(|it| *it != "9.0.0")?;
            let message = format!("`{name}` is in the section `disk`: drbd-utils before {since} refuses this for DRBD 9");
            Some(option.keyword.error(message, move_help(name, true)?))
        });
        found.collect()
    }
}

fn find(section: &str, name: &str) -> Option<&'static DrbdKeyword> {
    // `no-disk-flushes` is the old form of `disk-flushes no`.
    let name = name.strip_prefix("no-").unwrap_or(name);
    facts::drbd_keywords_in(section)
        .iter()
        .find(|it| it.name == name)
}

fn refused(word: Word<'_>, problem: &str, help: impl Into<String>) -> SyntaxError {
    let text = quote_value(word.text);
    word.error(
        format!("{text} {problem}: DRBD refuses the configuration"),
        help,
    )
}

fn validate(section: &Statement<'_>, is_version_9: bool, errors: &mut Vec<SyntaxError>) {
    let kind = match section.keyword.text {
        "common" => "resource",
        "floating" | "stacked-on-top-of" => "on",
        other => other,
    };
    let keywords = facts::drbd_keywords_in(kind);

    let mut seen = HashSet::default();
    // `drbdsetup show` prints keywords that start with `_`.
    let is_checked = |statement: &&Statement<'_>| {
        statement.keyword.text.starts_with(char::is_alphabetic) && !keywords.is_empty()
    };
    for statement in section.children().filter(is_checked) {
        let keyword = statement.keyword;
        let known = find(kind, keyword.text);
        let Some(known) = known.filter(|it| it.since.is_some() || !is_version_9) else {
            let drbd = if known.is_some() { " in DRBD 9" } else { "" };
            let problem = format!(
                "is not allowed in {}{drbd}",
                quote_value(section.keyword.text)
            );
            let similar = || {
                suggest(keyword.text, keywords.iter().map(|it| it.name)).filter(|_| known.is_none())
            };
            let help = move_help(keyword.text, is_version_9)
                .or_else(|| Some(format!("rename it to `{}`", similar()?)));
            errors.push(refused(
                keyword,
                &problem,
                help.unwrap_or_else(|| "remove the statement".to_owned()),
            ));
            continue;
        };

        if known.once && !seen.insert((known.name, statement.body.is_some())) {
            errors.push(refused(
                keyword,
                "is repeated",
                format!("write `{}` only once here", known.name),
            ));
        }
        errors.extend(invalid_value(statement, known));
        validate(statement, is_version_9, errors);
    }
}

/// Returns the advice to move a keyword to a section that has always had it.
fn move_help(name: &str, is_version_9: bool) -> Option<String> {
    let places = facts::drbd_keywords(name)
        .filter(|it| it.section != "syncer" && (it.since.is_some() || !is_version_9));
    // Without a sign of DRBD 9, prefer the section that works for both.
    let place = places.min_by_key(|it| (it.since != Some("9.0.0"), !it.drbd8))?;
    Some(format!("move `{name}` to the section `{}`", place.section))
}

fn invalid_value(statement: &Statement<'_>, known: &DrbdKeyword) -> Option<SyntaxError> {
    let words: Vec<_> = statement
        .values
        .iter()
        .take_while(|it| !matches!(it.text, "via" | "_is_default"))
        .copied()
        .collect();
    let value = *words
        .first()
        .filter(|_| !words.iter().any(|it| it.is_unknown()))?;
    let is_word = known.values.contains(&value.text);
    let number = value
        .text
        .strip_suffix(['k', 'K', 'm', 'M', 'g', 'G', 's'])
        .unwrap_or(value.text);
    let is_number = number.parse::<i128>().is_ok();
    let choices = known
        .values
        .iter()
        .filter(|it| it.len() > 1 || it.starts_with(char::is_uppercase));
    let choices = || choices.map(|it| quote_value(it));
    let expected = match known.kind {
        DrbdType::Address if !is_address(&words) => {
            "an IP address and a port, such as `192.0.2.1:7789`".to_owned()
        }
        DrbdType::Address | DrbdType::Any => return None,
        _ if words.len() > 1 => {
            return Some(refused(
                statement.keyword,
                "has more than one value",
                "add the missing `;`, or quote the value",
            ));
        }
        DrbdType::Flag if !matches!(value.text, "yes" | "no") => "`yes` or `no`".to_owned(),
        DrbdType::Number if !is_number => "a number".to_owned(),
        DrbdType::Word if !is_word => prose_list(choices(), "or"),
        DrbdType::WordOrNumber if !is_word && !is_number => {
            prose_list(choices().chain(["a number".to_owned()]), "or")
        }
        _ => return None,
    };
    let problem = format!("is not a valid value of `{}`", known.name);
    Some(refused(value, &problem, format!("write {expected}")))
}

/// Returns whether the words are `[FAMILY] ADDRESS:PORT`. Spaces are allowed around the colon.
fn is_address(words: &[Word<'_>]) -> bool {
    let text: String = words.iter().map(|it| it.text).collect();
    let (host, port) = text.rsplit_once(':').unwrap_or_default();
    let is_ip = if let Some(host) = host
        .strip_prefix("ipv6[")
        .and_then(|it| it.strip_suffix(']'))
    {
        host.split('%')
            .next()
            .is_some_and(|it| it.parse::<Ipv6Addr>().is_ok())
    } else {
        let family = ["ipv4", "sdp", "ssocks", "sci"]
            .iter()
            .find_map(|it| host.strip_prefix(it));
        family
            .unwrap_or(host)
            .split('.')
            .map(|it| it.parse::<u8>().is_ok())
            .eq([true; 4])
    };
    is_ip && port.parse::<u16>().is_ok_and(|it| it > 0)
}

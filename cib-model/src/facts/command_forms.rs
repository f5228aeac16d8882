//! The releases of pcs and crmsh, and the forms of commands that they reject, from `facts/command_forms.toml`.

use std::ops::Range;
use std::sync::OnceLock;

use regex_lite::Regex;

use super::Platform;
use crate::value::Version;

const FORMS: &[CommandForm] = &include!(concat!(env!("OUT_DIR"), "/command_forms.rs"));

/// Returns the `pattern` and `unless` of the form at this index. Each is compiled on first use.
fn patterns(index: usize) -> &'static [Option<Regex>; 2] {
    static COMPILED: [OnceLock<[Option<Regex>; 2]>; FORMS.len()] = [const { OnceLock::new() }; _];
    let form = &FORMS[index];
    let compile = |pattern: Option<&str>| Regex::new(pattern?).ok();
    COMPILED[index].get_or_init(|| [Some(form.pattern), form.unless].map(compile))
}

/// A form of a command that only some releases accept.
pub(crate) struct CommandForm {
    program: &'static str,
    pub(crate) removed: Option<Version>,
    added: Option<Version>,
    pattern: &'static str,
    /// A command can match only if it contains one of these texts.
    needed_texts: &'static [&'static str],
    unless: Option<&'static str>,
    /// Whether the reported word must name a fence device, or another resource.
    pub(crate) is_device: Option<bool>,
    pub(crate) instead: &'static str,
}

impl CommandForm {
    /// Names the releases that reject the form, such as "pcs 0.12 and later".
    pub(crate) fn rejecting_releases(&self) -> String {
        let name = if self.program == "crm" {
            "crmsh"
        } else {
            "pcs"
        };
        let release = |it: Version| match it.patch {
            0 => format!("{name} {}.{}", it.major, it.minor),
            _ => format!("{name} {it}"),
        };
        let removed = self.removed.map(|it| format!("{} and later", release(it)));
        removed
            .or(self
                .added
                .map(|it| format!("releases before {}", release(it))))
            .unwrap_or_default()
    }
}

/// The oldest and the newest release of pcs and of crmsh that a cluster may have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ToolReleases {
    pcs: [Version; 2],
    crmsh: [Version; 2],
}

impl ToolReleases {
    /// Returns the releases that distributions ship with a release of Pacemaker.
    pub fn new(pacemaker: Version, platform: Option<&Platform>) -> Self {
        let (pcs, crmsh) = match (pacemaker.major, pacemaker.minor) {
            (..2, _) => ([9, 9], [1, 4]),
            (2, 0) => ([10, 10], [4, 4]),
            (2, _) => ([10, 11], [4, 4]),
            _ => ([12, 12], [5, 5]),
        };
        let shipped = platform.and_then(Platform::pcs);
        let [oldest, mut newest] = pcs.map(|minor| shipped.unwrap_or(Version::new(0, minor, 0)));
        // "0.11" stands for any release of that series.
        if newest.patch == 0 {
            newest.patch = u16::MAX;
        }
        let mut crmsh = crmsh.map(|major| Version::new(major, 0, 0));
        if pacemaker
            >= platform
                .and_then(Platform::crmsh_4_5)
                .unwrap_or(Version::new(2, 1, 6))
        {
            crmsh = crmsh.map(|release| release.max(Version::new(4, 5, 0)));
        }
        Self {
            pcs: [oldest, newest],
            crmsh,
        }
    }

    /// Returns the releases from pcs 0.`oldest` to 0.`newest`, with any crmsh.
    pub(crate) fn of_pcs(oldest: u16, newest: u16) -> Self {
        Self {
            pcs: [oldest, newest].map(|minor| Version::new(0, minor, 0)),
            crmsh: [0, u16::MAX].map(|major| Version::new(major, 0, 0)),
        }
    }

    /// Returns whether `pcs resource move` leaves a constraint, or `None` if the possible releases differ.
    pub(crate) fn keeps_move_constraint(self) -> Option<bool> {
        let [oldest, newest] = self.pcs.map(|release| release < Version::new(0, 11, 0));
        (oldest == newest).then_some(oldest)
    }

    /// Returns whether all possible releases of crmsh add `interleave` and `promotable` to a new clone.
    pub(crate) fn completes_clones(self) -> bool {
        self.crmsh[0] >= Version::new(4, 5, 0)
    }

    /// Returns the forms in a command that all possible releases reject, each with the range of the word to report.
    pub(crate) fn rejected_forms(
        self,
        program: &str,
        command: &str,
    ) -> impl Iterator<Item = (&'static CommandForm, Range<usize>)> {
        let [oldest, newest] = if program == "crm" {
            self.crmsh
        } else {
            self.pcs
        };
        FORMS.iter().enumerate().filter_map(move |(index, form)| {
            let is_rejected = form.removed.is_some_and(|it| it <= oldest)
                || form.added.is_some_and(|it| it > newest);
            if form.program != program || !is_rejected {
                return None;
            }
            // The regular expressions would take a third of the time of a script.
            if !form.needed_texts.iter().any(|text| command.contains(text)) {
                return None;
            }

            let [pattern, unless] = patterns(index);
            let groups = pattern.as_ref()?.captures(command)?;
            let word = groups.iter().skip(1).flatten().next()?;
            let is_excepted = unless.as_ref().is_some_and(|it| it.is_match(command));
            (!is_excepted).then(|| (form, word.range()))
        })
    }
}

/// Returns the forms in a command of pcs that the release 0.`minor` rejects.
pub(crate) fn rejected_by_pcs(
    minor: u16,
    command: &str,
) -> impl Iterator<Item = &'static CommandForm> {
    let tools = ToolReleases::of_pcs(minor, minor);
    tools.rejected_forms("pcs", command).map(|(form, _)| form)
}

#[cfg(test)]
mod tests {
    use super::{FORMS, patterns};

    #[test]
    fn patterns_compile_and_have_a_group() {
        for (index, form) in FORMS.iter().enumerate() {
            let [pattern, unless] = patterns(index);
            assert!(
                pattern.as_ref().is_some_and(|it| it.captures_len() > 1),
                "{}",
                form.pattern
            );
            assert_eq!(unless.is_some(), form.unless.is_some());
        }
    }

    #[test]
    fn needed_texts_are_the_literal_group() {
        let needed = |start: &str| {
            let form = FORMS.iter().find(|form| form.pattern.starts_with(start));
            form.unwrap().needed_texts
        };
        assert_eq!(needed("^stonith sbd "), ["--watchdog", "--device"]);
        assert_eq!(needed("^(?:resource|stonith) (show)"), ["show"]);
        // Any word, a nested group, and a pattern that ignores case.
        for start in ["^resource clone ", "^(cluster (?:un)", "(?i)"] {
            assert_eq!(needed(start), [""]);
        }
    }
}

//! Parses systemd units and drop-ins. Sources: systemd.syntax(7), systemd.unit(5) and systemd.time(7).

use super::word::{self, Assignment, Word};
use crate::text::{SourceFile, Span};
use crate::value::Duration;

const TYPES: [&str; 6] = ["service", "target", "mount", "socket", "timer", "path"];
const SECTIONS: [&str; 7] = [
    "[Unit]",
    "[Service]",
    "[Install]",
    "[Mount]",
    "[Socket]",
    "[Timer]",
    "[Manager]",
];
/// The services whose name is enough to recognize a renamed copy of their drop-in.
const CLUSTER_SERVICES: [&str; 3] = ["sbd", "pacemaker", "corosync"];

/// A unit file or a drop-in.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct UnitFile<'c> {
    /// The path of the file. In the output of `systemctl cat`, it comes from the comment above the file.
    pub path: &'c str,
    /// The span of the first line.
    pub start: Span,
    /// The settings in source order.
    pub settings: Vec<UnitSetting<'c>>,
}

/// A setting of a unit.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct UnitSetting<'c> {
    /// The section, such as `[Service]`. Empty before the first one.
    pub section: &'c str,
    /// The key.
    pub key: Word<'c>,
    /// The value, with the lines on which it continues.
    pub value: Word<'c>,
}

/// A timeout of systemd.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum UnitTimeout {
    /// systemd gives up after this time.
    After(Duration),
    /// `infinity` or `0`: systemd waits without limit.
    Never,
}

impl<'c> UnitFile<'c> {
    /// Parses a file, or the several files that `systemctl cat` prints. Like systemd, it skips invalid lines.
    pub fn parse_all(source: &'c SourceFile) -> Vec<Self> {
        let new = |path| Self {
            path,
            start: Span::NONE,
            settings: Vec::new(),
        };

        let mut files = Vec::new();
        let mut file = new(source.name());
        let mut section = "";
        for line in word::lines(source) {
            if let Some(path) = path_in_comment(line.text) {
                files.push(std::mem::replace(&mut file, new(path)));
                section = "";
            }
            if line.text.starts_with(['#', ';']) || word::command(line.text).is_some() {
                continue;
            }

            if file.start.is_none() {
                file.start = line.span;
            }
            if line.text.starts_with('[') {
                section = line.text;
            } else if let Some(Assignment { key, value }) = Assignment::parse(line) {
                file.settings.push(UnitSetting {
                    section,
                    key,
                    value,
                });
            }
        }

        files.retain(|it| !it.start.is_none());
        if file.start.is_none() {
            file.start = Span::new(0, 0);
        }
        files.push(file);
        files
    }

    /// Returns the file name of a drop-in, by which systemd orders it. Returns `None` for the unit file itself.
    pub fn drop_in(&self) -> Option<&'c str> {
        let name = self.path.rsplit(['/', '\\', '!']).next()?;
        (!has_type(name)).then_some(name)
    }

    /// Returns the name of the unit, or `None` if the path does not tell.
    ///
    /// A drop-in outside of its folder must have the unit in its name: `sbd-service.conf`, or `pacemaker-override.conf`.
    pub fn unit(&self) -> Option<String> {
        let mut steps = self.path.rsplit(['/', '\\', '!']);
        let name = steps.next()?;
        let folder = steps.next().and_then(|it| it.strip_suffix(".d"));
        if let Some(unit) = folder
            .filter(|it| has_type(it))
            .or(Some(name).filter(|it| has_type(it)))
        {
            return Some(unit.to_owned());
        }

        // As packaged, the file has no settings.
        let is_manager = name == "system.conf" || folder == Some("system.conf");
        if is_manager || self.settings.iter().any(|it| it.section == "[Manager]") {
            return Some("system.conf".to_owned());
        }

        let typed = name.match_indices(['.', '-', '_']).find_map(|(at, _)| {
            let kind = name[at + 1..].split(['.', '-', '_']).next()?;
            TYPES
                .contains(&kind)
                .then(|| format!("{}.{kind}", &name[..at]))
        });
        let known = name
            .split(['.', '-', '_'])
            .find(|it| CLUSTER_SERVICES.contains(it));
        let prefix = || {
            ["-override.", "-dropin.", "-drop-in."]
                .iter()
                .find_map(|it| Some(name.split_once(it)?.0))
        };
        // The name of a node can come first: `node1-sbd-service.conf`.
        let known = known
            .map(unit_name)
            .filter(|known| typed.as_ref().is_none_or(|it| it.ends_with(known)));
        known.or(typed).or_else(|| prefix().map(unit_name))
    }
}

impl UnitSetting<'_> {
    /// Reads the value as a timeout, such as `90` or `1min 30s`. Returns `None` if systemd ignores it.
    pub fn timeout(&self) -> Option<UnitTimeout> {
        let mut rest = Some(self.value.text).filter(|it| !it.is_empty())?;
        if rest == "infinity" {
            return Some(UnitTimeout::Never);
        }

        let mut total = std::time::Duration::ZERO;
        while !rest.is_empty() {
            let after = rest.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
            let number: f64 = rest[..rest.len() - after.len()].parse().ok()?;
            let unit = after.trim_start();
            rest = unit.trim_start_matches(char::is_alphabetic);
            let seconds = match &unit[..unit.len() - rest.len()] {
                "us" | "usec" => 1e-6,
                "ms" | "msec" => 1e-3,
                "" | "s" | "sec" | "second" | "seconds" => 1.0,
                "m" | "min" | "minute" | "minutes" => 60.0,
                "h" | "hr" | "hour" | "hours" => 3600.0,
                "d" | "day" | "days" => 86_400.0,
                "w" | "week" | "weeks" => 604_800.0,
                _ => return None,
            };
            total = total
                .checked_add(std::time::Duration::try_from_secs_f64(number * seconds).ok()?)?;
            rest = rest.trim_start();
        }

        Some(match u64::try_from(total.as_millis()).ok()? {
            0 => UnitTimeout::Never,
            milliseconds => UnitTimeout::After(Duration::from_milliseconds(milliseconds)),
        })
    }
}

/// Completes the name of a unit as systemd does: `httpd` is `httpd.service`.
pub(crate) fn unit_name(name: &str) -> String {
    if has_type(name) {
        name.to_owned()
    } else {
        format!("{name}.service")
    }
}

/// Returns the template of an instance: `getty@.service` for `getty@tty1.service`.
pub(crate) fn template_of(name: &str) -> Option<String> {
    let (prefix, rest) = name.split_once('@')?;
    let (instance, kind) = rest.rsplit_once('.')?;
    (!instance.is_empty()).then(|| format!("{prefix}@.{kind}"))
}

pub(super) fn has_type(name: &str) -> bool {
    name.rsplit_once('.')
        .is_some_and(|(_, kind)| TYPES.contains(&kind))
}

/// Returns whether a path is that of a unit file or of a drop-in in its folder.
pub(super) fn is_named_like_unit(path: &str) -> bool {
    let folder = path.rsplit('/').nth(1).and_then(|it| it.strip_suffix(".d"));
    has_type(path) || folder.is_some_and(has_type)
}

/// Returns the path in a line such as `# /etc/systemd/system/sbd.service.d/delay.conf`, or in a `cat` command.
fn path_in_comment(line: &str) -> Option<&str> {
    let path = word::command(line)?.trim_start_matches("cat ");
    (path.starts_with('/') && !path.contains(' ') && is_named_like_unit(path)).then_some(path)
}

/// Returns whether a file with this first line is a unit. A drop-in that lacks its section heading is known by its path.
pub(super) fn recognises(source: &SourceFile, first: Word<'_>) -> bool {
    let name = source.name();
    let is_named = || is_named_like_unit(name) || name.ends_with("service.conf");
    SECTIONS.contains(&first.text) || (Assignment::parse(first).is_some() && is_named())
}

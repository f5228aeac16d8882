//! Parses `/etc/sysconfig/sbd` as systemd and sbd do.
//!
//! Sources: sbd(8), `main` in sbd's `src/sbd-inquisitor.c`, and `EnvironmentFile` in systemd.exec(5).

use super::word::{self, Assignment, Word};
use crate::text::{SourceFile, Span, SyntaxError, quote_value, suggest};
use crate::value::{Boolean, Duration, Scalar as _, Timeout};

/// The variables that sbd reads.
const VARIABLES: [&str; 12] = [
    "SBD_DELAY_START",
    "SBD_DEVICE",
    "SBD_MOVE_TO_ROOT_CGROUP",
    "SBD_OPTS",
    "SBD_PACEMAKER",
    "SBD_PIDFILE",
    "SBD_STARTMODE",
    "SBD_SYNC_RESOURCE_STARTUP",
    "SBD_TIMEOUT_ACTION",
    "SBD_WATCHDOG",
    "SBD_WATCHDOG_DEV",
    "SBD_WATCHDOG_TIMEOUT",
];
/// The command-line options that take a value.
const OPTIONS_WITH_VALUE: &str = "Cwdnp12345tIFSsr";
/// The command-line options whose value is a number.
const NUMERIC_OPTIONS: &str = "C12345tIFSs";
const OPTIONS_WITHOUT_VALUE: &str = "czDPRTWZv";
const MAX_DEVICES: usize = 3;
/// The watchdog timeout on all architectures but s390.
const DEFAULT_WATCHDOG_TIMEOUT: Duration = Duration::from_seconds(5);

/// The settings of the SBD daemon on one node.
#[derive(Debug)]
pub struct SbdConfig<'c> {
    /// The span for findings about a missing setting: the first key.
    pub start: Span,
    settings: Vec<Assignment<'c>>,
    /// The options in `SBD_OPTS`, each with its value or, if it takes none, with the word that contains it.
    options: Vec<(char, Word<'c>)>,
    /// The lines that systemd reads differently than a shell.
    misread: Vec<SyntaxError>,
    /// The assignments after `export`, which have no effect.
    exported: Vec<Assignment<'c>>,
}

/// The time that sbd waits at boot before the cluster starts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum StartDelay {
    /// `msgwait` of the first disk, or without a disk twice the watchdog timeout.
    Automatic,
    /// A fixed time, which is zero if the delay is off.
    Fixed(Duration),
}

/// Returns the variables that systemd reads from a file in the format of SBD's, such as `/etc/sysconfig/pacemaker`.
pub fn environment_file(source: &SourceFile) -> Vec<(String, String)> {
    let settings = SbdConfig::parse(source).settings.into_iter();
    settings
        .map(|Assignment { key, value }| (key.text.to_owned(), value.text.to_owned()))
        .collect()
}

impl<'c> SbdConfig<'c> {
    /// Parses the file. Lines that are not assignments are skipped, as systemd does.
    pub fn parse(source: &'c SourceFile) -> Self {
        let mut settings = Vec::new();
        let mut misread = Vec::new();
        let mut exported = Vec::new();
        for line in word::content_lines(source) {
            if line.text.starts_with("export SBD_") {
                exported.extend(Assignment::parse(line.part(&line.text["export ".len()..])));
                misread.push(line.error(
                    "systemd ignores a line with `export`: sbd uses the default",
                    "remove `export`",
                ));
            }
            let Some(Assignment { key, mut value }) = Assignment::parse(line) else {
                continue;
            };

            if let Some((before, _)) = value
                .text
                .split_once(" #")
                .or_else(|| value.text.split_once("\t#"))
                && key.text.starts_with("SBD_")
            {
                let message = format!(
                    "systemd passes the comment to sbd as part of the value of {}",
                    quote_value(key.text)
                );
                misread.push(value.error(message, "move the comment to its own line"));
                value = value.part(before.trim_end());
            }
            settings.push(Assignment {
                key,
                value: value.unquoted(),
            });
        }

        let start = settings.first().map_or(Span::new(0, 0), |it| it.key.span);
        let mut config = Self {
            start,
            settings,
            options: Vec::new(),
            misread,
            exported,
        };
        config.options = config.value("SBD_OPTS").map_or_default(parse_options);
        config
    }

    /// Returns the effective value of a variable, or `None` if it is unset or empty.
    pub fn value(&self, key: &str) -> Option<Word<'c>> {
        let setting = self.settings.iter().rfind(|it| it.key.text == key)?;
        Some(setting.value).filter(|it| !it.text.is_empty())
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &'c str> {
        self.settings.iter().map(|setting| setting.key.text)
    }

    fn options(&self, letter: char) -> impl DoubleEndedIterator<Item = Word<'c>> {
        self.options
            .iter()
            .filter(move |it| it.0 == letter)
            .map(|it| it.1)
    }

    /// Returns the disks. Without any, SBD uses only the watchdog.
    pub fn devices(&self) -> Vec<Word<'c>> {
        let devices: Vec<_> = self.options('d').collect();
        match self.value("SBD_DEVICE") {
            Some(list) if devices.is_empty() => list.split(|c| c == ';').collect(),
            _ => devices,
        }
    }

    /// Returns whether sbd has no disk, and feeds the watchdog only while the node has quorum.
    pub(crate) fn depends_on_quorum(&self) -> bool {
        self.devices().is_empty() && self.pacemaker_off().is_none()
    }

    /// Returns the watchdog timeout that applies without a disk, and its setting. `None` if the value is invalid.
    pub fn watchdog_timeout(&self) -> Option<(Duration, Option<Word<'c>>)> {
        match self
            .options('1')
            .next_back()
            .or_else(|| self.value("SBD_WATCHDOG_TIMEOUT"))
        {
            Some(value) => Some((Timeout::read(value.text).ok()?, Some(value))),
            None => Some((DEFAULT_WATCHDOG_TIMEOUT, None)),
        }
    }

    /// Returns `SBD_WATCHDOG_TIMEOUT` as Pacemaker reads it: regardless of `SBD_OPTS` and the disks, and without a default.
    pub(crate) fn timeout_variable(&self) -> Option<(Duration, Span)> {
        let value = self.value("SBD_WATCHDOG_TIMEOUT")?;
        let timeout = Timeout::read(value.text).ok()?;
        (timeout > Duration::ZERO).then_some((timeout, value.span))
    }

    /// Returns whether Pacemaker is certain to find no valid `SBD_WATCHDOG_TIMEOUT`.
    pub(crate) fn lacks_timeout_variable(&self) -> bool {
        let value = self.value("SBD_WATCHDOG_TIMEOUT");
        self.timeout_variable().is_none() && !value.is_some_and(Word::is_unknown)
    }

    /// Returns the watchdog timeout during a crash dump, if `-C` sets one.
    pub(crate) fn crashdump_timeout(&self) -> Option<(Duration, Span)> {
        let value = self.options('C').next_back()?;
        let seconds = value.text.parse().ok().filter(|it| *it > 0)?;
        Some((Duration::from_seconds(seconds), value.span))
    }

    /// Returns the start delay, or `None` if its value is invalid.
    pub fn start_delay(&self) -> Option<StartDelay> {
        let text = self.value("SBD_DELAY_START").map_or("no", |it| it.text);
        match Boolean::read(text) {
            Ok(true) => Some(StartDelay::Automatic),
            Ok(false) => Some(StartDelay::Fixed(Duration::ZERO)),
            Err(_) => Timeout::read(text).ok().map(StartDelay::Fixed),
        }
    }

    /// Returns the value that turns off the watchdog.
    pub fn watchdog_off(&self) -> Option<Word<'c>> {
        let device = self
            .options('w')
            .next_back()
            .or_else(|| self.value("SBD_WATCHDOG_DEV"));
        device
            .filter(|it| it.text == "/dev/null")
            .or_else(|| self.switched_off('W', "SBD_WATCHDOG"))
    }

    /// Returns the value that stops sbd from watching Pacemaker and quorum.
    pub fn pacemaker_off(&self) -> Option<Word<'c>> {
        self.switched_off('P', "SBD_PACEMAKER")
    }

    /// Returns the second `-c`, which stops sbd from watching corosync.
    pub fn corosync_off(&self) -> Option<Word<'c>> {
        let count = self.options('c').count();
        self.options('c')
            .next_back()
            .filter(|_| count.is_multiple_of(2))
    }

    /// Returns the option `-Z`, with which sbd does not reset the node in the usual way.
    pub fn debug_mode(&self) -> Option<Word<'c>> {
        self.options('Z').next()
    }

    /// Returns the value that keeps sbd from starting after the node was fenced.
    pub fn clean_start(&self) -> Option<Word<'c>> {
        match self.options('S').next_back() {
            Some(mode) => Some(mode).filter(|it| it.text == "1"),
            None => self.value("SBD_STARTMODE").filter(|it| it.text == "clean"),
        }
    }

    /// An option overrides its variable. Given twice, it turns the feature off.
    fn switched_off(&self, letter: char, key: &str) -> Option<Word<'c>> {
        match self.options(letter).count() {
            0 => self
                .value(key)
                .filter(|it| Boolean::read(it.text) != Ok(true) && !it.is_unknown()),
            count => self
                .options(letter)
                .next_back()
                .filter(|_| count.is_multiple_of(2)),
        }
    }

    /// Returns the settings that sbd ignores, misreads or refuses.
    pub fn invalid_settings(&self) -> Vec<SyntaxError> {
        let unknown = self
            .settings
            .iter()
            .filter_map(|it| unknown_variable(self, it.key));
        let values = VARIABLES
            .iter()
            .filter_map(|key| invalid_value(key, self.value(key)?));
        let sync = self
            .value("SBD_SYNC_RESOURCE_STARTUP")
            .filter(|it| Boolean::read(it.text) == Ok(true));
        let sync = sync.and(self.pacemaker_off()).map(|off| {
            off.error(
                "`SBD_SYNC_RESOURCE_STARTUP` needs the Pacemaker integration, which is off: the cluster does not start",
                "set `SBD_PACEMAKER=yes`",
            )
        });
        let misread = self.misread.iter().cloned();
        misread
            .chain(unknown)
            .chain(values)
            .chain(
                self.options
                    .iter()
                    .filter_map(|it| invalid_option(it.0, it.1)),
            )
            .chain(sync)
            .chain(self.invalid_device())
            .collect()
    }

    fn invalid_device(&self) -> Option<SyntaxError> {
        let devices = self.devices();
        if devices.iter().any(|it| it.is_unknown()) {
            return None;
        }

        devices.iter().enumerate().find_map(|(at, device)| {
            let (problem, help) = if [",/", " /", ":/"].iter().any(|it| device.text.contains(it)) {
                (
                    "sbd reads this list as the name of one disk",
                    "separate the disks with `;`",
                )
            } else if !device.text.starts_with('/') {
                (
                    "the SBD disk is not an absolute path",
                    "name the disk by its path in `/dev/disk/by-id`",
                )
            } else if devices[..at].iter().any(|it| it.text == device.text) {
                ("the SBD disk is listed twice", "list each disk once")
            } else if at == MAX_DEVICES {
                (
                    "sbd does not start with more than three disks",
                    "list at most three disks",
                )
            } else {
                return None;
            };
            Some(device.error(format!("{problem}: {}", quote_value(device.text)), help))
        })
    }
}

/// Splits a command line as `getopt` does: `-WP -d /dev/sdb -1 10`.
fn parse_options(line: Word<'_>) -> Vec<(char, Word<'_>)> {
    let mut options = Vec::new();
    let mut words = line.split(char::is_whitespace);
    while let Some(word) = words.next() {
        let letters = word.text.strip_prefix('-').unwrap_or_default();
        for (at, letter) in letters.char_indices() {
            if OPTIONS_WITH_VALUE.contains(letter) {
                let attached = Some(word.part(&letters[at + 1..])).filter(|it| !it.text.is_empty());
                options.extend(
                    attached
                        .or_else(|| words.next())
                        .map(|value| (letter, value)),
                );
                break;
            }
            options.push((letter, word));
        }
    }
    options
}

fn invalid_option(letter: char, word: Word<'_>) -> Option<SyntaxError> {
    let (problem, help) = if letter == 'r' {
        return invalid_value("-r", word);
    } else if NUMERIC_OPTIONS.contains(letter) && word.text.parse::<u32>().is_err() {
        (
            "needs a whole number: sbd 1.5.1 and later do not start",
            "write a number without a unit",
        )
    } else if !OPTIONS_WITH_VALUE.contains(letter) && !OPTIONS_WITHOUT_VALUE.contains(letter) {
        (
            "is unknown: sbd does not start",
            "remove the option from `SBD_OPTS`",
        )
    } else {
        return None;
    };
    let option = quote_value(&format!("-{letter}"));
    (!word.is_unknown()).then(|| word.error(format!("the option {option} {problem}"), help))
}

/// Returns the variable that changes if the mistake at a span is corrected. `None` if sbd has no such variable.
pub fn sbd_variable_at(config: &SbdConfig<'_>, span: Span) -> Option<&'static str> {
    let assignments = config.settings.iter().chain(&config.exported);
    let assignment = assignments
        .filter(|assignment| assignment.value.span.end() >= span.start())
        .min_by_key(|assignment| assignment.key.span.start())?;
    meant_variable(config, assignment.key.text.trim_start_matches("export "))
}

/// Returns the variable with this name, or else a similar one that is not set. Renaming a leftover would override a working value.
fn meant_variable(config: &SbdConfig<'_>, name: &str) -> Option<&'static str> {
    // `suggest` expects candidates in lower case.
    let candidates = VARIABLES.map(str::to_lowercase);
    let meant = suggest(name, candidates.iter().map(String::as_str))?;
    VARIABLES
        .into_iter()
        .find(|known| known.eq_ignore_ascii_case(meant))
        .filter(|known| *known == name || config.value(known).is_none())
}

fn unknown_variable(config: &SbdConfig<'_>, key: Word<'_>) -> Option<SyntaxError> {
    if !key.text.starts_with("SBD_") || VARIABLES.contains(&key.text) {
        return None;
    }
    let help = match meant_variable(config, key.text) {
        Some(known) => format!("rename it to `{known}`"),
        None => "remove the variable".to_owned(),
    };
    Some(key.error(
        format!("sbd ignores the unknown variable {}", quote_value(key.text)),
        help,
    ))
}

fn invalid_value(key: &str, value: Word<'_>) -> Option<SyntaxError> {
    let text = value.text;
    let is_boolean = Boolean::read(text).is_ok();
    let is_time = Timeout::read(text).is_ok();
    let is_action = |it| matches!(it, "flush" | "noflush" | "reboot" | "crashdump" | "off");
    let (effect, expected) = match key {
        "SBD_SYNC_RESOURCE_STARTUP" if !is_boolean => ("sbd reads it as `no`", "`yes` or `no`"),
        "SBD_STARTMODE" if !matches!(text, "always" | "clean") => {
            ("sbd uses `always`", "`always` or `clean`")
        }
        "SBD_DELAY_START" if !is_boolean && !is_time => (
            "sbd starts without delay",
            "`yes`, `no` or a number of seconds",
        ),
        "SBD_WATCHDOG_TIMEOUT" if !is_time || Timeout::read(text) == Ok(Duration::ZERO) => {
            ("sbd has no valid watchdog timeout", "a number of seconds")
        }
        "SBD_TIMEOUT_ACTION" | "-r"
            if text.split(',').count() > 2 || !text.split(',').all(is_action) =>
        {
            (
                "sbd does not start",
                "`flush` or `noflush`, a comma, and `reboot`, `crashdump` or `off`",
            )
        }
        _ => return None,
    };
    let message = format!(
        "{} is not a valid value of `{key}`: {effect}",
        quote_value(text)
    );
    (!value.is_unknown()).then(|| value.error(message, format!("write {expected}")))
}

//! The SBD settings of a specification. With SBD, a guest resets itself on request or when it loses contact with the
//! others.

use cib_model::value::{Duration, Scalar as _};
use serde::Deserialize;
use toml::Spanned;

use super::file::table::{span_from_range, validate_optional_value};
use super::{Monitor, time};
use crate::diagnostic::error::{Error, Problem};

/// The agent that writes fencing messages to shared disks.
pub(crate) const SBD_AGENT: &str = "fence_sbd";
/// The name from which the SBD device's id is derived.
pub(crate) const SBD_NAME: &str = "sbd";

/// Fencing through the SBD daemon that runs in each guest.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Sbd {
    /// Disk-based SBD: a message on shared disks makes the guest reset itself.
    Disks {
        /// The disk paths, which must be the same in every guest.
        devices: Vec<String>,
        /// The time to wait for a message: `msgwait` in `sbd -d DISK dump`.
        message_wait: Option<String>,
        /// The device's monitor operation.
        monitor: Monitor,
    },
    /// Diskless SBD: a node without quorum resets itself, and the others wait for that.
    Watchdog {
        /// The time that the other nodes wait.
        timeout: String,
    },
}

/// The `[sbd]` table of a specification file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(super) struct Table {
    devices: Option<Spanned<Vec<Spanned<String>>>>,
    message_wait: Option<Spanned<String>>,
    watchdog_timeout: Option<Spanned<String>>,
}

/// The allowed numbers of disks. SBD supports at most three (`sbd(8)`); with two, losing one is as bad as losing both.
const DISKS: [usize; 2] = [1, 3];

const WRONG_COUNT: &str = "has the wrong number of disks: SBD can use one or three";

pub(super) fn parse_sbd_table(table: &Spanned<Table>, monitor: &Monitor) -> Result<Sbd, Error> {
    let place = span_from_range(&table.span());
    let wrong = |reason: &'static str| Problem::Sbd(reason).in_spec(Some(place));
    let table = table.get_ref();
    Ok(match (&table.devices, &table.watchdog_timeout) {
        (Some(_), Some(_)) => {
            return Err(wrong(
                "has both `devices` and `watchdog-timeout`: with a disk, a node that is cut off from the others keeps running",
            ));
        }
        (None, None) => return Err(wrong("has neither `devices` nor `watchdog-timeout`")),
        (Some(devices), None) => Sbd::Disks {
            devices: read_disks(devices)?,
            message_wait: validate_optional_value(
                table.message_wait.as_ref(),
                time::check_message_wait,
            )?,
            monitor: monitor.clone(),
        },
        (None, Some(_)) if table.message_wait.is_some() => {
            return Err(wrong(
                "has `message-wait`, but no `devices` for the messages",
            ));
        }
        (None, Some(timeout)) => Sbd::Watchdog {
            timeout: validate_optional_value(Some(timeout), time::check_watchdog_timeout)?
                .unwrap_or_default(),
        },
    })
}

fn read_disks(devices: &Spanned<Vec<Spanned<String>>>) -> Result<Vec<String>, Error> {
    let mut paths: Vec<String> = Vec::new();
    for device in devices.get_ref() {
        let path = validate_optional_value(Some(device), check_disk)?.unwrap_or_default();
        if paths.contains(&path) {
            let problem = Problem::Sbd("lists the same disk twice");
            return Err(problem.in_spec(Some(span_from_range(&device.span()))));
        }
        paths.push(path);
    }
    if !DISKS.contains(&paths.len()) {
        let problem = Problem::Sbd(WRONG_COUNT);
        return Err(problem.in_spec(Some(span_from_range(&devices.span()))));
    }
    Ok(paths)
}

/// Accepts only plain paths in `/dev/`, because the agent splits the list at commas and builds a shell command from it.
fn check_disk(path: &str) -> Result<(), Problem> {
    let plain = |c: char| c.is_ascii_alphanumeric() || "/_.:+-@".contains(c);
    if path.starts_with("/dev/") && path.chars().all(plain) {
        return Ok(());
    }
    Err(Problem::Disk(path.to_owned()))
}

impl Sbd {
    /// Validates and creates disk-based SBD settings that do not come from a specification file.
    pub(crate) fn with_disks(devices: Vec<String>, monitor: Monitor) -> Result<Self, Problem> {
        devices.iter().try_for_each(|path| check_disk(path))?;
        if !DISKS.contains(&devices.len()) {
            return Err(Problem::Sbd(WRONG_COUNT));
        }
        Ok(Self::Disks {
            devices,
            message_wait: None,
            monitor,
        })
    }

    /// Returns how long the fencer must wait for SBD, if known.
    pub(crate) fn wait_time(&self) -> Option<Duration> {
        let text = match self {
            Self::Disks { message_wait, .. } => message_wait.as_deref(),
            Self::Watchdog { timeout } => Some(timeout.as_str()),
        };
        Duration::read(text?).ok()
    }
}

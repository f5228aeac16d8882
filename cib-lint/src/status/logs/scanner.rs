//! Streams logs, and keeps the few lines that could be quoted.

use std::collections::BTreeSet;
use std::io::{self, BufRead as _, BufReader, Read};

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::internal::{StableSort as _, mask_log_message, secret_values};
use foldhash::{HashMap, HashSet};

use super::line::Line;
use super::zones::{MAX_OFFSET, ZONE_STEP, Zones};
use super::{Entry, Logs, Topic};
use crate::report::not_checked::{Cause, NotChecked};
use crate::text::phrases::short_list;

const MAX_ENTRIES: usize = 150_000;
const MAX_LINE_BYTES: u64 = 4096;
const MAX_MESSAGE_CHARS: usize = 240;

/// Collects lines from any number of logs.
#[derive(Default)]
pub(crate) struct LogScanner {
    /// A time near the end of the logs, for lines without a year.
    near: i64,
    /// The start and end of each failed operation, by resource.
    failures: HashMap<String, BTreeSet<(i64, i64)>>,
    /// The resources with an action whose result is in no scheduler input.
    pub(in crate::status) planned: HashSet<String>,
    /// The resource of each systemd unit.
    units: HashMap<String, String>,
    /// The resources whose password the CIB hides, so that it cannot be masked in the output of their agents.
    withheld: HashSet<String>,
    withholds_fence_agents: bool,
    /// The times of the scheduler inputs with each name, such as `pe-warn-3`.
    inputs: HashMap<String, Vec<i64>>,
    pub(in crate::status) secrets: BTreeSet<String>,
    zones: Zones,
    /// Each entry has its local time, and the offset if its line states one.
    entries: Vec<(Entry, Option<i64>)>,
    /// The logs of which no line was understood.
    unknown_logs: Vec<String>,
    notes: Vec<NotChecked>,
}

impl LogScanner {
    pub(in crate::status) fn new(cluster: &Cluster<'_>, near: i64) -> Self {
        let secrets = secret_values(cluster.parsed().source)
            .map(str::to_owned)
            .collect();
        let mut scanner = Self {
            near,
            secrets,
            ..Self::default()
        };

        for primitive in cluster
            .resources()
            .iter()
            .filter_map(|it| cluster.resolved(it))
        {
            if primitive.parameters().iter().any(Setting::is_hidden) {
                scanner.withheld.insert(primitive.id().to_owned());
                scanner.withholds_fence_agents |= primitive.class() == "stonith";
            } else if let ("systemd" | "service", Some(unit)) =
                (primitive.class(), primitive.agent())
            {
                scanner.units.insert(
                    unit.as_str().trim_end_matches(".service").to_owned(),
                    primitive.id().to_owned(),
                );
            }
        }
        scanner
    }

    pub(in crate::status) fn add_failure(&mut self, resource: &str, period: (i64, i64)) {
        if !self.withheld.contains(resource) {
            self.failures
                .entry(resource.to_owned())
                .or_default()
                .insert(period);
        }
    }

    pub(in crate::status) fn add_input(&mut self, path: &str, time: i64) {
        if let Some(name) = input_name(path) {
            self.inputs.entry(name.to_owned()).or_default().push(time);
        }
    }

    pub(crate) fn add_unreadable(&mut self, name: &str, error: &io::Error) {
        self.notes.push(NotChecked::new(
            Cause::Skipped,
            name,
            format!("cannot read all of the log {name}: {error}"),
        ));
    }

    /// Reads a log that is not compressed.
    pub(crate) fn read(&mut self, name: &str, log: &mut dyn Read) -> io::Result<()> {
        let mut log = BufReader::with_capacity(64 << 10, log);
        let mut bytes = Vec::new();
        let mut host = String::new();
        let mut has_text = false;
        let mut is_understood = false;
        while log
            .by_ref()
            .take(MAX_LINE_BYTES)
            .read_until(b'\n', &mut bytes)?
            > 0
        {
            let text =
                str::from_utf8(&bytes).map_or_else(|_| String::from_utf8_lossy(&bytes), Into::into);
            // `journalctl` writes remarks such as `-- No entries --`.
            has_text |= !text.starts_with("-- ") && !text.trim().is_empty();
            if let Some(line) = Line::parse(&text) {
                is_understood = true;
                if !line.host.is_empty() {
                    line.host.clone_into(&mut host);
                }
                self.note_zone(&line, &host);
                self.select(&line, &host);
            }
            if self.entries.len() >= MAX_ENTRIES {
                return Err(io::Error::other(
                    "too many lines could be quoted; name fewer logs",
                ));
            }
            bytes.clear();
        }

        if has_text && !is_understood {
            self.unknown_logs.push(name.to_owned());
        }
        Ok(())
    }

    /// Learns the zone from a line that names a scheduler input, or has the time of a failure as a number.
    fn note_zone(&mut self, line: &Line<'_>, host: &str) -> Option<()> {
        let times = match daemon(line) {
            "schedulerd" | "pengine" if line.rest.contains("/pe-") => {
                self.inputs.get(input_name(line.rest)?)?.clone()
            }
            "attrd" if line.rest.contains("last-failure-") => {
                vec![
                    line.level_and_message()
                        .1
                        .rsplit(' ')
                        .find_map(|word| word.parse::<u32>().ok())?
                        .into(),
                ]
            }
            _ => return None,
        };
        let (local, _) = line.stamp.time(self.near)?;

        for time in times {
            self.zones.add(host, local, time);
        }
        Some(())
    }

    fn select(&mut self, line: &Line<'_>, host: &str) -> Option<()> {
        let topic = self.topic(line)?;
        let (level, message) = line.level_and_message();
        let is_problem = matches!(
            level,
            "warn" | "warning" | "error" | "crit" | "alert" | "emerg"
        );
        let is_wanted = match topic {
            _ if matches!(level, "debug" | "trace") => false,
            Topic::Fencer => {
                level != "info"
                    && (is_problem
                        || ["reboot", "off"]
                            .iter()
                            .any(|action| message.contains(action)))
            }
            Topic::Membership => {
                // Corosync writes no level to syslog and the journal.
                let warnings = ["was not scheduled", "has no active links"];
                is_problem
                    || warnings.iter().any(|warning| message.contains(warning))
                    || (message.contains("[TOTEM")
                        && !["Retransmit", "Initializing", "now up", "Configuring"]
                            .iter()
                            .any(|word| message.contains(word)))
            }
            Topic::Operation => message
                .split(' ')
                .nth(5)
                .is_some_and(|resource| self.planned.contains(resource)),
            Topic::Resource(_) | Topic::FenceAgent => true,
        };
        let (time, offset) = is_wanted.then(|| line.stamp.time(self.near))??;
        if let Topic::Resource(id) = &topic {
            // The zone may not be known yet, so keep the line if it fits in any zone.
            let mut periods = self
                .failures
                .get(id)?
                .range((time - MAX_OFFSET, 0)..(time + MAX_OFFSET, 0));
            periods.find(|(start, end)| (time - start).rem_euclid(ZONE_STEP) <= end - start)?;
        }
        if let Some(offset) = offset {
            self.zones.add(host, time, time - offset);
        }
        let message = mask_log_message(message, &self.secrets)
            .chars()
            .take(MAX_MESSAGE_CHARS)
            .collect();
        self.entries.push((
            Entry {
                time,
                host: host.to_owned(),
                program: line.program.to_owned(),
                topic,
                is_problem,
                message,
            },
            offset,
        ));
        Some(())
    }

    fn topic(&self, line: &Line<'_>) -> Option<Topic> {
        let resource = |id: &str| {
            self.failures
                .contains_key(id)
                .then(|| Topic::Resource(id.to_owned()))
        };
        let fence_agent = (!self.withholds_fence_agents).then_some(Topic::FenceAgent);
        // The daemons repeat the output of an agent in brackets.
        let has_output = || line.rest.contains(" [ ");
        match daemon(line) {
            "fenced" | "stonith-ng" if has_output() => fence_agent,
            "fenced" | "stonith-ng" => Some(Topic::Fencer),
            "controld" | "crmd" if line.rest.contains("Result of ") => Some(Topic::Operation),
            "corosync" | "sbd" | "pacemakerd" => Some(Topic::Membership),
            // `fs_stop_0[1756] error output [ umount: target is busy ]`
            "execd" | "lrmd" | "remoted" if has_output() => resource(
                line.level_and_message()
                    .1
                    .split(['[', ':', ' '])
                    .next()?
                    .rsplitn(3, '_')
                    .last()?,
            ),
            "systemd" => resource(
                self.units
                    .get(line.rest.trim_start().split_once(".service")?.0)?,
            ),
            program if program.starts_with("fence_") || program.starts_with("external/") => {
                fence_agent
            }
            program => match program.split_once('(') {
                Some((_, id)) => resource(id.split([')', ':']).next()?),
                None => resource(self.units.get(program)?),
            },
        }
    }

    /// Converts all times to UTC. Returns the lines, and the notes on what was not read.
    pub(in crate::status) fn finish(mut self) -> (Logs, Vec<NotChecked>) {
        let mut is_zone_known = true;
        let mut entries = Vec::new();
        for (mut entry, stated) in self.entries {
            let offset = stated.or_else(|| self.zones.offset(&entry.host, entry.time));
            is_zone_known &= offset.is_some();
            entry.time -= offset.unwrap_or_default();
            entries.push(entry);
        }

        entries.stable_sort_by_key(|entry| entry.time);
        if !is_zone_known {
            self.notes.push(NotChecked::new(
                Cause::Skipped,
                "logs",
                "the logs do not show their time zone: their times are taken as UTC",
            ));
        }
        if let Some(first) = self.unknown_logs.first() {
            let names = short_list(&self.unknown_logs, 3);
            let message = format!(
                "no line of {names} has a known format; save the journal with `journalctl -o short-iso`"
            );
            self.notes
                .push(NotChecked::new(Cause::Skipped, first, message));
        }
        (
            Logs {
                entries,
                is_zone_known,
                attempts: Vec::new(),
            },
            self.notes,
        )
    }
}

fn daemon<'t>(line: &Line<'t>) -> &'t str {
    line.program
        .strip_prefix("pacemaker-")
        .unwrap_or(line.program)
}

/// Returns `pe-warn-3` for a text that ends with `/pe-warn-3.bz2`.
fn input_name(text: &str) -> Option<&str> {
    text[text.rfind("pe-")?..].split('.').next()
}

//! Parses a specification from TOML. Unknown keys are errors.

mod complaint;
mod slips;
pub(super) mod table;
mod write;
pub(super) mod wrong_file;

use std::collections::BTreeMap;
use std::fmt;

use cib_model::Span;
use cib_model::value::{Duration, Scalar as _};
use serde::de::value::MapAccessDeserializer;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use table::{MonitorOverride, span_from_range, validate_optional_value, validate_parameters};
use toml::Spanned;

use super::hypervisor::second_level;
use super::{Encryption, Guest, GuestBuilder, Hypervisor, Monitor, Policy, Spec, name, sbd, time};
use crate::agent::{Agent, Layout};
use crate::diagnostic::error::{Error, Problem};

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct File {
    delay: Option<Spanned<String>>,
    no_quorum_policy: Option<Spanned<String>>,
    delay_max: Option<Spanned<String>>,
    priority_fencing_delay: Option<Spanned<String>>,
    fencing_timeout: Option<Spanned<String>>,
    monitor_interval: Option<Spanned<String>>,
    monitor_timeout: Option<Spanned<String>>,
    agent: Option<Agent>,
    layout: Option<Layout>,
    sbd: Option<Spanned<sbd::Table>>,
    #[serde(default)]
    hypervisor: Vec<HypervisorTable>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct HypervisorTable {
    uri: Spanned<String>,
    guests: Option<Spanned<Vec<Spanned<Entry>>>>,
    #[serde(default)]
    migrating: Vec<Spanned<Entry>>,
    agent: Option<Agent>,
    layout: Option<Layout>,
    /// Extra agent parameters, sorted by name.
    #[serde(default)]
    parameters: BTreeMap<Spanned<String>, Spanned<String>>,
    monitor_interval: Option<Spanned<String>>,
    monitor_timeout: Option<Spanned<String>>,
    second_level: Option<Spanned<second_level::Table>>,
}

/// An entry of `guests`: `"node"`, `"node:domain"` or a table.
enum Entry {
    Text(String),
    Table(Box<Table>),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Table {
    node: Spanned<String>,
    domain: Option<Spanned<String>>,
    delay: Option<Spanned<String>>,
    monitor_interval: Option<Spanned<String>>,
    monitor_timeout: Option<Spanned<String>>,
}

impl<'de> Deserialize<'de> for Entry {
    /// Implemented by hand, because the errors of an untagged enum name neither the key nor its location.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct EntryVisitor;

        impl<'de> Visitor<'de> for EntryVisitor {
            type Value = Entry;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a guest: \"node\", \"node:domain\" or { node = \"...\" }")
            }

            fn visit_str<E>(self, text: &str) -> Result<Entry, E> {
                Ok(Entry::Text(text.to_owned()))
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Entry, A::Error> {
                let table = Table::deserialize(MapAccessDeserializer::new(map))?;
                Ok(Entry::Table(Box::new(table)))
            }
        }

        deserializer.deserialize_any(EntryVisitor)
    }
}

impl Spec {
    /// Reads a specification in TOML; `docs/cib-gen/specification.md` describes it.
    ///
    /// ```
    /// use cib_gen::{Encryption, Spec};
    ///
    /// let spec = Spec::from_toml(
    ///     r#"
    /// [[hypervisor]]
    /// uri = "lxc+ssh://root@host1/"
    /// guests = ["a", { node = "b", domain = "vm-b" }]
    /// "#,
    ///     Encryption::Required,
    /// )?;
    /// assert_eq!(spec.guests().len(), 2);
    /// # Ok::<(), cib_gen::Error>(())
    /// ```
    ///
    /// # Errors
    ///
    /// Fails like [`Spec::new`], and also for invalid TOML and unknown keys. The error has a span in `text`.
    pub fn from_toml(text: &str, encryption: Encryption) -> Result<Self, Error> {
        parse_spec(text, encryption)
    }
}

fn parse_spec(text: &str, encryption: Encryption) -> Result<Spec, Error> {
    let file: File = toml::from_str(text).map_err(|error| {
        if let Some(error) = wrong_file::detect_wrong_spec(text) {
            return error;
        }
        let span = error.span().as_ref().map(span_from_range);
        Problem::Toml(slips::describe(&error, text)).in_spec(span)
    })?;
    let mut spec = Spec::empty();
    read_durations(&file, &mut spec)?;
    if let Some(policy) = &file.no_quorum_policy {
        let place = span_from_range(&policy.span());
        let policy = Policy::read(policy.get_ref(), place);
        spec.no_quorum_policy = Some(policy.map_err(|problem| problem.in_spec(Some(place)))?);
    }
    let monitor = MonitorOverride {
        interval: file.monitor_interval,
        timeout: file.monitor_timeout,
    };
    let monitor = monitor.apply_to(&Monitor::default())?;
    let sbd = file.sbd.as_ref();
    spec.sbd = sbd
        .map(|sbd| sbd::parse_sbd_table(sbd, &monitor))
        .transpose()?;
    // In an empty file, point the error at the start.
    let mut guests = Span::new(0, 0);
    spec.agent_choice.follows_platform = file
        .hypervisor
        .iter()
        .all(|table| table.agent.or(file.agent) != Some(Agent::Libvirt));

    for table in file.hypervisor {
        let place = span_from_range(&table.uri.span());
        if let Some(list) = &table.guests {
            guests = span_from_range(&list.span());
        } else if table.migrating.is_empty() {
            return Err(Problem::Toml(slips::NO_GUESTS.to_owned()).in_spec(Some(place)));
        }
        let monitor = MonitorOverride {
            interval: table.monitor_interval,
            timeout: table.monitor_timeout,
        }
        .apply_to(&monitor)?;
        let second_level = table.second_level;
        let second_level =
            second_level.map(|second| second_level::parse_second_level(second, &monitor));
        let agent = table.agent.or(file.agent).unwrap_or_default();
        let layout = table.layout.or(file.layout);
        let layout = layout.unwrap_or(agent.default_layout());
        let hypervisor = Hypervisor {
            uri: table.uri.into_inner(),
            agent,
            layout,
            parameters: validate_parameters(agent.name(), &table.parameters, |name| {
                super::hypervisor::parameters::check_name(agent, name).map(drop)
            })?,
            monitor: monitor.clone(),
            second_level: second_level.transpose()?,
        };
        let hypervisor = spec.add_hypervisor(hypervisor, encryption, Some(place))?;

        for entry in table.guests.map_or_default(Spanned::into_inner) {
            spec.add(parse_guest(entry, hypervisor, &monitor, layout)?)?;
        }

        for entry in table.migrating {
            let guest = parse_guest(entry, hypervisor, &monitor, Layout::Hypervisor)?;
            spec.add(Guest {
                migrates: true,
                ..guest
            })?;
        }
    }

    check_priority_delay(file.priority_fencing_delay.as_ref(), &spec)?;
    spec.check_sbd(file.sbd.map(|sbd| span_from_range(&sbd.span())))?;
    spec.finish(Some(guests))
}

/// Reads the cluster-wide delays and the fencing timeout.
fn read_durations(file: &File, spec: &mut Spec) -> Result<(), Error> {
    spec.delay = validate_optional_value(file.delay.as_ref(), time::check_delay)?;
    spec.delay_max = validate_optional_value(file.delay_max.as_ref(), time::check_delay_max)?;
    let priority = file.priority_fencing_delay.as_ref();
    spec.priority_delay = validate_optional_value(priority, time::check_priority_delay)?;
    let timeout = file.fencing_timeout.as_ref();
    spec.fencing_timeout = validate_optional_value(timeout, time::check_fencing_timeout)?;
    match (&file.delay, &spec.delay_max) {
        (Some(delay), Some(_)) => {
            Err(Problem::DelayAndRandom.in_spec(Some(span_from_range(&delay.span()))))
        }
        _ => Ok(()),
    }
}

/// Checks that `priority-fencing-delay` is at least twice the longest device delay, which would otherwise decide
/// (`lib/common/options.c`).
fn check_priority_delay(value: Option<&Spanned<String>>, spec: &Spec) -> Result<(), Error> {
    let Some(value) = value else { return Ok(()) };
    let twice = spec.longest_delay().milliseconds().saturating_mul(2);
    if Duration::read(value.get_ref()).is_ok_and(|own| own.milliseconds() >= twice) {
        return Ok(());
    }
    let problem = Problem::Time {
        key: "priority-fencing-delay",
        value: value.get_ref().clone(),
        reason: "is too short: it must be at least twice the longest device delay, so at least 20s with the default `delay`",
    };
    Err(problem.in_spec(Some(span_from_range(&value.span()))))
}

fn parse_guest(
    entry: Spanned<Entry>,
    hypervisor: usize,
    monitor: &Monitor,
    layout: Layout,
) -> Result<Guest, Error> {
    let place = span_from_range(&entry.span());
    match entry.into_inner() {
        Entry::Text(text) => Ok(Guest {
            span: Some(place),
            ..GuestBuilder::new(text).build(hypervisor, monitor)
        }),
        Entry::Table(table) => {
            table.check_monitor(layout)?;
            from_table(*table, hypervisor, monitor)
        }
    }
}

impl Table {
    /// Rejects monitor settings for a guest that shares its device.
    fn check_monitor(&self, layout: Layout) -> Result<(), Error> {
        let own = [
            ("monitor-interval", &self.monitor_interval),
            ("monitor-timeout", &self.monitor_timeout),
        ];
        let mut own = own.into_iter();
        let own = own.find_map(|(key, value)| Some((key, value.as_ref()?)));
        match own {
            Some((key, value)) if layout == Layout::Hypervisor => {
                let problem = Problem::MonitorOfGuest {
                    node: self.node.get_ref().clone(),
                    key,
                };
                Err(problem.in_spec(Some(span_from_range(&value.span()))))
            }
            _ => Ok(()),
        }
    }
}

fn from_table(table: Table, hypervisor: usize, monitor: &Monitor) -> Result<Guest, Error> {
    let delay = validate_optional_value(table.delay.as_ref(), time::check_delay)?;
    let monitor = MonitorOverride {
        interval: table.monitor_interval,
        timeout: table.monitor_timeout,
    }
    .apply_to(monitor)?;
    let domain = validate_optional_value(table.domain.as_ref(), name::check_domain)?;
    let place = span_from_range(&table.node.span());
    let node = table.node.into_inner();
    Ok(Guest {
        domain_is_default: domain.is_none(),
        domain: domain.unwrap_or_else(|| node.clone()),
        node,
        hypervisor,
        monitor,
        delay,
        migrates: false,
        span: Some(place),
    })
}

#[cfg(test)]
mod tests {
    use cib_model::SourceFile;

    use super::*;

    const SPEC: &str = r#"
monitor-interval = "30s"
[[hypervisor]]
uri = "lxc+ssh://root@h1/"
guests = ["a", "b:vm-b", { node = "c", domain = "vm-c", delay = "15s", monitor-timeout = "2min" }]
[[hypervisor]]
uri = "qemu+ssh://root@h2/system"
monitor-interval = "120s"
guests = [{ node = "D" }]
"#;

    #[track_caller]
    fn error_and_span(text: &str) -> (String, String) {
        let error = Spec::from_toml(text, Encryption::Required).unwrap_err();
        let span = error.place.map_or(Span::NONE, |place| place.span);
        let source = SourceFile::new("t", text);
        (error.to_string(), source.slice(span).to_owned())
    }

    #[test]
    fn innermost_monitor_setting_wins() {
        let spec = Spec::from_toml(SPEC, Encryption::Required).unwrap();
        let all: Vec<_> = spec
            .guests()
            .iter()
            .map(|guest| {
                let monitor = &guest.monitor;
                (
                    format!("{}:{}", guest.node, guest.domain),
                    monitor.interval.as_str(),
                    monitor.timeout.as_str(),
                )
            })
            .collect();
        let expected = [
            ("a:a", "30s", "60s"),
            ("b:vm-b", "30s", "60s"),
            ("c:vm-c", "30s", "2min"),
            ("D:D", "120s", "60s"),
        ];
        assert_eq!(all, expected.map(|(host, i, t)| (host.to_owned(), i, t)));
        assert_eq!(spec.guests()[2].delay.as_deref(), Some("15s"));
    }

    #[test]
    fn unknown_key_error_has_span() {
        let (message, place) =
            error_and_span("[[hypervisor]]\nuri = \"lxc+ssh://h/\"\ngusts = []\n");
        assert!(
            message.starts_with("unknown key `gusts`: did you mean `guests`?"),
            "{message}"
        );
        assert_eq!(place, "gusts");
        let text = SPEC.replace("domain", "dommain");
        let (message, place) = error_and_span(&text);
        assert!(message.starts_with("unknown key `dommain`"), "{message}");
        assert_eq!(place, "dommain");
        assert_eq!(error_and_span("delays = \"1s\"").1, "delays");
    }

    #[test]
    fn invalid_value_error_has_span() {
        let replaced = |from: &str, to: &str| error_and_span(&SPEC.replace(from, to)).1;
        assert_eq!(replaced("vm-b", "12"), "\"b:12\"");
        assert_eq!(replaced("lxc+ssh://root@h1/", "lxc:///"), "\"lxc:///\"");
        assert_eq!(replaced("\"15s\"", "\"soon\""), "\"soon\"");
        assert_eq!(replaced("\"15s\"", "15"), "15");
        assert_eq!(replaced("\"a\"", "\"c\""), "\"c\"");
        assert_eq!(replaced("vm-c", "vm c"), "\"vm c\"");
        assert_eq!(replaced("\"a\"", "7"), "7");
    }

    #[test]
    fn redacts_misplaced_password() {
        let (message, _) = error_and_span("hypervisor = \"lxc+ssh://root:hunter2@h/\"");
        assert!(!message.contains("hunter2"), "{message}");
    }

    #[test]
    fn type_error_omits_value() {
        let host = "[[hypervisor]]\nuri = \"lxc+ssh://h/\"\nguests = [\"a\"]\n";
        let said = |text: &str| error_and_span(&format!("{host}{text}")).0;
        for (text, expected) in [
            (
                "parameters = { password = 4711 }",
                "expected a string, found a number: put it in quotes",
            ),
            (
                "parameters = { password = 47.11 }",
                "expected a string, found a number: put it in quotes",
            ),
            (
                "parameters = { password = [\"hunter2\"] }",
                "expected a string, found an array",
            ),
            (
                "parameters = \"hunter2, expected a string\"",
                "expected a table, found a string",
            ),
            (
                "second-level = \"fence_ipmilan hunter2\"",
                r#"expected a table, found a string: write `{ agent = "AGENT", parameters = { ip = "ADDRESS" } }`"#,
            ),
        ] {
            assert_eq!(said(text), expected);
        }
    }

    #[test]
    fn reports_missing_keys_and_syntax_errors() {
        let (message, _) = error_and_span("[[hypervisor]]\nuri = \"lxc+ssh://h/\"\n");
        assert!(message.starts_with("missing key `guests`"), "{message}");
        let (message, _) =
            error_and_span("[hypervisor]\nuri = \"lxc+ssh://h/\"\nguests = [\"a\"]\n");
        assert!(message.contains("`[[hypervisor]]`"), "{message}");
        let error = Spec::from_toml("[[hypervisor\n", Encryption::Required).unwrap_err();
        assert_eq!(error.to_string(), "unclosed array table, expected `]]`");
        assert_eq!(error.place.unwrap().span, Span::new(12, 12));
    }
}

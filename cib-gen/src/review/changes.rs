//! Describes what a result adds to its base, and what it changes and removes there.

use std::collections::BTreeMap;

use cib_model::internal::{Element, ElementPair};
use cib_model::text::prose_list;
use cib_model::{Cluster, SourceFile, facts, parse};

use super::Reviewed;
use crate::diagnostic::text::{abbreviated_list, pluralize};
use crate::emit::EMPTY;

/// The maximum number of new devices that a phrase names.
const MAX_NAMES: usize = 4;
/// The length of the longest value that a phrase shows. `--diff` shows any.
const MAX_VALUE: usize = 48;

/// The kind of an object, in the order in which a phrase lists them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Device,
    Ban,
    Constraint,
    Level,
}

/// The ids of some objects, by their kind.
type Objects<'t> = BTreeMap<Kind, Vec<&'t str>>;

#[derive(Default)]
struct Changes<'t> {
    added: Objects<'t>,
    removed: Objects<'t>,
    /// The start of a phrase, such as "sets `ip=kvm2` in", and the ids of the objects that it is true of.
    settings: BTreeMap<String, Vec<String>>,
    options: Vec<String>,
    /// Whether the base already fences, so that writing the option changes nothing.
    had_fencing: bool,
}

impl Reviewed {
    /// Returns the changes to the base as phrases, such as "sets `pcmk_delay_base=10s` in `fence-a`". Secrets are left out.
    pub fn changes(&self) -> Vec<String> {
        let nothing = SourceFile::new("nothing", EMPTY);
        let result = self.generated.configuration_file.clone();
        let (Ok(before), Ok(after)) = (
            parse(self.inputs.base.as_ref().unwrap_or(&nothing)),
            parse(&result),
        ) else {
            return Vec::new();
        };
        let [old, new] =
            [&before, &after].map(|parsed| parsed.raw_configuration().unwrap_or_default());

        let base = Cluster::new(&before, Some(self.generated.plan.version));
        let mut changes = Changes {
            had_fencing: base.fencing_enabled() == Some(true) && !base.fence_devices().is_empty(),
            ..Changes::default()
        };
        changes.add(ElementPair::new(Element::root(&old), Element::root(&new)));
        let mut phrases = changes.phrases();
        if phrases.is_empty() && !self.generated.edits.is_empty() {
            phrases.push("completes the structure of the document".to_owned());
        }
        self.hide_secrets(&mut phrases);
        phrases
    }
}

impl<'t> Changes<'t> {
    /// Records the differences between two versions of an element.
    fn add(&mut self, pair: ElementPair<'t>) {
        let Some(element) = pair.after.or(pair.before).filter(|_| pair.differs()) else {
            return;
        };
        let kind = match element.tag() {
            "cluster_property_set" => return self.add_options(pair),
            "primitive" => Kind::Device,
            "rsc_location" if element.attribute("score") == Some("-INFINITY") => Kind::Ban,
            "rsc_location" | "rsc_colocation" | "rsc_order" | "rsc_ticket" => Kind::Constraint,
            "fencing-level" => Kind::Level,
            _ => {
                return pair
                    .children()
                    .into_iter()
                    .for_each(|child| self.add(child));
            }
        };

        let id = element.id().unwrap_or_default();
        if pair.after.is_none() {
            return self.removed.entry(kind).or_default().push(id);
        }
        let mut settings = changed_settings(pair);
        if pair.before.is_none() {
            self.added.entry(kind).or_default().push(id);
            // Of a new device, only what overrides a default of the cluster is a surprise.
            settings.retain(|(name, _)| name == "target-role" || name.ends_with("on-fail"));
        }
        for (name, value) in settings {
            let place = if value.is_some() { "in" } else { "from" };
            let phrase = format!("{} {place}", describe_setting(&name, value));
            self.settings.entry(phrase).or_default().push(id.to_owned());
        }
    }

    fn add_options(&mut self, set: ElementPair<'t>) {
        for (name, value) in changed_settings(set) {
            let phrase = match (&*name, value) {
                ("stonith-enabled" | "fencing-enabled", Some("true")) if !self.had_fencing => {
                    "enables fencing".to_owned()
                }
                _ => describe_setting(&name, value),
            };
            if !self.options.contains(&phrase) {
                self.options.push(phrase);
            }
        }
    }

    fn phrases(self) -> Vec<String> {
        let mut phrases = Vec::new();
        phrases.extend(describe_objects("adds", &self.added, |kind, number| {
            kind == Kind::Device && number <= MAX_NAMES
        }));
        for (start, ids) in &self.settings {
            phrases.push(format!("{start} {}", abbreviated_list(ids)));
        }
        // Bans and levels go with their devices, but another constraint can be the user's own.
        phrases.extend(describe_objects("removes", &self.removed, |kind, _| {
            matches!(kind, Kind::Device | Kind::Constraint)
        }));
        phrases.extend(self.options);
        phrases
    }
}

/// Returns a phrase such as "adds 2 fence devices (`fence-a`, `fence-b`) and 2 bans".
fn describe_objects(
    verb: &str,
    objects: &Objects<'_>,
    has_ids: impl Fn(Kind, usize) -> bool,
) -> Option<String> {
    let describe = |(kind, ids): (&Kind, &Vec<&str>)| {
        let noun = match kind {
            Kind::Device => "fence device",
            Kind::Ban => "ban",
            Kind::Constraint => "constraint",
            Kind::Level => "fencing level",
        };
        let counted = pluralize(ids.len(), noun);
        if has_ids(*kind, ids.len()) {
            format!("{counted} (`{}`)", ids.join("`, `"))
        } else {
            counted
        }
    };
    (!objects.is_empty())
        .then(|| format!("{verb} {}", prose_list(objects.iter().map(describe), "and")))
}

fn describe_setting(name: &str, value: Option<&str>) -> String {
    match value {
        None => format!("removes `{name}`"),
        Some(value) if facts::is_secret(name) || value.len() > MAX_VALUE => {
            format!("sets `{name}`")
        }
        Some(value) => format!("sets `{name}={value}`"),
    }
}

/// Returns the settings that differ, each with its new value, or `None` if it is removed.
fn changed_settings(pair: ElementPair<'_>) -> Vec<(String, Option<&str>)> {
    let [old, new] = [pair.before, pair.after].map(|element| element.map_or_default(settings));
    let mut changed = Vec::new();
    for (name, value) in &new {
        if !old.iter().any(|old| (&old.0, old.1) == (name, *value)) {
            changed.push((name.clone(), Some(*value)));
        }
    }
    for (name, _) in old {
        if new.iter().all(|(other, _)| *other != name) {
            changed.push((name, None));
        }
    }
    changed
}

/// Returns the names and values within an element. Those of an operation have its name first: `monitor interval`.
fn settings(element: Element<'_>) -> Vec<(String, &str)> {
    let name = element.attribute("name").unwrap_or_default();
    if element.tag() == "nvpair" {
        return vec![(
            name.to_owned(),
            element.attribute("value").unwrap_or_default(),
        )];
    }

    let attributes = element
        .attributes()
        .filter(|(name, _)| !matches!(*name, "id" | "name"));
    let mut all: Vec<_> = attributes
        .map(|(name, value)| (name.to_owned(), value))
        .collect();
    all.extend(element.children().flat_map(settings));
    if element.tag() == "op" {
        for (setting, _) in &mut all {
            *setting = format!("{name} {setting}");
        }
    }
    all
}

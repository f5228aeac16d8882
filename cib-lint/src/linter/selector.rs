//! Selectors for one or several rules, as used in flags and settings.

mod selection;

pub(crate) use selection::RuleSelection;
use std::fmt;
use std::str::FromStr;

use cib_model::text::suggest;
use cib_rules::internal::{CoreCheck, Words, ids, traits};
use cib_rules::{Area, Category, Rule};

/// A single rule, or all rules of a core check, category or area.
#[derive(Debug, Clone, Copy)]
pub enum RuleSelector {
    /// A rule by its current or former id, such as `fence-race`.
    Rule(&'static Rule),
    /// A core check, such as `quorum`.
    CoreCheck(CoreCheck),
    /// A category, such as `safety`.
    Category(Category),
    /// An area, such as `area:fencing`. The prefix is needed because several areas share their name with a category.
    Area(Area),
}

/// The error for a name that is not a rule, category or area.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("there is no rule, category or area `{name}`; {}", hint(.name, .nearest.as_deref()))]
pub struct UnknownChoice {
    /// The unknown name.
    pub name: String,
    /// The most similar valid name, if any.
    pub nearest: Option<String>,
}

/// The prefix that selects an area.
const AREA_PREFIX: &str = "area:";

/// The selector for all of a team's own checks, and the part of their ids before the `/`.
pub(crate) const OWN: &str = "own";

/// The start of the id of a rule that another program adds. Settings and comments may name it, and the command skips those.
pub(crate) const EXTERNAL_PREFIX: &str = "ext/";

/// Returns whether an id has the form of a team's own check, such as `own/fence-monitor`.
pub(crate) fn is_own_id(id: &str) -> bool {
    let is_word = |word: &str| {
        !word.is_empty()
            && word
                .bytes()
                .all(|it| it.is_ascii_lowercase() || it.is_ascii_digit())
    };
    id.split_once('/')
        .is_some_and(|(prefix, name)| prefix == OWN && name.split('-').all(is_word))
}

impl RuleSelector {
    /// Returns the core check that the selector names.
    pub(crate) fn core_check(self) -> Option<CoreCheck> {
        match self {
            Self::CoreCheck(check) => Some(check),
            _ => None,
        }
    }

    /// Returns the selector for `own` or `own/ID`.
    #[cfg(feature = "settings")]
    pub(crate) fn own(name: &str) -> Option<Self> {
        let name = name.strip_suffix("/*").unwrap_or(name);
        (name == OWN || is_own_id(name)).then(|| Self::stand_in(name))
    }

    /// Returns the selector for an id that the catalogue lacks. It has a rule of which only the id matters.
    #[cfg(feature = "settings")]
    pub(crate) fn stand_in(id: &str) -> Self {
        Self::Rule(Box::leak(Box::new(Rule {
            id: id.to_owned().leak(),
            ..*cib_rules::reading::XML_SYNTAX
        })))
    }

    /// Returns whether the selector matches the rule.
    pub fn covers(self, rule: &Rule) -> bool {
        match self {
            Self::CoreCheck(check) => {
                let traits = traits(rule);
                traits.core_check == Some(check) && !traits.checks_any_resource
            }
            Self::Rule(chosen) => chosen.covers(rule) || (chosen.id == OWN && is_own_id(rule.id)),
            // The category and area of a team's own check are only labels for reports.
            _ if is_own_id(rule.id) => false,
            Self::Category(category) => category == rule.category,
            Self::Area(area) => area == rule.area,
        }
    }

    /// Returns whether the selector names the rule itself, rather than its category or area.
    pub(crate) fn names_directly(self, rule: &Rule) -> bool {
        matches!(self, Self::Rule(chosen) if chosen.id == rule.id)
    }
}

impl FromStr for RuleSelector {
    type Err = UnknownChoice;

    fn from_str(name: &str) -> Result<Self, UnknownChoice> {
        let check = || {
            CoreCheck::ALL
                .into_iter()
                .find(|it| Words::of(*it).id == name)
        };
        let category = || Category::ALL.iter().find(|it| it.name() == name);
        let area = || {
            let name = name.strip_prefix(AREA_PREFIX)?;
            Area::ALL.iter().find(|it| it.name() == name)
        };
        cib_rules::find(name)
            .map(Self::Rule)
            .or_else(|| check().map(Self::CoreCheck))
            .or_else(|| category().copied().map(Self::Category))
            .or_else(|| area().copied().map(Self::Area))
            .ok_or_else(|| UnknownChoice::new(name))
    }
}

impl UnknownChoice {
    fn new(name: &str) -> Self {
        let rules = cib_rules::ALL.iter().map(|rule| rule.id.to_owned());
        let checks = CoreCheck::ALL.map(|it| Words::of(it).id.to_owned());
        let categories = Category::ALL.iter().map(|it| it.name().to_owned());
        let areas = Area::ALL.iter().map(|it| format!("{AREA_PREFIX}{it}"));
        let known: Vec<String> = rules.chain(checks).chain(categories).chain(areas).collect();
        let is_area = Area::ALL.iter().any(|it| it.name() == name);
        let nearest = if is_area {
            Some(format!("{AREA_PREFIX}{name}"))
        } else {
            suggest(name, known.iter().map(String::as_str)).map(str::to_owned)
        };
        Self {
            name: crate::text::sanitize::plain(name).into_owned(),
            nearest,
        }
    }
}

fn hint(name: &str, nearest: Option<&str>) -> String {
    match nearest {
        _ if matches!(name, "info" | "infos") => {
            "to leave out all infos, pass `--hide-infos`".to_owned()
        }
        Some(nearest) => format!("did you mean `{nearest}`?"),
        None => {
            missing_fencing_hint(name).unwrap_or_else(|| "`cib-lint rules` lists all".to_owned())
        }
    }
}

/// Suggests the rules for a guess such as `missing-stonith` or `no-fencing`, whose spelling is closer to unrelated ids.
pub(crate) fn missing_fencing_hint(name: &str) -> Option<String> {
    const FENCING: [&str; 5] = ["stonith", "fencing", "fence", "device", "devices"];
    const ABSENT: [&str; 7] = [
        "missing", "no", "without", "disabled", "enabled", "off", "false",
    ];

    let name = name.to_lowercase();
    let words = name.split(['-', '_', ' ']);
    let (fencing, rest): (Vec<_>, Vec<_>) = words.partition(|word| FENCING.contains(word));
    let is_absent = matches!(rest[..], [word] if ABSENT.contains(&word));
    if fencing.is_empty() || !is_absent {
        return None;
    }
    Some(format!(
        "did you mean `{}` or `{}`?",
        ids::NO_FENCE_DEVICE,
        ids::FENCING_DISABLED
    ))
}

impl fmt::Display for RuleSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rule(rule) => f.write_str(rule.id),
            Self::CoreCheck(check) => f.write_str(Words::of(*check).id),
            Self::Category(category) => category.fmt(f),
            Self::Area(area) => write!(f, "{AREA_PREFIX}{area}"),
        }
    }
}

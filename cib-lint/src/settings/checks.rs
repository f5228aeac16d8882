//! Reads the `[[check]]` and `[[override]]` tables of a settings file.

mod condition;
mod entry;
mod names;
mod overrides;
mod requirements;

use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use cib_model::SourceFile;
use cib_model::text::{prose_list, quote_value};
use cib_rules::{Area, Category, ProfileOverride, Rule, Severity};
use entry::{Entry, Mistake, unknown_name};
use requirements::SECTIONS;
use toml::de::{DeTable, DeValue};
use toml::{Spanned, Table, Value};

use super::cache::FileCache;
use super::error::{SettingsError, invalid_setting, span, toml_error};
use super::files::{SettingsFile, is_same_file, read_source};
use super::values::severity;
use crate::linter::checks::selection::{FAMILIES, Selection};
use crate::linter::checks::setting::Section;
use crate::linter::checks::{Check, Requirement};
use crate::linter::selector::{OWN, is_own_id};
use crate::text::sanitize::{TOOL, plain};
use crate::text::stable_hash;

/// The keys of a check, apart from the settings.
const KEYS: [&str; 12] = [
    "id",
    "message",
    "severity",
    "help",
    "agent",
    "kind",
    "resource",
    "node",
    "constraint",
    "alert",
    "level",
    "where",
];

/// The checks and overrides of some settings files, and of the files that they name.
#[derive(Debug, Clone, Default)]
pub(super) struct Standard {
    pub(super) checks: Vec<Check>,
    /// The file that defines each check.
    files: Vec<PathBuf>,
    /// A hash of the table of each check, which is equal for its copies.
    pub(super) hashes: Vec<u64>,
    pub(super) overrides: Vec<ProfileOverride>,
    /// The files that `checks` names.
    pub(super) included: Vec<PathBuf>,
    /// The positions of the checks that each settings file defines or names.
    ranges: Vec<Range<usize>>,
}

impl Standard {
    /// Reads the tables of these files, each of which extends the one before. `cache` has the result up to each file.
    pub(super) fn read(
        files: &[&SettingsFile],
        cache: &FileCache<Self>,
    ) -> Result<Self, SettingsError> {
        let mut standard = Arc::<Self>::default();
        for file in files {
            standard = cache.get_or_read(&file.path, || {
                Self::clone(&standard).with_settings_file(file, files)
            })?;
        }
        Ok(Arc::unwrap_or_clone(standard))
    }

    /// Adds the tables of one of the `files`. Those that it names come before its own.
    fn with_settings_file(
        mut self,
        file: &SettingsFile,
        files: &[&SettingsFile],
    ) -> Result<Self, SettingsError> {
        let start = self.checks.len();
        for name in &file.keys.checks {
            let path = file.folder().join(name.get_ref());
            let mut known = files.iter().map(|file| &file.path).chain(&self.included);
            if known.any(|known| is_same_file(known, &path)) {
                continue;
            }
            let source = read_source(&path).map_err(|error| file.invalid(name, &error.0))?;
            self.add_file(&path, &source, true)?;
            self.included.push(path);
        }
        self.add_file(&file.path, &file.source, false)?;
        self.ranges.push(start..self.checks.len());
        Ok(self)
    }

    /// Returns the checks that each settings file defines or names.
    pub(super) fn checks_by_settings_file(&self) -> impl Iterator<Item = &[Check]> {
        self.ranges.iter().map(|range| &self.checks[range.clone()])
    }

    /// Returns the checks that one file defines itself.
    pub(super) fn checks_in(&self, path: &Path) -> impl Iterator<Item = &Check> {
        let checks = self.checks.iter().zip(&self.files);
        checks.filter_map(move |(check, file)| (file == path).then_some(check))
    }

    /// Adds the tables of a file. A file that `checks` names may have no other keys.
    fn add_file(
        &mut self,
        path: &Path,
        source: &SourceFile,
        is_included: bool,
    ) -> Result<(), SettingsError> {
        let document = DeTable::parse(source.text()).map_err(|error| toml_error(source, &error))?;
        let document = Spanned::new(document.span(), DeValue::Table(document.into_inner()));
        let root = Entry::root(&document);
        let mut add = || {
            if is_included {
                root.reject_other_keys(&["check", "override"])?;
            }
            for table in root.tables("check")? {
                self.checks.push(self.check(table, source)?);
                self.files.push(path.to_owned());
            }
            for table in root.tables("override")? {
                self.overrides.extend(overrides::read(table)?);
            }
            Ok(())
        };
        add()
            .map_err(|mistake: Mistake| invalid_setting(source, &mistake.span, &mistake.message))?;

        if self.hashes.len() == self.checks.len() {
            return Ok(());
        }
        // This form of the tables has neither their layout nor their comments.
        let tables: Table =
            toml::from_str(source.text()).map_err(|error| toml_error(source, &error))?;
        for table in tables
            .get("check")
            .and_then(Value::as_array)
            .into_iter()
            .flatten()
        {
            self.hashes
                .push(stable_hash::hash(table.to_string().lines()));
        }
        Ok(())
    }

    fn check(&self, table: Entry<'_>, source: &SourceFile) -> Result<Check, Mistake> {
        let sections = SECTIONS.map(|(key, _)| key);
        table.reject_other_keys(&[&KEYS[..], &sections].concat())?;
        let name = table.required("id")?;
        let id = format!("{OWN}/{}", name.text()?);
        if !is_own_id(&id) {
            return Err(name.mistake(
                "write the id in lower-case letters, digits and `-`, such as `fence-monitor`",
            ));
        }
        if let Some(known) = self.checks.iter().position(|it| it.rule.id == id) {
            let file = self.files[known].display();
            return Err(name.mistake(format!(
                "there is already a check `{id}` in `{file}`; delete this one, or give it another id"
            )));
        }

        let mut selection = selection(table)?;
        let filters = match table.get("where") {
            Some(filters) => {
                filters.reject_other_keys(&sections)?;
                requirements::read(filters, &mut selection)?
            }
            None => Vec::new(),
        };
        let requirements = requirements::read(table, &mut selection)?;
        let Some(first) = requirements.first() else {
            return Err(table.mistake("the check requires nothing; add a setting, or `count = { max = 0 }` to forbid what it selects"));
        };

        let message = table.required("message")?.prose()?;
        let help = table.get("help").map(Entry::prose).transpose()?;
        let level = table
            .get("severity")
            .map(|it| severity(it.text()?).map_err(|error| it.mistake(error)));
        let line = source.position(span(&table.span()).start()).line;
        let why = format!(
            "This is your own check, from line {line} of `{}`. {}",
            plain(source.name()),
            describe(selection.as_ref(), &filters, &requirements)
        );
        // Findings refer to their rule for the rest of the run.
        let rule = Box::leak(Box::new(Rule {
            id: id.leak(),
            area: match (
                first.setting.section,
                selection.as_ref().map(|it| it.kinds[0]),
            ) {
                (Section::Corosync, _) => Area::Corosync,
                (Section::Options, _) | (_, None) => Area::ClusterOptions,
                (_, Some("node")) => Area::Nodes,
                (_, Some("location")) => Area::Location,
                (_, Some("colocation")) => Area::Colocation,
                (_, Some("order")) => Area::Ordering,
                _ => Area::Primitives,
            },
            category: Category::Correctness,
            severity: level.transpose()?.unwrap_or(Severity::Warning),
            since: TOOL.1,
            summary: message.trim_end_matches('.').to_owned().leak(),
            why: why.leak(),
            remedy: help.clone().map_or(
                "Change the configuration, or accept the finding with an allow.",
                |it| it.leak(),
            ),
            references: &[],
            bad: &[],
            good: &[],
            check: |_| {},
        }));
        Ok(Check {
            rule,
            help,
            selection,
            filters,
            requirements,
        })
    }
}

/// Reads the keys that select objects. Returns `None` if there are none.
fn selection(table: Entry<'_>) -> Result<Option<Selection>, Mistake> {
    let mut kinds = Vec::new();
    let mut families = Vec::new();
    for entry in table.get("kind").map_or(Ok(Vec::new()), Entry::items)? {
        let word = entry.text()?;
        let all = FAMILIES
            .iter()
            .flat_map(|(family, kinds)| kinds.iter().map(move |kind| (*family, *kind)));
        let mut named = all
            .clone()
            .filter(|(family, kind)| word == *family || word == *kind)
            .peekable();
        let unknown = || {
            entry.mistake(unknown_name(
                "kind",
                word,
                all.clone().map(|(_, kind)| kind),
            ))
        };
        families.push((named.peek().ok_or_else(unknown)?.0, entry));
        kinds.extend(named.map(|(_, kind)| kind));
    }

    families.extend(table.get("agent").map(|entry| ("resource", entry)));
    families.extend(
        FAMILIES
            .iter()
            .filter_map(|(family, _)| Some((*family, table.get(family)?))),
    );
    let Some(&(family, _)) = families.first() else {
        return Ok(None);
    };
    if let Some((other, entry)) = families.iter().find(|(other, _)| *other != family) {
        return Err(entry.mistake(format!("a check cannot select both {family}s and {other}s")));
    }

    let mut selection = Selection::of(family);
    if !kinds.is_empty() {
        selection.kinds = kinds;
    }
    let patterns = |key| table.get(key).map_or(Ok(Vec::new()), Entry::patterns);
    (selection.ids, selection.agents) = (patterns(family)?, patterns("agent")?);
    table.get("agent").map_or(Ok(()), names::check_agents)?;
    Ok(Some(selection))
}

/// Masks the secrets that the checks of a file compare with, because a report can show the file.
pub(super) fn masked<'c>(
    source: &SourceFile,
    checks: impl Iterator<Item = &'c Check>,
) -> SourceFile {
    let mut text = source.text().to_owned();
    let requirements = checks.flat_map(|it| it.filters.iter().chain(&it.requirements));
    for range in requirements.flat_map(|it| it.condition.secrets.clone()) {
        let bytes = text[range.clone()].bytes();
        let mask: String = bytes
            .map(|it| if it == b'\n' { '\n' } else { '*' })
            .collect();
        text.replace_range(range, &mask);
    }
    source.with_text(text)
}

/// Describes a check for `cib-lint explain`.
fn describe(
    selection: Option<&Selection>,
    filters: &[Requirement],
    requirements: &[Requirement],
) -> String {
    let phrase = |requirement: &Requirement| {
        let key = quote_value(&requirements::key(&requirement.setting));
        format!("{key} is {}", requirement.condition.describe())
    };
    let mut text = String::from("It requires that ");
    text += &prose_list(requirements.iter().map(phrase), "and");
    if let Some(selection) = selection {
        text.extend([". It selects each ", &prose_list(&selection.kinds, "or")]);
        for (lead, patterns) in [
            (" named ", &selection.ids),
            (" with the agent ", &selection.agents),
        ] {
            if !patterns.is_empty() {
                text.extend([
                    lead,
                    &prose_list(patterns.iter().map(|it| quote_value(it.as_str())), "or"),
                ]);
            }
        }
    }
    if !filters.is_empty() {
        text.extend([", where ", &prose_list(filters.iter().map(phrase), "and")]);
    }
    text + "."
}

//! Generates the static agent catalogue from `facts/agents/`.
//!
//! There are thousands of parameters, and most are shared by many agents. Strings and rows are therefore stored once
//! and referenced by index. Unlike pointers, indexes need no relocation when the program is loaded.

mod any;
mod corrections;
mod format;
mod merged;
mod reload;

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use format::Package;
use merged::{Action, Agent, Parameter};
use serde::de::DeserializeOwned;

/// Returns the generated Rust code of all agent tables.
pub(super) fn generate_tables() -> Result<String, Box<dyn Error>> {
    let mut code = String::new();
    let mut tables = PackedTables::default();
    let packages = read_folder::<Package>("packages")?;
    let packages: Vec<_> = packages.into_iter().map(|(_, package)| package).collect();
    let agents = merged::merge_agents(&packages)?;
    let rows: Vec<_> = agents
        .iter()
        .map(|agent| tables.pack_agent(agent))
        .collect();
    reload::write(&mut code, &mut tables, &packages)?;
    tables.write(&mut code, &rows)?;
    let newest = |name: &str| {
        let package = packages.iter().find(|package| package.source == name)?;
        // `1:4.18.0-4` is Debian's version of 4.18.0.
        let version = package
            .versions
            .last()?
            .rsplit(':')
            .next()?
            .split('-')
            .next()?;
        Some(format!("{name} {version}"))
    };
    let newest = ["resource-agents", "fence-agents", "pacemaker"].map(newest);
    writeln!(
        code,
        "pub(super) static NEWEST_PACKAGES: [Option<&str>; 3] = {newest:?};"
    )?;
    any::write(&mut code)?;
    corrections::write(&mut code)?;
    Ok(code)
}

/// Parses all TOML files in a subfolder of `facts/agents/`, sorted by file name.
fn read_folder<T: DeserializeOwned>(folder: &str) -> Result<Vec<(PathBuf, T)>, Box<dyn Error>> {
    let root = env::var_os("CARGO_MANIFEST_DIR").ok_or("cargo sets CARGO_MANIFEST_DIR")?;
    let folder = Path::new(&root).join("facts/agents").join(folder);
    let mut paths = Vec::new();
    for entry in fs::read_dir(folder)? {
        paths.push(entry?.path());
    }
    paths.sort();
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path)?;
        let table =
            toml::from_str(&text).map_err(|error| format!("{}: {error}", path.display()))?;
        Ok((path, table))
    };
    paths.into_iter().map(read).collect()
}

/// The deduplicated strings and rows that the packed agents refer to, by index or half-open range.
#[derive(Default)]
struct PackedTables {
    text: String,
    texts: BTreeMap<String, Range>,
    words: Vec<Range>,
    word_lists: BTreeMap<Vec<String>, Range>,
    parameters: InternedRows,
    actions: InternedRows,
    lists: Vec<usize>,
}

type Range = (usize, usize);

/// A list of generated rows without duplicates, in insertion order.
#[derive(Default)]
struct InternedRows {
    rows: Vec<String>,
    known: BTreeMap<String, usize>,
}

impl InternedRows {
    fn intern(&mut self, row: String) -> usize {
        let next = self.rows.len();
        let number = *self.known.entry(row.clone()).or_insert(next);
        if number == next {
            self.rows.push(row);
        }
        number
    }
}

impl PackedTables {
    fn intern_text(&mut self, text: &str) -> Range {
        if let Some(known) = self.texts.get(text) {
            return *known;
        }
        let start = self.text.len();
        self.text.push_str(text);
        self.texts.insert(text.to_owned(), (start, self.text.len()));
        (start, self.text.len())
    }

    fn intern_words(&mut self, words: &[String]) -> Range {
        if let Some(known) = self.word_lists.get(words) {
            return *known;
        }
        let start = self.words.len();
        for word in words {
            let word = self.intern_text(word);
            self.words.push(word);
        }
        let range = (start, self.words.len());
        self.word_lists.insert(words.to_vec(), range);
        range
    }

    fn push_list(&mut self, numbers: Vec<usize>) -> Range {
        let start = self.lists.len();
        self.lists.extend(numbers);
        (start, self.lists.len())
    }

    fn pack_agent(&mut self, agent: &Agent) -> String {
        let mut numbers = Vec::new();
        for row in &agent.parameters {
            numbers.push(self.pack_parameter(row));
        }
        let parameters = self.push_list(numbers);
        let mut numbers = Vec::new();
        for row in &agent.actions {
            numbers.push(self.pack_action(row));
        }
        let actions = self.push_list(numbers);
        let unique = agent.unique.iter().map(|names| self.intern_words(names));
        let unique: Vec<_> = unique.collect();
        let name = self.intern_text(&agent.name);
        let packages = self.intern_words(&agent.packages);
        format!(
            "PackedAgent {{ name: {name:?}, packages: {packages:?}, parameters: {parameters:?}, \
             actions: {actions:?}, unique: &{unique:?} }}"
        )
    }

    fn pack_parameter(&mut self, row: &Parameter) -> usize {
        let kind = match row.kind.as_str() {
            "integer" => "Integer".to_owned(),
            "boolean" => "Boolean".to_owned(),
            "seconds" => "Seconds".to_owned(),
            _ if row.values.is_empty() => "String".to_owned(),
            _ => format!("Values({:?})", self.intern_words(&row.values)),
        };
        let name = self.intern_text(&row.name);
        let default = row.default.as_deref().map(|text| self.intern_text(text));
        let replaced_by = self.intern_words(&row.replaced_by);
        self.parameters.intern(format!(
            "PackedParameter {{ name: {name:?}, kind: PackedKind::{kind}, default: {default:?}, \
             required: {}, deprecated: {}, replaced_by: {replaced_by:?} }}",
            row.required, row.deprecated
        ))
    }

    fn pack_action(&mut self, row: &Action) -> usize {
        let name = self.intern_text(&row.name);
        let role = row.role.as_deref().map(|text| self.intern_text(text));
        let depth = row.depth.as_deref().map(|text| self.intern_text(text));
        self.actions.intern(format!(
            "PackedAction {{ name: {name:?}, role: {role:?}, depth: {depth:?}, timeout: {:?}, \
             interval: {:?}, listed_interval: {:?}, on_target: {}, automatic: {} }}",
            row.timeout, row.interval, row.listed_interval, row.on_target, row.automatic
        ))
    }

    fn write(&self, code: &mut String, agents: &[String]) -> Result<(), Box<dyn Error>> {
        writeln!(
            code,
            "pub(super) static AGENT_TEXT: &str = {:?};",
            self.text
        )?;
        writeln!(
            code,
            "pub(super) static AGENT_WORDS: &[PackedRange] = &{:?};",
            self.words
        )?;
        writeln!(
            code,
            "pub(super) static AGENT_LISTS: &[u32] = &{:?};",
            self.lists
        )?;
        for (name, kind, rows) in [
            (
                "AGENT_PARAMETERS",
                "PackedParameter",
                &self.parameters.rows[..],
            ),
            ("AGENT_ACTIONS", "PackedAction", &self.actions.rows),
            ("AGENTS", "PackedAgent", agents),
        ] {
            let rows = rows.join(",\n    ");
            writeln!(
                code,
                "pub(super) static {name}: &[{kind}] = &[\n    {rows}\n];"
            )?;
        }
        Ok(())
    }
}

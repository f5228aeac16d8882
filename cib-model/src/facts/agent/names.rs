//! Resolves parameter names: aliases, renamed parameters, missing required ones and typos.

use std::cell::LazyCell;

use super::{Agent, AgentParameter};
use crate::facts;
use crate::text::suggest;
use crate::text::suggest::WordSummary;

impl Agent {
    /// Returns the parameter that the agent reads under `name`, which is case-sensitive. Agents built on the
    /// fence-agents library also accept hyphens for underscores (`fencing.py`, `_parse_input_stdin`; tested).
    ///
    /// ```
    /// use cib_model::facts;
    ///
    /// let agent = facts::agent("stonith:fence_virsh").unwrap();
    /// assert_eq!(agent.parameter_for("identity-file").unwrap().name, "identity_file");
    /// assert!(agent.parameter_for("IP").is_none());
    /// ```
    pub fn parameter_for(&self, name: &str) -> Option<&AgentParameter> {
        self.parameter(name).or_else(|| {
            let is_other_spelling = self.uses_fencing_library() && name.contains('-');
            is_other_spelling.then(|| self.parameter(&name.replace('-', "_")))?
        })
    }

    /// Returns the name of a parameter, followed by the names that replaced it, newest last.
    pub fn names_for(&self, name: &str) -> Vec<&str> {
        let Some(written) = self.parameter_for(name) else {
            return Vec::new();
        };
        if written.replaced_by.is_empty() {
            return vec![written.name.as_ref()];
        }
        let mut names = Vec::new();
        let mut open = vec![written];
        while let Some(parameter) = open.pop() {
            if names.contains(&parameter.name.as_ref()) {
                continue;
            }
            names.push(parameter.name.as_ref());
            let newer = parameter.replaced_by.iter();
            open.extend(newer.filter_map(|newer| self.parameter(newer)));
        }
        names
    }

    /// Returns the newest replacement of a parameter, or the parameter itself if it was never renamed.
    pub(crate) fn present<'a>(&'a self, written: &'a AgentParameter) -> &'a AgentParameter {
        if written.replaced_by.is_empty() {
            return written;
        }
        let newest = self.names_for(&written.name).pop();
        let newest = newest.and_then(|name| self.parameter(name));
        newest.unwrap_or(written)
    }

    /// Returns the required parameters that `given` lacks, under their current names. Each entry is a group of
    /// alternatives, of which one must be set.
    ///
    /// ```
    /// use cib_model::facts;
    ///
    /// let agent = facts::agent("stonith:fence_virsh").unwrap();
    /// let missing = agent.missing(["ipaddr", "password"].into_iter());
    /// assert_eq!(missing, [["username"]]);
    /// ```
    pub fn missing<'n>(&self, given: impl Iterator<Item = &'n str>) -> Vec<Vec<&str>> {
        let given: Vec<_> = given.collect();
        // Computed lazily, because most parameters are given under their current names.
        let renamed = LazyCell::new(|| -> Vec<_> {
            given.iter().flat_map(|name| self.names_for(name)).collect()
        });
        let is_given = |name: &str| given.contains(&name) && self.parameter(name).is_some();
        let is_missing = |name: &str| !is_given(name) && !renamed.contains(&name);
        // Skip old names: if the metadata requires one, it also requires the new name.
        let required = self.parameters.iter();
        let required = required
            .filter(|it| it.required && it.replaced_by.is_empty())
            .filter(|it| is_missing(&it.name))
            .map(|parameter| vec![parameter.name.as_ref()]);
        let groups = self
            .one_of
            .iter()
            .filter(|group| group.iter().all(|name| is_missing(name)))
            .map(|group| group.iter().map(AsRef::as_ref).collect());
        required.chain(groups).collect()
    }

    /// Suggests the intended parameter for an unknown name, from the agent's own parameters and Pacemaker's fence
    /// device parameters. Returns the current name of the match, or `None` if `name` is a meta-attribute or an
    /// operation option.
    ///
    /// ```
    /// use cib_model::facts;
    ///
    /// let agent = facts::agent("stonith:fence_virsh").unwrap();
    /// assert_eq!(agent.meant_by("IP"), Some("ip"));
    /// assert_eq!(agent.meant_by("logn"), Some("username"));
    /// assert_eq!(agent.meant_by("hostlist"), Some("pcmk_host_list"));
    /// assert_eq!(agent.meant_by("colour"), None);
    ///
    /// let agent = facts::agent("ocf:heartbeat:gcp-pd-move").unwrap();
    /// assert_eq!(agent.meant_by("disk_nmae"), Some("disk_name"));
    /// assert_eq!(agent.meant_by("disk_zone"), None);
    /// ```
    pub fn meant_by(&self, name: &str) -> Option<&str> {
        let own = || {
            self.parameters
                .iter()
                .map(|parameter| parameter.name.as_ref())
        };
        // cluster-glue agents have their own host list parameters; for other agents, Pacemaker reads the `pcmk_`
        // equivalents.
        let of_cluster = || {
            let all = (self.class() == "stonith").then(facts::fence_parameters);
            let all = all.into_iter().flatten();
            all.filter_map(|name| Some((*name, name.strip_prefix("pcmk")?)))
        };
        let outline = WordSummary::of(name);
        let is_far = |known: &str| {
            let both = outline.zip(WordSummary::of(known));
            both.is_some_and(|(name, known)| name.is_far_from(known))
        };
        if (own().all(is_far) && of_cluster().all(|(_, end)| is_far(end)))
            || facts::meta_attribute(name).is_some()
            || facts::is_option_of_operations(name)
        {
            return None;
        }

        let lower_name = name.to_lowercase();
        let written: String = normalized_chars(&lower_name).collect();
        let is_same = |own: &str| equals_normalized(own, &written);
        if let Some(same) = own().find(|own| is_same(own)) {
            return self.current_name(same);
        }
        if let Some((same, _)) = of_cluster().find(|(_, end)| is_same(end)) {
            return Some(same);
        }

        let lower: Vec<_> = own()
            .map(str::to_lowercase)
            .filter(|own| is_likely_typo(&lower_name, own))
            .collect();
        let current = |near| self.current_name(own().find(|own| own.to_lowercase() == near)?);
        let first = current(suggest(name, lower.iter().map(String::as_str))?);
        // In a tie, the search from the end finds another name: `iport` is as close to `port` as to `ipport`.
        let last = current(suggest(name, lower.iter().rev().map(String::as_str))?);
        first.filter(|_| first == last)
    }

    /// Returns the current name of a parameter that may have been renamed.
    fn current_name(&self, name: &str) -> Option<&str> {
        let written = self.parameter_for(name)?;
        Some(self.present(written).name.as_ref())
    }

    /// Returns whether the agent parses its parameters with `fencing.py`, unlike the fence agents written in C.
    pub(crate) fn uses_fencing_library(&self) -> bool {
        // The library defines this parameter for every agent that uses it.
        self.class() == "stonith" && self.parameter("power_timeout").is_some()
    }
}

/// Returns the characters of a name in lower case, without hyphens and underscores.
fn normalized_chars(name: &str) -> impl Iterator<Item = char> {
    let normalized_chars = name.chars().filter(|letter| !matches!(letter, '-' | '_'));
    normalized_chars.flat_map(char::to_lowercase)
}

/// Returns whether the [`normalized_chars`] of `name` equal `normalized`.
fn equals_normalized(name: &str, normalized: &str) -> bool {
    if !name.is_ascii() {
        return normalized_chars(name).eq(normalized.chars());
    }
    let own = name.bytes().filter(|byte| !matches!(byte, b'-' | b'_'));
    own.map(|byte| byte.to_ascii_lowercase())
        .eq(normalized.bytes())
}

/// Returns whether `written` is a likely typo of `known`. Common leading words are skipped, so that `disk_zone` does
/// not match `disk_name`. The remainders must be similar, or one must contain the other.
fn is_likely_typo(written: &str, known: &str) -> bool {
    let is_dash = |letter: char| matches!(letter, '-' | '_');
    let mut written_words = written.split(is_dash).peekable();
    let mut known_words = known.split(is_dash).peekable();
    while written_words.peek().is_some() && written_words.peek() == known_words.peek() {
        written_words.next();
        known_words.next();
    }
    let rest = |words: &mut dyn Iterator<Item = &str>| words.collect::<Vec<_>>().join("_");
    let written = rest(&mut written_words);
    let known = rest(&mut known_words);
    known.contains(&written)
        || written.contains(&known)
        || suggest(&written, std::iter::once(known.as_str())).is_some()
}

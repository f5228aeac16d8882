//! By which names an agent knows its parameters, and which of them it needs.

use std::cell::LazyCell;

use super::{Agent, AgentParameter};
use crate::facts;
use crate::text::suggest;
use crate::text::suggest::Outline;

impl Agent {
    /// The parameter that the agent takes a name for. Case counts. Agents that are made with the library of fence-agents
    /// take minus signs for underscores (`fencing.py`, `_parse_input_stdin`; tried).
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
            let is_other_spelling = self.is_made_with_fencing_library() && name.contains('-');
            is_other_spelling.then(|| self.parameter(&name.replace('-', "_")))?
        })
    }

    /// The names that a parameter goes by: its own, and those that took its place, the newest last.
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

    /// The parameter that a parameter is called by now: itself, where nothing took its place.
    pub(crate) fn present<'a>(&'a self, written: &'a AgentParameter) -> &'a AgentParameter {
        if written.replaced_by.is_empty() {
            return written;
        }
        let newest = self.names_for(&written.name).pop();
        let newest = newest.and_then(|name| self.parameter(name));
        newest.unwrap_or(written)
    }

    /// The groups of parameters of which it needs one, where none of these names is one of them; the new names.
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
        // Most are given by the names that they have now.
        let renamed = LazyCell::new(|| -> Vec<_> {
            given.iter().flat_map(|name| self.names_for(name)).collect()
        });
        let is_given = |name: &str| given.contains(&name) && self.parameter(name).is_some();
        let is_missing = |name: &str| !is_given(name) && !renamed.contains(&name);
        // Where the metadata requires an old name, it requires the new one as well.
        let required = self.parameters.iter();
        let required = required.filter(|it| it.required && it.replaced_by.is_empty());
        let required = required.filter(|it| is_missing(&it.name));
        let required = required.map(|parameter| vec![parameter.name.as_ref()]);
        let groups = self.one_of.iter();
        let groups = groups.filter(|group| group.iter().all(|name| is_missing(name)));
        let groups = groups.map(|group| group.iter().map(AsRef::as_ref).collect());
        required.chain(groups).collect()
    }

    /// The parameter that a name which is none was probably meant to be, of the agent's own or of those that the cluster
    /// reads for it; under its present name. None for what is the name of something else.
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
        // Agents of cluster-glue name hosts in parameters of their own; for others Pacemaker reads them.
        let of_cluster = || {
            let all = (self.class() == "stonith").then(facts::fence_parameters);
            let all = all.into_iter().flatten();
            all.filter_map(|name| Some((*name, name.strip_prefix("pcmk")?)))
        };
        let outline = Outline::of(name);
        let is_far = |known: &str| {
            let both = outline.zip(Outline::of(known));
            both.is_some_and(|(name, known)| name.is_far_from(known))
        };
        if own().all(is_far) && of_cluster().all(|(_, end)| is_far(end))
            || facts::meta_attribute(name).is_some()
            || facts::is_option_of_operations(name)
        {
            return None;
        }
        let lower_name = name.to_lowercase();
        let written: String = letters(&lower_name).collect();
        let is_same = |own: &str| has_letters(own, &written);
        if let Some(same) = own().find(|own| is_same(own)) {
            return self.present_name(same);
        }
        if let Some((same, _)) = of_cluster().find(|(_, end)| is_same(end)) {
            return Some(same);
        }
        let lower = own().map(str::to_lowercase);
        let lower: Vec<_> = lower
            .filter(|own| is_one_word_off(&lower_name, own))
            .collect();
        let near = suggest(name, lower.iter().map(String::as_str))?;
        let same = own().find(|own| own.to_lowercase() == near)?;
        self.present_name(same)
    }

    /// What a parameter is called now.
    fn present_name(&self, name: &str) -> Option<&str> {
        let written = self.parameter_for(name)?;
        Some(self.present(written).name.as_ref())
    }

    /// Whether it is one of the agents that have `fencing.py` read their parameters, and not one that is written in C.
    fn is_made_with_fencing_library(&self) -> bool {
        // A parameter of the library: all agents have it that are made with it.
        self.class() == "stonith" && self.parameter("power_timeout").is_some()
    }
}

/// The letters of a name in lower case, without dashes.
fn letters(name: &str) -> impl Iterator<Item = char> {
    let letters = name.chars().filter(|letter| !matches!(letter, '-' | '_'));
    letters.flat_map(char::to_lowercase)
}

/// Whether these are the [`letters`] of a name.
fn has_letters(name: &str, these: &str) -> bool {
    if !name.is_ascii() {
        return letters(name).eq(these.chars());
    }
    let own = name.bytes().filter(|byte| !matches!(byte, b'-' | b'_'));
    own.map(|byte| byte.to_ascii_lowercase()).eq(these.bytes())
}

/// Whether a slip may have made one of the other: the words that both begin with say nothing of the rest, so that
/// `disk_zone` is not `disk_name`. The rest may be a part of the other's.
fn is_one_word_off(written: &str, known: &str) -> bool {
    let is_dash = |letter: char| matches!(letter, '-' | '_');
    let mut written_words = written.split(is_dash).peekable();
    let mut known_words = known.split(is_dash).peekable();
    while written_words.peek().is_some() && written_words.peek() == known_words.peek() {
        written_words.next();
        known_words.next();
    }
    let rest = |words: &mut dyn Iterator<Item = &str>| words.collect::<Vec<_>>().join("_");
    let (written, known) = (rest(&mut written_words), rest(&mut known_words));
    known.contains(&written)
        || written.contains(&known)
        || suggest(&written, std::iter::once(known.as_str())).is_some()
}

//! Finds the mistake in a host list or host map, and the entries that its author intended.

use std::ops::Range;

use cib_model::Version;
use cib_model::cluster::{
    host_domain_entries, host_map_entries, host_map_has_escapes, is_host_list_character,
};
use foldhash::HashSet;

/// Straight and typographic quotation marks.
pub(crate) const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];

/// The characters between a node and its plug.
const COLONS: [char; 2] = [':', '='];

/// The format of a parameter that lists targets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Syntax {
    /// `pcmk_host_list`: `node1 node2`.
    Names,
    /// `pcmk_host_map`: `node1:plug1;node2:plug2`.
    Map,
    /// The `hostlist` of `external/libvirt`: `node1:vm1,node2`.
    Domains,
    /// The `HOSTLIST` of `external/vcenter`: `node1=vm1;node2`.
    Machines,
}

/// The best explanation of a malformed value. One rule reports each kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mistake {
    Quotes,
    /// `;`, `=` or another character that is used as a separator in a `hostlist`.
    Separator,
    /// `node1: vm1` in a `hostlist`.
    DetachedDomain,
    /// `node1:x:vm1` in a `hostlist`.
    ExtraColon,
    /// `node1:1,node2:2` in a map.
    Comma,
    /// `:1` in a map.
    NoNode,
    /// `node1` in a map.
    NoPlug,
    /// `node1:1:node2:2` in a map, if the release then loses the first node.
    JoinedEntries,
    /// A word of `pcmk_host_list` that Pacemaker truncates or ignores.
    Cut,
    /// `vm1:node1`.
    Reversed,
    /// `Node1` in a `hostlist`.
    UpperCase,
}

/// A node and its plug or domain, if the entry has one.
pub(super) type Entry = (String, Option<String>);

impl Syntax {
    /// Returns the syntax error that explains the most, with its byte range.
    pub(super) fn error(self, text: &str, version: Version) -> Option<(Mistake, Range<usize>)> {
        if let Some((at, mark)) = text.match_indices(QUOTES).next() {
            return Some((Mistake::Quotes, at..at + mark.len()));
        }
        match self {
            Self::Names => names_error(text),
            Self::Map => map_error(text, version),
            Self::Domains => domains_error(text),
            Self::Machines => machines_error(text),
        }
    }

    /// Reads a value with any separators, spaces next to colons, quotation marks, and the brackets of a list from a
    /// template. Returns `None` if an entry is incomplete or has more than one reading.
    pub(super) fn intended_entries(self, text: &str) -> Option<Vec<Entry>> {
        let text = text.replace(QUOTES, " ");
        let text = text.trim();
        let enclosed = text.strip_prefix(['[', '{']);
        let enclosed = enclosed.and_then(|rest| rest.strip_suffix([']', '}']));
        let parts = enclosed.unwrap_or(text).split(COLONS).map(str::trim);

        let text = parts.collect::<Vec<_>>().join(":");
        let mut entries: Vec<Entry> = Vec::new();
        for word in text.split(|c: char| c == ';' || c.is_whitespace()) {
            let pieces = word.split(',').filter(|piece| !piece.is_empty());
            for (at, piece) in pieces.enumerate() {
                match (piece.split_once(':'), entries.last_mut()) {
                    (Some((host, plug)), _) => {
                        let plug = plug.trim_start_matches(':');
                        entries.push((host.to_owned(), Some(plug.to_owned())));
                    }
                    // A node with two power supplies: `node1:1,2`.
                    (None, Some((_, Some(plug)))) if self == Self::Map && at > 0 => {
                        plug.extend([",", piece]);
                    }
                    (None, _) => entries.push((piece.to_owned(), None)),
                }
            }
        }

        let mut seen = HashSet::default();
        entries.retain(|entry| seen.insert(entry.clone()));
        let is_complete = !entries.is_empty() && entries.iter().all(|it| self.accepts(it));
        // The name of a machine may have spaces: `node1:my vm`.
        let with_plug = entries.iter().filter(|(_, plug)| plug.is_some()).count();
        if self == Self::Machines && (1..entries.len()).contains(&with_plug) {
            return None;
        }
        is_complete.then_some(entries)
    }

    fn accepts(self, (host, plug): &Entry) -> bool {
        let is_plain = |plug: &str| !plug.is_empty() && !plug.contains([':', '\\']);
        let has_valid_plug = match plug {
            Some(plug) => self != Self::Names && is_plain(plug),
            None => self != Self::Map,
        };
        has_valid_plug && !host.is_empty() && is_read_unchanged(host)
    }

    /// Writes the entry for a node and its plug.
    pub(crate) fn pair(self, node: &str, plug: &str) -> String {
        let sign = if self == Self::Machines { '=' } else { ':' };
        format!("{node}{sign}{plug}")
    }

    /// Writes entries with the separators of this syntax.
    pub(super) fn write(self, entries: &[Entry]) -> String {
        let words = entries.iter().map(|(host, plug)| {
            let node = match self {
                Self::Domains | Self::Machines => host.to_ascii_lowercase(),
                Self::Names | Self::Map => host.clone(),
            };
            // An entry without a colon also names the domain, and domain names are case-sensitive.
            match plug.as_ref().or(Some(host).filter(|host| **host != node)) {
                Some(plug) => self.pair(&node, plug),
                None => node,
            }
        });
        words.collect::<Vec<_>>().join(match self {
            Self::Names => " ",
            Self::Map | Self::Machines => ";",
            Self::Domains => ",",
        })
    }
}

fn names_error(text: &str) -> Option<(Mistake, Range<usize>)> {
    let mut words = words(text, |c| matches!(c, ',' | ';') || c.is_ascii_whitespace());
    let (_, range) = words.find(|(word, _)| !is_read_unchanged(word))?;
    Some((Mistake::Cut, range))
}

/// Returns whether Pacemaker reads a word of a host list as the name of a node.
fn is_read_unchanged(word: &str) -> bool {
    let is_skipped = word.eq_ignore_ascii_case("on") || word.eq_ignore_ascii_case("off");
    word.chars().all(is_host_list_character) && !is_skipped && !causes_line_skip(word)
}

/// Returns whether Pacemaker ignores the line of a host list that contains this word.
pub(crate) fn causes_line_skip(word: &str) -> bool {
    word.contains("invalid") || word.contains("variable")
}

fn domains_error(text: &str) -> Option<(Mistake, Range<usize>)> {
    if let Some(at) = text.find([';', '=']) {
        return Some((Mistake::Separator, at..at + 1));
    }

    let entries = host_domain_entries(text);
    if let Some(entry) = entries.iter().find(|entry| entry.is_cut()) {
        return Some((Mistake::DetachedDomain, entry.range.clone()));
    }

    let stray = entries.iter().find_map(|entry| {
        // The name of a domain can have any character, so check only up to the last colon.
        let end = entry
            .plug_range()
            .map_or(entry.range.end, |plug| plug.start);
        let is_stray = |c: char| c != ':' && !c.is_alphanumeric() && !is_host_list_character(c);
        let (at, sign) = text[entry.range.start..end]
            .match_indices(is_stray)
            .next()?;
        Some(entry.range.start + at..entry.range.start + at + sign.len())
    });
    if let Some(range) = stray {
        return Some((Mistake::Separator, range));
    }

    let mut ranges = entries.into_iter().map(|entry| entry.range);
    let range = ranges.find(|range| text[range.clone()].matches(':').count() > 1)?;
    Some((Mistake::ExtraColon, range))
}

fn machines_error(text: &str) -> Option<(Mistake, Range<usize>)> {
    for (word, range) in words(text, |c| c == ';').filter(|(word, _)| !word.trim().is_empty()) {
        let (host, machine) = word.split_once('=').unwrap_or((word, ""));
        let at = if let Some(at) = host.find(|c: char| c.is_ascii() && !is_host_list_character(c)) {
            at
        } else if let Some(second) = machine.find('=') {
            // `node1=vm1,node2=vm2`
            host.len() + 1 + machine[..second].find([',', ' ', ':']).unwrap_or(second)
        } else if machine.starts_with(' ') {
            host.len() + 1
        } else if machine.ends_with(' ') {
            word.len() - 1
        } else {
            continue;
        };
        return Some((Mistake::Separator, range.start + at..range.start + at + 1));
    }
    None
}

fn map_error(text: &str, version: Version) -> Option<(Mistake, Range<usize>)> {
    let mut is_escaped = false;
    let is_separator = |c: char| {
        let is_literal = is_escaped;
        is_escaped = c == '\\' && !is_literal && host_map_has_escapes(version);
        !is_literal && (c == ';' || c.is_ascii_whitespace())
    };
    words(text, is_separator).find_map(|(word, range)| match word.split_once(COLONS) {
        Some(("", _)) => Some((Mistake::NoNode, range)),
        None | Some((_, "")) => Some((Mistake::NoPlug, range)),
        Some((host, plug)) => {
            if let Some(at) = separating_comma(word, host.len()) {
                return Some((Mistake::Comma, range.start + at..range.start + at + 1));
            }
            let is_kept = || {
                host_map_entries(word, version)
                    .iter()
                    .any(|it| it.host == host)
            };
            (plug.contains(COLONS) && !is_kept()).then_some((Mistake::JoinedEntries, range))
        }
    })
}

/// Returns the offset of a comma in a map entry that does not separate two plugs of one node.
fn separating_comma(entry: &str, colon: usize) -> Option<usize> {
    entry.match_indices(',').map(|(at, _)| at).find(|at| {
        let next = entry[at + 1..].split(',').next().unwrap_or_default();
        *at < colon || next.is_empty() || next.contains(COLONS)
    })
}

/// Splits a text at ASCII separators, and returns each word with its byte range.
fn words(
    text: &str,
    is_separator: impl FnMut(char) -> bool,
) -> impl Iterator<Item = (&str, Range<usize>)> {
    let mut start = 0;
    let words = text.split(is_separator).map(move |word| {
        let range = start..start + word.len();
        start = range.end + 1;
        (word, range)
    });
    words.filter(|(word, _)| !word.is_empty())
}

//! Parses the host lists and host maps of fence devices exactly as the fencer and the agents do.

use std::ops::Range;

use crate::value::Version;

/// One entry of a host list or host map.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HostEntry<'t> {
    /// The node name, as the fencer or agent parses it.
    pub host: &'t str,
    /// The agent's name for the node, such as a port or a domain, if the entry has one.
    pub plug: Option<&'t str>,
    /// The byte range of the node name in the text.
    pub host_range: Range<usize>,
    /// The byte range of the whole entry.
    pub range: Range<usize>,
}

impl HostEntry<'_> {
    /// Returns whether one side of the entry's colon is empty, as when a space separates host and domain.
    pub fn is_cut(&self) -> bool {
        self.host.is_empty() || self.plug == Some("")
    }

    /// Returns the byte range of the plug, which ends the entry in every list format.
    pub fn plug_range(&self) -> Option<Range<usize>> {
        Some(self.range.end - self.plug?.len()..self.range.end)
    }
}

/// Parses a `pcmk_host_list`: names separated by commas, semicolons or whitespace (`stonith__parse_targets` in
/// `lib/fencing/st_client.c`).
///
/// A name ends at the first character that is not a letter, digit, `_`, `-` or `.`. The names `on` and `off` are
/// skipped, as is any line that contains `invalid` or `variable`.
pub fn host_list_entries(text: &str) -> Vec<HostEntry<'_>> {
    iter_host_list(text).collect()
}

/// Like [`host_list_entries`], but returns an iterator.
pub(in crate::cluster) fn iter_host_list(text: &str) -> impl Iterator<Item = HostEntry<'_>> {
    let lines = text
        .split('\n')
        .flat_map(|line| line.split("\\n"))
        .filter(|line| !line.contains("invalid") && !line.contains("variable"));
    lines.flat_map(split_words).filter_map(move |(word, host)| {
        let skipped =
            host.is_empty() || host.eq_ignore_ascii_case("on") || host.eq_ignore_ascii_case("off");
        (!skipped).then(|| HostEntry {
            host,
            plug: None,
            host_range: subslice_range(text, host),
            range: subslice_range(text, word),
        })
    })
}

/// Splits a line of a host list into words, each with its valid name prefix.
fn split_words(mut line: &str) -> impl Iterator<Item = (&str, &str)> {
    let is_separator = |byte: u8| matches!(byte, b',' | b';') || byte.is_ascii_whitespace();
    std::iter::from_fn(move || {
        line = &line[line.bytes().position(|byte| !is_separator(byte))?..];
        let is_of_name = |byte: &u8| is_host_list_character((*byte).into());
        let name = line.bytes().take_while(is_of_name).count();
        let cut = line[name..].bytes().take_while(|byte| !is_separator(*byte));
        let word;
        (word, line) = line.split_at(name + cut.count());
        Some((word, &word[..name]))
    })
}

/// Parses a `pcmk_host_map`: `node:plug` or `node=plug` entries separated by semicolons or spaces (`build_port_aliases`
/// in `daemons/fenced/fenced_commands.c`).
///
/// A comma is part of the plug. Up to Pacemaker 3.0.1, the node is the text between the previous separator, `:` or `=`
/// and the entry's last `:` or `=`. So 2.1.5 parses `a:1,b:2` as the node `1,b` with the plug `2`. It also accepts an
/// empty plug, and a backslash escapes the next character.
pub fn host_map_entries(text: &str, version: Version) -> Vec<HostEntry<'_>> {
    if version < NEW_PARSER_SINCE {
        return parse_legacy_host_map(text, host_map_has_escapes(version));
    }
    let words = text.split([';', ' ', '\t']);
    let entry = |word| {
        let (host, plug) = str::split_once(word, [':', '='])?;
        let is_whole = !host.is_empty() && !plug.is_empty();
        is_whole.then(|| HostEntry {
            host,
            plug: Some(plug),
            host_range: subslice_range(text, host),
            range: subslice_range(text, word),
        })
    };
    words.filter_map(entry).collect()
}

/// The first release in which a backslash in a host map escapes the next character.
const ESCAPES_SINCE: Version = Version::new(2, 1, 2);
/// The first release in which a backslash is literal again, and the plug starts after the first `:` or `=`, not the
/// last.
const NEW_PARSER_SINCE: Version = Version::new(3, 0, 2);

/// Returns the plug that a `pcmk_host_map` has for a node, with its escapes.
pub fn mapped_plug<'t>(map: &'t str, node: &str, version: Version) -> Option<&'t str> {
    let mut entries = host_map_entries(map, version).into_iter();
    entries
        .rfind(|entry| entry.host.eq_ignore_ascii_case(node))?
        .plug
}

/// Returns whether this release treats a backslash in `pcmk_host_map` as an escape character.
pub fn host_map_has_escapes(version: Version) -> bool {
    (ESCAPES_SINCE..NEW_PARSER_SINCE).contains(&version)
}

fn parse_legacy_host_map(text: &str, escapes: bool) -> Vec<HostEntry<'_>> {
    let mut entries = Vec::new();
    // The start of the current entry, the start of its current part, and the node's range once its `:` or `=` is seen.
    let mut entry = 0;

    let mut part = 0;
    let mut node = None;
    let mut characters = text.char_indices().chain([(text.len(), ';')]);
    while let Some((at, c)) = characters.next() {
        match c {
            '\\' if escapes => {
                characters.next();
            }
            ':' | '=' => {
                if at > part {
                    node = Some(part..at);
                }
                part = at + 1;
            }
            ';' | ' ' | '\t' => {
                if let Some(host_range) = node.take() {
                    entries.push(HostEntry {
                        host: &text[host_range.clone()],
                        plug: Some(&text[part..at]),
                        host_range,
                        range: entry..at,
                    });
                }
                part = at + 1;
                entry = part;
            }
            _ => {}
        }
    }
    entries
}

/// Parses the `hostlist` of `external/libvirt`: `host[:domain]` entries separated by whitespace or commas.
///
/// The host ends at the first colon, and the domain starts after the last one (tested with cluster-glue 1.0.12).
pub fn host_domain_entries<'t>(text: &'t str) -> Vec<HostEntry<'t>> {
    let words = text.split(|c: char| c == ',' || c.is_ascii_whitespace());
    let entry = |word: &'t str| {
        let host = word.split(':').next().unwrap_or(word);
        HostEntry {
            host,
            plug: word.rsplit_once(':').map(|(_, domain)| domain),
            host_range: subslice_range(text, host),
            range: subslice_range(text, word),
        }
    };
    words.filter(|word| !word.is_empty()).map(entry).collect()
}

/// Parses the `HOSTLIST` of `external/vcenter`: `host[=machine]` entries separated by semicolons.
///
/// Spaces are part of the names, and the agent drops everything after a second `=`.
pub fn host_machine_entries(text: &str) -> Vec<HostEntry<'_>> {
    let mut entries = Vec::new();
    for word in text.split(';').filter(|word| !word.trim().is_empty()) {
        let mut parts = word.split('=');
        let host = parts.next().unwrap_or(word);
        let plug = parts.next().filter(|plug| !plug.is_empty());
        let host_range = subslice_range(text, host);
        let range = host_range.start..subslice_range(text, plug.unwrap_or(host)).end;
        entries.push(HostEntry {
            host,
            plug,
            host_range,
            range,
        });
    }
    entries
}

/// Returns the byte range of `part` within `text`. `part` must be a slice of `text`.
fn subslice_range(text: &str, part: &str) -> Range<usize> {
    let start = part.as_ptr() as usize - text.as_ptr() as usize;
    start..start + part.len()
}

/// Returns whether `pcmk_host_list` allows this character in a name. Any other character truncates the name.
pub fn is_host_list_character(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.')
}

#[cfg(test)]
mod tests {
    use super::*;

    const OLD: Version = Version::new(2, 1, 5);
    const NEW: Version = Version::new(3, 0, 2);

    fn pairs<'t>(entries: &[HostEntry<'t>]) -> Vec<(&'t str, Option<&'t str>)> {
        entries
            .iter()
            .map(|entry| (entry.host, entry.plug))
            .collect()
    }

    fn hosts<'t>(entries: &[HostEntry<'t>]) -> Vec<&'t str> {
        entries.iter().map(|entry| entry.host).collect()
    }

    #[test]
    fn host_lists_accept_several_separators() {
        let text = "a,b;c d\te\\nf\ng";
        assert_eq!(
            hosts(&host_list_entries(text)),
            ["a", "b", "c", "d", "e", "f", "g"]
        );
    }

    #[test]
    fn host_lists_truncate_names_at_invalid_characters() {
        let entries = host_list_entries("\"a b=x on OFF c.d-e_f");
        assert_eq!(hosts(&entries), ["b", "c.d-e_f"]);
        assert_eq!(entries[0].range, 3..6);
        assert_eq!(entries[0].host_range, 3..4);
        assert_eq!(hosts(&host_list_entries("a invalid\nb")), ["b"]);
    }

    #[test]
    fn host_maps_split_at_semicolons_and_blanks() {
        let text = "a:1; b=2 c:3,4";
        let expected = [("a", Some("1")), ("b", Some("2")), ("c", Some("3,4"))];
        assert_eq!(pairs(&host_map_entries(text, OLD)), expected);
        assert_eq!(pairs(&host_map_entries(text, NEW)), expected);
        assert!(host_map_entries("a;b:;:c", NEW).is_empty());
    }

    #[test]
    fn older_releases_accept_empty_plugs_and_escapes() {
        let pair = |text| pairs(&host_map_entries(text, OLD));
        assert_eq!(pair("a;b:;:c"), [("b", Some(""))]);
        assert_eq!(pair("a: 1"), [("a", Some(""))]);
        assert_eq!(pair("a::1"), [("a", Some("1"))]);
        assert_eq!(pair(r"a:1\;b"), [("a", Some(r"1\;b"))]);
        assert_eq!(pair(r"a:1\"), []);
        let older = Version::new(2, 1, 1);
        assert_eq!(
            pairs(&host_map_entries(r"a:1\;b", older)),
            [("a", Some(r"1\"))]
        );
    }

    #[test]
    fn a_comma_in_a_host_map_depends_on_the_release() {
        assert_eq!(
            pairs(&host_map_entries("a:1,b:2", OLD)),
            [("1,b", Some("2"))]
        );
        assert_eq!(
            pairs(&host_map_entries("a:1,b:2", NEW)),
            [("a", Some("1,b:2"))]
        );
    }

    #[test]
    fn host_domains_split_at_blanks_and_commas() {
        let entries = host_domain_entries("a:ct1, b:x:ct2  c a;d:e");
        let expected = [
            ("a", Some("ct1")),
            ("b", Some("ct2")),
            ("c", None),
            ("a;d", Some("e")),
        ];
        assert_eq!(pairs(&entries), expected);
        assert_eq!(entries[1].range, 7..14);
    }
}

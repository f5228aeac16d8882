//! `ha.txt` of supportconfig: a text that holds the output of commands and whole files, each under a heading.
//!
//! ```text
//! #==[ Command ]======================================#
//! # /usr/sbin/cibadmin -Q
//! <cib epoch="3" ...
//! ```

use std::ops::Range;

use cib_model::SourceFile;

use super::member::Role;

/// How a heading begins.
const HEADING: &str = "#==[ ";

/// Whether a text has such headings.
pub(super) fn recognises(text: &[u8]) -> bool {
    let mut headings = memchr::memmem::find_iter(text, HEADING);
    headings.any(|at| text[..at].last().is_none_or(|before| *before == b'\n'))
}

/// The parts that tell of the cluster. Each is a text in which the rest is blank, so that its places are those of the whole.
pub(super) fn parts(whole: &SourceFile) -> Vec<(Role, SourceFile)> {
    let text = whole.text();
    let blocks = blocks(text);
    let parts = blocks.filter_map(|(kind, name, body)| {
        let role = role(kind, name)?;
        Some((role, whole.with_text(alone(text, body))))
    });
    parts.collect()
}

/// What stands under a heading. Earlier versions of the CIB stand there too.
fn role(kind: &str, name: &str) -> Option<Role> {
    let program = || name.rsplit('/').next().unwrap_or_default();
    match kind {
        "Command" if program().starts_with("cibadmin -Q") => Some(Role::LiveCib),
        "Command" if program() == "crm configure show" => Some(Role::Text),
        "Configuration File" if name.ends_with("/cib.xml") => Some(Role::Cib),
        "Configuration File" if name.ends_with("/corosync.conf") => Some(Role::Corosync),
        _ => None,
    }
}

/// The kind, the name and the place of each block.
fn blocks(text: &str) -> impl Iterator<Item = (&str, &str, Range<usize>)> {
    let starts = text
        .match_indices(HEADING)
        .map(|(at, _)| at)
        .filter(|at| *at == 0 || text.as_bytes()[at - 1] == b'\n');
    let mut starts = starts.peekable();
    std::iter::from_fn(move || {
        let start = starts.next()?;
        let end = starts.peek().copied().unwrap_or(text.len());
        Some(start..end)
    })
    .filter_map(|block| {
        let start = block.start + HEADING.len();
        let (heading, rest) = text[start..block.end].split_once('\n')?;
        let (name, _) = rest.split_once('\n')?;
        let kind = heading.split(" ]").next()?;
        let body = start + heading.len() + name.len() + 2;
        let name = name.strip_prefix('#')?.trim();
        Some((kind, name, body..block.end))
    })
}

/// A part of a text, with a blank for each byte before it.
fn alone(text: &str, mut part: Range<usize>) -> String {
    // An XML declaration is right in the first line only.
    let body = &text[part.clone()];
    if body.trim_start().starts_with("<?xml")
        && let Some(end) = body.find("?>")
    {
        part.start += end + "?>".len();
    }
    let before = text[..part.start].bytes();
    let blank = before.map(|byte| if byte == b'\n' { '\n' } else { ' ' });
    let mut alone = String::with_capacity(part.end);
    alone.extend(blank);
    alone.push_str(&text[part]);
    alone
}

#[cfg(test)]
mod tests {
    use super::*;

    const HA: &str = "\
====
 Supportconfig ü

#==[ Command ]======================================#
# /usr/sbin/cibadmin -Q
<cib epoch=\"3\"/>

#==[ Configuration File ]===========================#
# /var/lib/pacemaker/cib/cib-1.raw
<cib epoch=\"1\"/>

#==[ Configuration File ]===========================#
# /var/lib/pacemaker/cib/cib.xml
<?xml version=\"1.0\"?>
<cib epoch=\"2\"/>

#==[ Configuration File ]===========================#
# /etc/corosync/corosync.conf
totem {
}
";

    #[test]
    fn each_part_is_where_it_was() {
        let whole = SourceFile::new("ha.txt", HA);
        assert!(recognises(HA.as_bytes()));
        let parts = parts(&whole);
        let found: Vec<_> = parts
            .iter()
            .map(|(role, part)| {
                let text = part.content().lines().next().unwrap();
                let at = u32::try_from(part.text().len() - part.content().len()).unwrap();
                assert!(HA[at as usize..].starts_with(text), "{text}");
                (*role, text, part.position(at).line)
            })
            .collect();
        let expected = [
            (Role::LiveCib, "<cib epoch=\"3\"/>", 6),
            (Role::Cib, "<cib epoch=\"2\"/>", 15),
            (Role::Corosync, "totem {", 19),
        ];
        assert_eq!(found, expected);
    }

    #[test]
    fn what_has_no_such_headings_is_something_else() {
        for text in ["", "# notes\n", "<cib/>\n", "x #==[ Command ]==#\n"] {
            assert!(!recognises(text.as_bytes()), "{text}");
            assert!(parts(&SourceFile::new("", text)).is_empty());
        }
        let cut = SourceFile::new("", "#==[ Command ]==#\n# /usr/sbin/cibadmin -Q");
        assert!(parts(&cut).is_empty());
    }
}

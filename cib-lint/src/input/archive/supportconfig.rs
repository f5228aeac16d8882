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
pub(super) fn recognises(bytes: &[u8]) -> bool {
    let text = decode(bytes);
    let mut headings = memchr::memmem::find_iter(text.as_bytes(), HEADING);
    headings.any(|at| at == 0 || text.as_bytes()[at - 1] == b'\n')
}

/// Decodes the file without ever failing: the logs in it can have any bytes, such as the zeros that a power failure leaves.
pub(super) fn decode(bytes: &[u8]) -> String {
    let utf16 = |rest: &[u8], unit: fn([u8; 2]) -> u16| {
        let units: Vec<_> = rest.as_chunks().0.iter().copied().map(unit).collect();
        String::from_utf16_lossy(&units)
    };
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => {
            let mut text = String::with_capacity(rest.len());
            for chunk in rest.utf8_chunks() {
                text.push_str(chunk.valid());
                text.extend(chunk.invalid().iter().copied().map(char::from));
            }
            text
        }
    };
    // XML forbids this character too, so that zeros within the CIB are still reported.
    text.replace('\0', "\u{1}")
}

/// The parts that tell of the cluster. Each is a text in which the rest is blank, so that its places are those of the whole.
pub(super) fn parts(whole: &SourceFile) -> impl Iterator<Item = (Role, SourceFile)> {
    let text = whole.text();
    blocks(text).filter_map(|(kind, name, body)| {
        let role = role(kind, name)?;
        Some((role, whole.with_text(alone(text, body))))
    })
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
        let parts: Vec<_> = parts(&whole).collect();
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
            assert!(parts(&SourceFile::new("", text)).next().is_none());
        }
        let cut = SourceFile::new("", "#==[ Command ]==#\n# /usr/sbin/cibadmin -Q");
        assert!(parts(&cut).next().is_none());
    }
}

//! Parses supportconfig's `ha.txt`, which contains command output and whole files, each under a heading.
//!
//! ```text
//! #==[ Command ]======================================#
//! # /usr/sbin/cibadmin -Q
//! <cib epoch="3" ...
//! ```

use std::ops::Range;

use cib_model::SourceFile;
use cib_model::internal::decode_lossy;

use super::member::Role;
use crate::input::host;

/// The prefix of a heading.
const HEADING: &str = "#==[ ";

/// Returns whether a text has supportconfig headings.
pub(super) fn has_headings(bytes: &[u8]) -> bool {
    // This runs for every input, and most need not be decoded.
    if !bytes.contains(&b'#') || !bytes.contains(&b'[') {
        return false;
    }
    let whole = decode("", bytes);
    let text = whole.text();
    let mut headings = memchr::memmem::find_iter(text.as_bytes(), HEADING);
    headings.any(|at| at == 0 || text.as_bytes()[at - 1] == b'\n')
}

/// Decodes the file without ever failing: the logs in it can have any bytes, such as the zeros that a power failure leaves.
pub(super) fn decode(name: &str, bytes: &[u8]) -> SourceFile {
    let whole = decode_lossy(name, bytes);
    let text = whole.text().trim_start_matches('\u{feff}');
    // XML forbids this character too, so that zeros within the CIB are still reported.
    whole.with_text(text.replace('\0', "\u{1}"))
}

/// Returns the blocks that describe the cluster. Each is padded with whitespace, so that its positions are those in the
/// whole file.
pub(super) fn parts(whole: &SourceFile) -> impl Iterator<Item = (Role, SourceFile)> {
    let text = whole.text();
    blocks(text).filter_map(|(kind, name, body)| {
        let role = role(kind, name)?;
        Some((role, whole.with_text(pad_to_original_offset(text, body))))
    })
}

/// Returns the role of the block under a heading, or `None` for other blocks, such as earlier versions of the CIB.
fn role(kind: &str, name: &str) -> Option<Role> {
    let command_line = || name.rsplit('/').next().unwrap_or_default();
    match kind {
        "Command" if command_line().starts_with("cibadmin -Q") => Some(Role::LiveCib),
        "Command" if command_line() == "crm configure show" => Some(Role::CrmOrPcs),
        "Configuration File" if name.ends_with("/cib.xml") => Some(Role::Cib),
        "Configuration File" if name.ends_with("/corosync.conf") => Some(Role::Corosync),
        "Command" if name.contains("sbd -d") && name.ends_with(" dump") => Some(Role::Host),
        "Command" if name.contains("systemctl") && name.contains("list-unit-files") => {
            Some(Role::Host)
        }
        // The name of a unit is in the heading, which is not a part of the block.
        "Configuration File" if host::is_usual_path(name) && !name.contains("/systemd/") => {
            Some(Role::Host)
        }
        _ => None,
    }
}

/// Returns the kind, the name and the byte range of each block.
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

/// Returns a part of a text, preceded by whitespace that preserves its byte offset and line number.
fn pad_to_original_offset(text: &str, mut part: Range<usize>) -> String {
    // An XML declaration is valid only at the start of a file, so blank it too.
    let body = &text[part.clone()];
    if body.trim_start().starts_with("<?xml")
        && let Some(end) = body.find("?>")
    {
        part.start += end + "?>".len();
    }
    let before = text[..part.start].bytes();
    let blank = before.map(|byte| if byte == b'\n' { '\n' } else { ' ' });
    let mut padded = String::with_capacity(part.end);
    padded.extend(blank);
    padded.push_str(&text[part]);
    padded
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
    fn parts_keep_their_original_positions() {
        let whole = SourceFile::new("ha.txt", HA);
        assert!(has_headings(HA.as_bytes()));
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
    fn ignores_text_without_headings() {
        for text in ["", "# notes\n", "<cib/>\n", "x #==[ Command ]==#\n"] {
            assert!(!has_headings(text.as_bytes()), "{text}");
            assert!(parts(&SourceFile::new("", text)).next().is_none());
        }
        let cut = SourceFile::new("", "#==[ Command ]==#\n# /usr/sbin/cibadmin -Q");
        assert!(parts(&cut).next().is_none());
    }
}

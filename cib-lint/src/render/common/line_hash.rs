//! The hash by which GitHub recognizes a line after it has moved.
//!
//! It is computed like the action `upload-sarif` does for reports that lack it
//! (<https://github.com/github/codeql-action/blob/main/src/fingerprints.ts>). A report that is uploaded in another way,
//! or is not about a file of the repository, would otherwise have none.

use cib_model::SourceFile;
use cib_model::secrets::masked_text;
use foldhash::HashMap;

/// The name of the fingerprint; GitHub reads no other.
pub(crate) const NAME: &str = "primaryLocationLineHash";

/// The number of characters that are hashed from the start of a line, continuing into the next lines.
const WINDOW: usize = 100;
const BASE: u64 = 37;
/// The marker after the last character. Zeros follow it.
const END: u16 = u16::MAX;

/// The hash of each line of a text. `None` if the hash would cover a secret: anyone who knows the rest of the line
/// could recover a short password from it.
pub(crate) struct LineHashes(Vec<Option<String>>);

impl LineHashes {
    pub(crate) fn new(source: &SourceFile) -> Self {
        let units = units(source.text(), &masked_text(source));
        let after = units
            .iter()
            .zip(1..)
            .filter(|(unit, _)| unit.value == u16::from(b'\n'));
        let starts = std::iter::once(0).chain(after.map(|(_, after)| after));
        let mut before = HashMap::<u64, u32>::default();
        let hashes = starts.map(|start| {
            let window = &units[start..units.len().min(start + WINDOW)];
            let hash = hash(window);
            let count = before.entry(hash).or_default();
            *count += 1;
            let is_secret = window.iter().any(|unit| unit.is_secret);
            (!is_secret).then(|| format!("{hash:x}:{count}"))
        });
        Self(hashes.collect())
    }

    /// Returns the hash of a line. Lines are numbered from 1.
    pub(crate) fn line(&self, number: u32) -> Option<&str> {
        let index = usize::try_from(number).ok()?.checked_sub(1)?;
        self.0.get(index)?.as_deref()
    }
}

/// A UTF-16 code unit.
struct CodeUnit {
    value: u16,
    is_secret: bool,
}

/// Returns the code units to hash: without spaces and tabs, and with each line ending as one line feed.
fn units(text: &str, masked: &str) -> Vec<CodeUnit> {
    let mut units = Vec::with_capacity(text.len() + 1);
    let mut last = ' ';
    for (at, character) in text.char_indices() {
        let is_second_half = last == '\r' && character == '\n';
        last = character;
        if matches!(character, ' ' | '\t') || is_second_half {
            continue;
        }

        let is_secret = text.as_bytes()[at] != masked.as_bytes()[at];
        let counted = if character == '\r' { '\n' } else { character };
        let values = counted.encode_utf16(&mut [0; 2]).to_vec();
        units.extend(
            values
                .into_iter()
                .map(|value| CodeUnit { value, is_secret }),
        );
    }

    units.push(CodeUnit {
        value: END,
        is_secret: false,
    });
    units
}

/// Computes a polynomial hash of the window, modulo 2^64.
fn hash(window: &[CodeUnit]) -> u64 {
    let values = window
        .iter()
        .map(|unit| u64::from(unit.value))
        .chain(std::iter::repeat(0))
        .take(WINDOW);
    values.fold(0, |hash, value| hash.wrapping_mul(BASE).wrapping_add(value))
}

#[cfg(test)]
mod tests {
    use cib_model::SourceFile;

    use super::LineHashes;

    fn hashes(text: &str) -> LineHashes {
        LineHashes::new(&SourceFile::new("cib.xml", text))
    }

    /// Asserts the hashes of all lines. The expected values come from an arbitrary-precision implementation that passes
    /// the action's own test cases.
    #[track_caller]
    fn assert_hashes(text: &str, expected: &[&str]) {
        let expected = expected.iter().map(|hash| Some((*hash).to_owned()));
        assert_eq!(hashes(text).0, expected.collect::<Vec<_>>());
    }

    #[test]
    fn matches_github_line_hashes() {
        assert_hashes("", &["c129715d7a2bc9a3:1"]);
        assert_hashes(
            "<a>\n  <b/>\n  <b/>\n</a>\n",
            &[
                "64783658c895be3a:1",
                "8150ff5f55ee83e5:1",
                "4cdd542f7e1c256c:1",
                "6d83160b1e6940bf:1",
                "c129715d7a2bc9a3:1",
            ],
        );
        assert_hashes(
            "<a>\r\n\t<b/>\r\n\r<b/>\r</a>",
            &[
                "cf9693ae13b28666:1",
                "95a5b86a07b11551:1",
                "90590640281c1c48:1",
                "e4bdc13fccef83fe:1",
                "53b7422b0345c439:1",
            ],
        );
        assert_hashes(
            "\u{feff}<é x='𝄞'/>\n",
            &["9adbe1226ef61513:1", "c129715d7a2bc9a3:1"],
        );
    }

    #[test]
    fn equal_hashes_are_counted() {
        let hashes = hashes(&"<b/>\n".repeat(30));
        assert_eq!(hashes.line(1), Some("57dbe0bf49a9107c:1"));
        assert_eq!(hashes.line(6), Some("57dbe0bf49a9107c:6"));
        assert_eq!(hashes.line(31), Some("c129715d7a2bc9a3:1"));
        assert_eq!((hashes.line(0), hashes.line(32)), (None, None));
    }

    #[test]
    fn omits_hashes_that_cover_a_secret() {
        let far = "<b/>\n".repeat(30);
        let text = format!("{far}<nvpair name='passwd' value='hunter2'/>\n{far}");
        let hashes = hashes(&text);
        let is_there = |line| hashes.line(line).is_some();
        // No hash for the line with the secret, or for earlier lines whose window reaches into it.
        let first = (1..62).find(|line| !is_there(*line)).unwrap_or_default();
        assert!((2..31).contains(&first));
        assert!((first..=31).all(|line| !is_there(line)));
        assert!((32..=62).all(is_there));
    }
}

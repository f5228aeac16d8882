//! Gives all masks the same length, so that none tells the length of its secret.

use std::borrow::Cow;
use std::ops::Range;

use cib_model::SourceFile;
use cib_model::secrets::masked_text;

const MASK: &str = "****";

/// A text for display, in which each secret is replaced by `****`.
pub(crate) struct MaskedText<'t> {
    text: Cow<'t, str>,
    /// The range of each secret in the original, and the offset of its mask.
    masks: Vec<(Range<usize>, usize)>,
}

impl<'t> MaskedText<'t> {
    pub(crate) fn of(source: &'t SourceFile) -> Self {
        match masked_text(source) {
            Cow::Borrowed(text) => Self {
                text: text.into(),
                masks: Vec::new(),
            },
            Cow::Owned(starred) => Self::new(source.text(), &starred),
        }
    }

    /// `starred` is the original with an asterisk for each byte of a secret.
    pub(crate) fn new(original: &str, starred: &str) -> Self {
        let mut text = String::new();
        let mut masks = Vec::new();
        let mut copied = 0;
        while let Some(offset) = starred[copied..].find('*') {
            let start = copied + offset;
            let end = starred.len() - starred[start..].trim_start_matches('*').len();
            text.push_str(&starred[copied..start]);
            if original.get(start..end) == Some(&starred[start..end]) {
                text.push_str(&starred[start..end]);
            } else {
                masks.push((start..end, text.len()));
                text.push_str(MASK);
            }
            copied = end;
        }

        text.push_str(&starred[copied..]);
        let text = text.into();
        Self { text, masks }
    }

    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    /// Maps a byte range of the original. One that has a part of a secret gets its whole mask.
    pub(crate) fn map(&self, range: Range<usize>) -> Range<usize> {
        let start = self.offset(range.start, 0);
        if range.is_empty() {
            return start..start;
        }
        start..self.offset(range.end, MASK.len())
    }

    /// `inside` is the offset in the mask for an offset within its secret.
    fn offset(&self, at: usize, inside: usize) -> usize {
        let before = self.masks.partition_point(|(secret, _)| secret.start < at);
        match self.masks[..before].last() {
            None => at,
            Some((secret, mask)) if at < secret.end => mask + inside,
            Some((secret, mask)) => mask + MASK.len() + (at - secret.end),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::MaskedText;

    #[test]
    fn shortens_and_lengthens_masks_only() {
        let masked = MaskedText::new("a=x b=lo*nger c=d*", "a=* b=******* c=d*");
        assert_eq!(masked.text(), "a=**** b=**** c=d*");
        for (range, shown) in [
            (2..3, "****"),
            (4..5, "b"),
            (7..9, "****"),
            (14..18, "c=d*"),
        ] {
            assert_eq!(&masked.text()[masked.map(range)], shown);
        }
    }
}

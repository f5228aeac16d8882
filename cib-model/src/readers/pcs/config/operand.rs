//! Parses a resource in a constraint: `ip`, `promote S-clone`, `Promoted resource 'S-clone'`.

use crate::readers::draft::{Element, SpannedText};

/// A resource in a constraint, with its optional role or action.
#[derive(Debug)]
pub(in crate::readers::pcs) struct Operand {
    /// The role or action that precedes the id.
    pub(in crate::readers::pcs) detail: Option<SpannedText>,
    pub(in crate::readers::pcs) id: SpannedText,
    /// Whether `id` is a regular expression.
    pub(in crate::readers::pcs) is_pattern: bool,
}

impl Operand {
    /// Parses the words of one operand. Returns `None` if they have another form.
    pub(in crate::readers::pcs) fn parse(words: &[SpannedText]) -> Option<Self> {
        let (id, before) = words.split_last()?;
        let is_pattern = matches!(before, [.., kind, pattern]
            if kind.text() == "resource" && pattern.text() == "pattern");
        let before = match before {
            [before @ .., _, _] if is_pattern => before,
            [before @ .., kind] if kind.text() == "resource" => before,
            before => before,
        };
        let detail = match before {
            [] => None,
            [detail] => Some(detail.clone()),
            _ => return None,
        };
        let id = id.clone();
        Some(Self {
            detail,
            id,
            is_pattern,
        })
    }

    /// Parses the operands on both sides of `word`, as in `ip with S-clone`.
    pub(in crate::readers::pcs) fn parse_pair(
        words: &[SpannedText],
        word: &str,
    ) -> Option<(Self, Self)> {
        let mut inner = words.iter().skip(1);
        let at = 1 + inner.position(|known| known.text() == word)?;
        Some((Self::parse(&words[..at])?, Self::parse(&words[at + 1..])?))
    }

    /// Writes the operand to a constraint. `id` and `detail` are the attribute names for the resource and its role or
    /// action.
    pub(in crate::readers::pcs) fn set(&self, element: &mut Element, id: &str, detail: &str) {
        element.set(id, self.id.span(), self.id.clone());
        if let Some(known) = &self.detail {
            element.set(detail, known.span(), known.clone());
        }
    }
}

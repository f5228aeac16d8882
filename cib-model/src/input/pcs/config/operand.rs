//! What a constraint is about: `ip`, `promote S-clone`, `Promoted resource 'S-clone'`.

use crate::input::draft::{Element, Phrase};

/// A resource in a constraint.
#[derive(Debug)]
pub(in crate::input::pcs) struct Operand {
    /// The role or action before its name.
    pub(in crate::input::pcs) detail: Option<Phrase>,
    pub(in crate::input::pcs) id: Phrase,
    /// Whether the name is a pattern.
    pub(in crate::input::pcs) is_pattern: bool,
}

impl Operand {
    /// Reads the words of one; none where they are none.
    pub(in crate::input::pcs) fn of(words: &[Phrase]) -> Option<Self> {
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

    /// Both sides of a word: `ip with S-clone`.
    pub(in crate::input::pcs) fn around(words: &[Phrase], word: &str) -> Option<(Self, Self)> {
        let mut inner = words.iter().skip(1);
        let at = 1 + inner.position(|known| known.text() == word)?;
        Some((Self::of(&words[..at])?, Self::of(&words[at + 1..])?))
    }

    /// Names the attributes for the resource and for what is before it.
    pub(in crate::input::pcs) fn set(&self, element: &mut Element, id: &str, detail: &str) {
        element.set(id, self.id.place(), self.id.clone());
        if let Some(known) = &self.detail {
            element.set(detail, known.place(), known.clone());
        }
    }
}

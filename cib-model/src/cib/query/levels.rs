//! What the attributes of a fencing level mean.

use crate::cib::{Attr, FencingLevel};
use crate::text::Span;
use crate::value::Integer;

impl<'c> FencingLevel<'c> {
    /// The highest level index that the fencer accepts. The lowest is 1 (`ST_LEVEL_MAX` in
    /// `include/crm/fencing/internal.h`).
    pub const HIGHEST_INDEX: u8 = 9;

    /// Returns the level's index if it is in the range that the fencer accepts.
    pub fn valid_index(&self) -> Option<u8> {
        let index = self.index.as_ref()?.get().ok()?;
        let index = u8::try_from(index).ok()?;
        (1..=Self::HIGHEST_INDEX).contains(&index).then_some(index)
    }

    /// Returns the `index` attribute if it exceeds [`FencingLevel::HIGHEST_INDEX`].
    pub fn index_too_high(&self) -> Option<&Attr<'c, Integer>> {
        let index = self.index.as_ref()?;
        let is_too_high = |index| index > i64::from(Self::HIGHEST_INDEX);
        index.get().is_ok_and(is_too_high).then_some(index)
    }

    /// Returns the span for findings about the whole level: its id, or else its tag.
    pub fn span(&self) -> Span {
        self.id.as_ref().map_or(self.place.tag, Attr::span)
    }

    /// Splits the level's `devices` at commas, and returns each name with its span.
    pub fn device_names(&'c self) -> impl Iterator<Item = (&'c str, Span)> {
        self.devices.iter().flat_map(|devices: &'c Attr<'c>| {
            let text = devices.as_str();
            let mut start = 0;
            text.split(',').map(move |name| {
                let range = start..start + name.len();
                start = range.end + 1;
                (name, devices.part(&range))
            })
        })
    }
}

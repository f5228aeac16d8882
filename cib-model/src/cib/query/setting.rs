//! The value of an option, parameter or meta-attribute, with the nvpair that sets it.

use crate::cib::attr::Attr;
use crate::cib::elements::nvset::{AttributeSet, NvPair};
use crate::facts;
use crate::text::Span;
use crate::value::placeholder::is_masked;

/// The value of an option, parameter or meta-attribute, with the nvpair that sets it.
#[derive(Debug, Clone, Copy)]
pub struct Setting<'c> {
    /// The name as written in the nvpair.
    pub name: &'c str,
    /// The nvpair that sets the value.
    pub pair: &'c NvPair<'c>,
    /// The `value` attribute of the nvpair.
    pub value: &'c Attr<'c>,
    /// Whether the enclosing set has a rule, so that the value may not always apply.
    pub conditional: bool,
}

impl<'c> Setting<'c> {
    /// Creates a setting from an nvpair. Returns `None` if the pair lacks a name or value, as with `id-ref`.
    pub(crate) fn of_pair(pair: &'c NvPair<'c>, set: &'c AttributeSet<'c>) -> Option<Self> {
        Some(Self {
            name: pair.name.as_ref()?.as_str(),
            pair,
            value: pair.value.as_ref()?,
            conditional: !set.rules.is_empty(),
        })
    }

    /// Returns the value, or `None` if it depends on a rule, is a [hidden](Self::is_hidden) secret, or is a placeholder.
    pub fn known_value(&self) -> Option<&'c str> {
        (!self.conditional && !self.is_hidden()).then(|| self.value.as_str())
    }

    /// Returns the span of the name, or of the tag if the nvpair has no name.
    pub fn name_span(&self) -> Span {
        let name = self.pair.name.as_ref();
        name.map_or(self.pair.place.tag, Attr::span)
    }

    /// Returns whether the value means "not set": `#default`, or `default` for names that accept it.
    pub(crate) fn is_unset(&self) -> bool {
        let value = self.value.as_str();
        value.eq_ignore_ascii_case("#default")
            || (value == "default" && facts::takes_default(self.name))
    }

    /// Returns whether the real value is unavailable: masked in a report (`****`) or stored by `cibsecret` (`lrm://`).
    /// A secret that is referenced under another name also counts as hidden, so that it is never printed.
    pub fn is_hidden(&self) -> bool {
        let own = self.pair.name.as_ref().map(Attr::as_str);
        let is_other = |own: &str| !std::ptr::eq(own, self.name) && own != self.name;
        if own.is_some_and(|own| is_other(own) && facts::is_secret(own)) {
            return true;
        }
        is_hidden(self.value.as_str())
    }
}

/// Returns whether `value` is a placeholder for a masked or externally stored secret: `****` or `lrm://`.
pub fn is_hidden(value: &str) -> bool {
    value == "lrm://" || is_masked(value)
}

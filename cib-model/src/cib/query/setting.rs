//! A value that is in force.

use crate::cib::attr::Attr;
use crate::cib::elements::nvset::{AttributeSet, NvPair};
use crate::facts;

/// A value that is in force, and where it comes from.
#[derive(Debug, Clone, Copy)]
pub struct Setting<'c> {
    /// The name as it stands in the pair.
    pub name: &'c str,
    /// The pair.
    pub pair: &'c NvPair<'c>,
    /// Its value.
    pub value: &'c Attr<'c>,
    /// Whether the set that it stands in has a rule, so that it may not be in force.
    pub conditional: bool,
}

impl<'c> Setting<'c> {
    /// What a pair says itself; nothing for one that only refers to another.
    pub(crate) fn of_pair(pair: &'c NvPair<'c>, set: &'c AttributeSet<'c>) -> Option<Self> {
        Some(Self {
            name: pair.name.as_ref()?.as_str(),
            pair,
            value: pair.value.as_ref()?,
            conditional: !set.rules.is_empty(),
        })
    }

    /// Whether the value is a word for "not set", which this name takes.
    pub(crate) fn is_unset(&self) -> bool {
        let value = self.value.as_str();
        value.eq_ignore_ascii_case("#default")
            || value == "default" && facts::takes_default(self.name)
    }

    /// Whether the value is not in the file: replaced when a report was made (`****`), or kept by `cibsecret`
    /// (`lrm://`). What is a secret under another name counts as hidden, too: nobody is to be told what it is.
    pub fn is_hidden(&self) -> bool {
        let own = self.pair.name.as_ref().map(Attr::as_str);
        let is_other = |own: &str| !std::ptr::eq(own, self.name) && own != self.name;
        if own.is_some_and(|own| is_other(own) && facts::is_secret(own)) {
            return true;
        }
        is_hidden(self.value.as_str())
    }
}

/// Whether a text stands for a value that is not in the file.
pub(crate) fn is_hidden(value: &str) -> bool {
    value == "lrm://" || (value.len() >= 4 && value.bytes().all(|byte| byte == b'*'))
}

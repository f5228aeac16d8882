//! What was asked of a text before: it has few names and values, and each many times.

use std::cell::RefCell;

use super::{password_in_value, tag, uri};
use crate::facts;
use crate::text::hash::HashMap;

#[derive(Default)]
pub(super) struct Asked<'t> {
    names: RefCell<HashMap<&'t str, bool>>,
    values: RefCell<HashMap<&'t str, bool>>,
}

impl<'t> Asked<'t> {
    /// Whether a name is that of a secret.
    pub(super) fn is_secret(&self, name: &'t str) -> bool {
        let mut names = self.names.borrow_mut();
        *names.entry(name).or_insert_with(|| facts::is_secret(name))
    }

    /// The same for a name that is written in the value of an attribute. One that cannot be read may be any.
    pub(super) fn is_written_secret(&self, written: &'t str) -> bool {
        let is_plain = |byte: u8| byte != b'&' && !byte.is_ascii_control();
        if written.bytes().all(is_plain) {
            return self.is_secret(written.trim());
        }
        let name = tag::decoded(written);
        name.is_none_or(|name| facts::is_secret(name.trim()))
    }

    /// Whether there is a password in the value of an attribute, or in a word of it.
    pub(super) fn has_password(&self, value: &'t str) -> bool {
        let mut values = self.values.borrow_mut();
        *values.entry(value).or_insert_with(|| {
            let mut found = Vec::new();
            uri::passwords_in_words(value, 0, &mut found);
            !found.is_empty() || password_in_value(value, true).is_some()
        })
    }
}

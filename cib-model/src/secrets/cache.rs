//! Caches secret checks, because a document repeats a few names and values many times.

use std::cell::RefCell;

use super::{password_in_value, tag, uri};
use crate::facts;
use crate::text::hash::HashMap;

#[derive(Default)]
pub(super) struct CheckCache<'t> {
    names: RefCell<HashMap<&'t str, bool>>,
    values: RefCell<HashMap<&'t str, bool>>,
}

impl<'t> CheckCache<'t> {
    /// Returns whether a name denotes a secret.
    pub(super) fn is_secret(&self, name: &'t str) -> bool {
        // Fast path: these are half of all names in a CIB.
        if matches!(name, "id" | "name" | "value" | "nvpair") {
            return false;
        }

        let mut names = self.names.borrow_mut();
        *names.entry(name).or_insert_with(|| facts::is_secret(name))
    }

    /// Returns the last word of an id, if it denotes a secret. Tools append a number to make an id unique.
    pub(super) fn secret_in_id(&self, id: &'t str) -> Option<&'t str> {
        let is_separator = |c: char| matches!(c, '-' | '_' | '.');
        let id = id.trim_end_matches(|c: char| c.is_ascii_digit() || is_separator(c));
        id.rsplit(is_separator)
            .next()
            .filter(|word| self.is_secret(word))
    }

    /// Returns whether an attribute value, which may contain entities, is the name of a secret. A name that cannot be
    /// decoded counts as one.
    pub(super) fn is_encoded_secret_name(&self, encoded: &'t str) -> bool {
        let is_plain = |byte: u8| byte != b'&' && !byte.is_ascii_control();
        if encoded.bytes().all(is_plain) {
            return self.is_secret(encoded.trim());
        }
        let name = tag::decode_entities(encoded);
        name.is_none_or(|name| facts::is_secret(name.trim()))
    }

    /// Returns whether an attribute value, or any word in it, contains a password.
    pub(super) fn has_password(&self, value: &'t str) -> bool {
        let mut values = self.values.borrow_mut();
        *values.entry(value).or_insert_with(|| {
            let mut found = Vec::new();
            uri::passwords_in_words(value, 0, &mut found);
            !found.is_empty() || password_in_value(value, true).is_some()
        })
    }
}

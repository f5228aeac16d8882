//! The parameters of a URI, as libvirt reads them (`src/util/viruri.c`, `src/remote/remote_driver.c`).

use std::borrow::Cow;
use std::ops::Range;

use super::{LibvirtUri, UriParameter, UriPart, find, part};
use crate::facts::{self, UriParameterFact};

impl<'a> LibvirtUri<'a> {
    /// Returns the last parameter of that name, which is the one that libvirt uses.
    pub fn parameter(&self, name: &str) -> Option<&UriParameter<'a>> {
        self.parameters.iter().rfind(|it| it.is_named(name))
    }

    /// Returns the parameter of that name if it has an effect with the driver and transport of this URI.
    pub fn effective_parameter(&self, name: &str) -> Option<&UriParameter<'a>> {
        let mut known = facts::uri_parameters(self.direct().map(|driver| driver.name));
        known.find(|fact| fact.name == name && self.uses(fact))?;
        self.parameter(name)
    }

    /// Returns whether this URI's transport uses the parameter described by `fact`.
    pub(crate) fn uses(&self, fact: &UriParameterFact) -> bool {
        let transport = self.transport().map_or("", |transport| transport.name);
        fact.transports.is_empty() || fact.transports.contains(&transport)
    }
}

impl UriParameter<'_> {
    /// Whether the parameter has this name, ignoring case.
    pub(crate) fn is_named(&self, name: &str) -> bool {
        self.name.decoded().eq_ignore_ascii_case(name)
    }

    /// Returns the value as a number, if libvirt can parse it as one.
    pub fn number(&self) -> Option<i32> {
        self.value.decoded().trim_start().parse().ok()
    }
}

impl<'a> UriPart<'a> {
    /// Returns the text with each `%XX` replaced by its byte.
    pub fn decoded(&self) -> Cow<'a, str> {
        let mut pieces = self.text.split('%');
        let first = pieces.next().unwrap_or_default();
        if first.len() == self.text.len() {
            return Cow::Borrowed(self.text);
        }
        let mut bytes = first.as_bytes().to_vec();
        for piece in pieces {
            let (digits, rest) = piece.split_at_checked(2).unwrap_or(("", piece));
            bytes.push(u8::from_str_radix(digits, 16).unwrap_or(b'%'));
            bytes.extend(rest.bytes());
        }
        Cow::Owned(String::from_utf8_lossy(&bytes).into_owned())
    }
}

/// Splits a query into parameters. A `;` separates them only after the last `&`.
pub(super) fn parse_parameters(text: &str, query: Range<usize>) -> Vec<UriParameter<'_>> {
    let last_ampersand = text[..query.end].rfind('&');
    let mut parameters = Vec::new();
    let mut from = query.start;
    while from < query.end {
        let separator = if last_ampersand >= Some(from) {
            '&'
        } else {
            ';'
        };
        let end = find(&text[..query.end], from, &[separator]);
        let equals = find(&text[..end], from, &['=']);
        parameters.push(UriParameter {
            name: part(text, from..equals),
            value: part(text, (equals + 1).min(end)..end),
        });
        from = end + 1;
    }
    parameters
}

//! Resolves the settings of `corosync.conf`.

use super::{Origin, Value, ValueType, Values};
use crate::corosync::{CorosyncConf, Entry, Generation};
use crate::facts::{self, CorosyncValue};
use crate::text::Span;

/// Returns the values of a setting such as `totem.token`, and the span of their section. A setting of `nodelist.node` or
/// `totem.interface` has one result for each such section.
pub fn corosync_values<'c>(conf: &'c CorosyncConf<'c>, name: &'c str) -> Vec<(Span, Values<'c>)> {
    let (path, key) = name.rsplit_once('.').unwrap_or(("", name));
    let mut entries = Vec::new();
    if matches!(path, "nodelist.node" | "totem.interface") {
        entries.extend(
            conf.sections_at(path)
                .map(|(id, it)| (it.span, conf.value_in(id, key))),
        );
    }
    if entries.is_empty() {
        let span = conf.section(path).map_or(Span::new(0, 0), |it| it.span);
        entries.push((span, conf.value(name)));
    }
    let known = facts::corosync_section(path).and_then(|it| it.key(key));
    let is_number = known.is_some_and(|it| matches!(it.kind, CorosyncValue::Number { .. }));
    let resolve = |entry: Option<&Entry<'c>>| {
        let mut values = Values {
            is_partial: !conf.is_whole(),
            ..Values::default()
        };
        if let Some(entry) = entry {
            let mut value = Value::new(name, entry.value, Origin::Own, entry.value_span);
            value.is_known &= !entry.is_hidden();
            values.add(name, value);
        }
        if let Some(default) = known.and_then(|it| it.default) {
            values.add(name, Value::default(name, default_in(conf, name, default)));
        }
        values.with_types(|_| is_number.then_some(ValueType::Number))
    };
    let entries = entries.into_iter();
    entries
        .map(|(span, entry)| (span, resolve(entry)))
        .collect()
}

/// Returns the default of a setting for this file, given that of the newest release. `None` if it depends on an unknown
/// release.
fn default_in(conf: &CorosyncConf<'_>, name: &str, newest: &str) -> Option<String> {
    let generation = conf.generation();
    let is_older = generation == Generation::Older;
    match name {
        "totem.token" => conf.known_default_token().map(|token| token.to_string()),
        "totem.transport" if is_older => Some("udp".to_owned()),
        "totem.transport" | "totem.secauth" if generation != Generation::Current => None,
        "totem.crypto_cipher" => Some(conf.crypto().0.to_owned()),
        "totem.crypto_hash" => Some(conf.crypto().1.to_owned()),
        _ => Some(newest.to_owned()),
    }
}

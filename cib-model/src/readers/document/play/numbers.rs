//! Detects comparisons of a text with a number. Python rejects some of them, minijinja none, and the releases of Ansible
//! disagree on whether a template results in a text or in a number.

use minijinja::Value;
use minijinja::value::ValueKind;

/// The depth of `hostvars[host].name.key`.
const MAX_DEPTH: usize = 4;

/// Returns whether code compares something, and does not expect a number in quotes.
pub(super) fn may_compare_number(code: &str) -> bool {
    let mut strings = code.split(['"', '\'']).skip(1).step_by(2);
    ["==", "!=", "<", ">", " in "]
        .iter()
        .any(|operator| code.contains(operator))
        && !strings.any(|text| number(text).is_some())
}

/// Returns a value in which each text that spells a number is that number.
pub(super) fn with_numbers(value: &Value) -> Value {
    convert(value, MAX_DEPTH)
}

fn convert(value: &Value, depth: usize) -> Value {
    if let Some(text) = value.as_str() {
        return number(text).unwrap_or_else(|| value.clone());
    }
    match (value.kind(), value.try_iter(), depth.checked_sub(1)) {
        (ValueKind::Seq, Ok(items), Some(depth)) => {
            items.map(|item| convert(&item, depth)).collect()
        }
        (ValueKind::Map, Ok(keys), Some(depth)) => Value::from_pairs(keys.map(|key| {
            let item = value.get_item(&key).unwrap_or_else(Value::from);
            (key, convert(&item, depth))
        })),
        _ => value.clone(),
    }
}

/// Parses a number that Python prints as this text.
pub(super) fn number(text: &str) -> Option<Value> {
    let number = match text.parse::<i64>() {
        Ok(integer) => Value::from(integer),
        Err(_) => Value::from(
            text.parse::<f64>()
                .ok()
                .filter(|number| number.is_finite())?,
        ),
    };
    (number.to_string() == text).then_some(number)
}

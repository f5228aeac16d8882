//! Logic with three values: true, false, and `None` for unknown.

/// Returns true if any value is true, otherwise `None` if any is unknown.
pub(in crate::cluster) fn any(values: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    let mut result = Some(false);
    for value in values {
        match value {
            Some(true) => return Some(true),
            Some(false) => {}
            None => result = None,
        }
    }
    result
}

/// Returns false if any value is false, otherwise `None` if any is unknown.
pub(in crate::cluster) fn all(values: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    let not = |value: Option<bool>| value.map(|value| !value);
    not(any(values.into_iter().map(not)))
}

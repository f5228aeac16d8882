//! Resolves the settings in a node's `/etc/sysconfig/sbd`.

use super::{Origin, Value, Values};
use crate::host::SbdConfig;

/// Returns the settings as written, and the watchdog timeout that takes effect.
pub fn sbd_values<'c>(config: &SbdConfig<'c>) -> Values<'c> {
    const TIMEOUT: &str = "SBD_WATCHDOG_TIMEOUT";
    let mut values = Values::default();
    match config.watchdog_timeout() {
        Some((timeout, None)) => values.add_default(TIMEOUT, timeout.to_string()),
        // An option in `SBD_OPTS` overrides the setting.
        Some((_, Some(word))) => values.add(
            TIMEOUT,
            Value::new(TIMEOUT, word.text, Origin::Own, word.span),
        ),
        None => {}
    }
    for name in config.keys() {
        if let Some(word) = config.value(name) {
            values.add(name, Value::new(name, word.text, Origin::Own, word.span));
        }
    }
    values
}

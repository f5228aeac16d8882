//! Converts the durations of a CIB into those that a specification accepts.

use cib_model::cib::Attr;
use cib_model::cluster::FenceDevice;
use cib_model::value::{Duration, Scalar};

use crate::diagnostic::error::Problem;
use crate::plan::primitive_monitor;
use crate::spec::Monitor;
use crate::spec::time::{check_interval, check_timeout};

/// Returns the device's monitor settings, with defaults for missing or unacceptable values.
pub(super) fn recover_monitor(device: &FenceDevice<'_>) -> Monitor {
    let usual = Monitor::default();
    let Some(own) = primitive_monitor(device.resource.primitive) else {
        return usual;
    };
    Monitor {
        interval: duration_attribute(own.interval.as_ref(), check_interval)
            .unwrap_or(usual.interval),
        timeout: duration_attribute(own.timeout.as_ref(), check_timeout).unwrap_or(usual.timeout),
    }
}

/// Returns a duration attribute in a form that a specification accepts.
fn duration_attribute<T: Scalar<Value = Duration>>(
    attr: Option<&Attr<'_, T>>,
    check: impl Fn(&str) -> Result<(), Problem>,
) -> Option<String> {
    let attr = attr?;
    accepted_duration(attr.as_str(), attr.get().ok()?, check)
}

/// Returns `text` if it passes `check`, or else the normalized duration if that does.
pub(super) fn accepted_duration(
    text: &str,
    time: Duration,
    check: impl Fn(&str) -> Result<(), Problem>,
) -> Option<String> {
    let mut words = [text.to_owned(), time.to_string()].into_iter();
    words.find(|words| check(words).is_ok())
}

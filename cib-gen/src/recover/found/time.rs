//! Lengths of time, as far as a specification takes them.

use cib_model::cib::Attr;
use cib_model::cluster::FenceDevice;
use cib_model::value::{Duration, Scalar};

use crate::diagnostic::error::Problem;
use crate::generate::merge::own_monitor;
use crate::spec::Monitor;
use crate::spec::time::{check_interval, check_timeout};

/// How a device is watched.
pub(super) fn monitor_of(device: &FenceDevice<'_>) -> Monitor {
    let usual = Monitor::default();
    let Some(own) = own_monitor(device.resource.primitive) else {
        return usual;
    };
    Monitor {
        interval: said(own.interval.as_ref(), check_interval).unwrap_or(usual.interval),
        timeout: said(own.timeout.as_ref(), check_timeout).unwrap_or(usual.timeout),
    }
}

/// A length of time as it stands there, or in words that a specification takes.
fn said<T: Scalar<Value = Duration>>(
    attr: Option<&Attr<'_, T>>,
    check: impl Fn(&str) -> Result<(), Problem>,
) -> Option<String> {
    let attr = attr?;
    as_taken(attr.as_str(), attr.get().ok()?, check)
}

/// The text, or its time in other words, whichever a specification takes.
pub(super) fn as_taken(
    text: &str,
    time: Duration,
    check: impl Fn(&str) -> Result<(), Problem>,
) -> Option<String> {
    let mut words = [text.to_owned(), time.to_string()].into_iter();
    words.find(|words| check(words).is_ok())
}

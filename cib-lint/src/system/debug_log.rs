//! Prints the log of `--debug` on stderr.
//!
//! Users send this log to others, and nothing masks it. So a message names files, programs and limits, but never a value
//! of the configuration or an argument of a program.

use std::collections::BTreeSet;
use std::env::consts::{ARCH, OS};
use std::io::{self, Write as _};
use std::sync::{Mutex, PoisonError};

use log::{LevelFilter, Log, Metadata, Record};

use super::VERSION;
use crate::text::sanitize::plain;

/// Prints each message once: the trials of fixes interpret copies of one file many times.
struct Logger {
    printed: Mutex<BTreeSet<String>>,
}

static LOGGER: Logger = Logger {
    printed: Mutex::new(BTreeSet::new()),
};

/// Starts the log with the version. A program that embeds the command keeps its own logger.
pub fn start(program: &str) {
    if log::set_logger(&LOGGER).is_ok() {
        log::set_max_level(LevelFilter::Debug);
    }

    log::debug!("{program} {VERSION} on {OS} {ARCH}");
}

impl Log for Logger {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        // Other crates make no promise about values.
        metadata.target().starts_with("cib_")
    }

    fn log(&self, record: &Record<'_>) {
        if !self.enabled(record.metadata()) {
            return;
        }

        let message = record.args().to_string();
        let mut printed = self.printed.lock().unwrap_or_else(PoisonError::into_inner);
        if printed.insert(message.clone()) {
            // If this fails, there is no way to report it.
            let _ = writeln!(io::stderr(), "debug: {}", plain(&message));
        }
    }

    fn flush(&self) {}
}

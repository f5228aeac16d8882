//! Turns a panic into a message that a user can report, and into the exit status of an error.

use std::backtrace::{Backtrace, BacktraceStatus};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io::{self, Write as _};
use std::panic::{self, PanicHookInfo};
use std::path::Path;
use std::sync::{Mutex, OnceLock, PoisonError};

use cib_model::text::truncated_list;

use super::{EXIT_ERROR, VERSION};
use crate::text::sanitize::plain;

const MAX_NAMES: usize = 10;

/// The inputs that the user has named.
static INPUTS: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
static MONITORING: OnceLock<fn(&str) -> u8> = OnceLock::new();

thread_local! {
    /// The files of the cluster that this thread checks. A named folder can have hundreds of clusters.
    static FILES: RefCell<BTreeSet<String>> = const { RefCell::new(BTreeSet::new()) };
}

/// Installs the panic hook of this process. Only for binaries.
#[expect(clippy::exit, reason = "after the hook, the process would abort")]
pub fn prepare(program: &'static str) {
    panic::set_hook(Box::new(move |info| {
        let error = format!("internal error in {program} {VERSION}");
        // If this fails, there is no way to report it.
        let _ = writeln!(
            io::stderr(),
            "{error}\n  at: {}\n  input: {}\nThis is a bug. Please report it, with the messages of the same command and --debug.",
            describe_cause(info),
            plain(&describe_input())
        );

        let backtrace = Backtrace::capture();
        if backtrace.status() == BacktraceStatus::Captured {
            let _ = writeln!(io::stderr(), "{backtrace}");
        }

        let status = MONITORING.get().map_or(EXIT_ERROR, |report| report(&error));
        std::process::exit(status.into());
    }));
}

/// Records the name of an input, before it is read.
pub fn add_input(name: &str) {
    let mut inputs = INPUTS.lock().unwrap_or_else(PoisonError::into_inner);
    inputs.insert(name.to_owned());
}

/// Runs `work`. A panic on this thread names these files, instead of all inputs.
pub(crate) fn with_files<'n, T>(
    names: impl Iterator<Item = &'n str>,
    work: impl FnOnce() -> T,
) -> T {
    let outer = FILES.replace(names.map(str::to_owned).collect());
    let result = work();
    FILES.set(outer);
    result
}

/// Makes a panic on this thread name the file that is being read, up to the end of the enclosing [`with_files`].
pub(crate) fn set_file(path: &Path) {
    FILES.set([path.to_string_lossy().into_owned()].into());
}

/// Makes a panic call `report`, which passes the error to a monitoring system, and returns the exit status.
pub(crate) fn set_monitoring(report: fn(&str) -> u8) {
    MONITORING.get_or_init(|| report);
}

fn describe_cause(info: &PanicHookInfo<'_>) -> String {
    let location = info.location().map_or_default(ToString::to_string);
    // Only a constant message is safe. That of an invalid slice, for example, quotes the text with its passwords.
    match info.payload().downcast_ref::<&'static str>() {
        Some(message) => format!("{location}: {message}"),
        None => location,
    }
}

fn describe_input() -> String {
    let mut names = FILES.take();
    if names.is_empty() {
        names.clone_from(&INPUTS.lock().unwrap_or_else(PoisonError::into_inner));
    }
    if names.is_empty() {
        return "none".to_owned();
    }
    truncated_list(names.iter().map(String::as_str), MAX_NAMES)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_current_files_instead_of_folder() {
        add_input("clusters");
        let inside = with_files(["clusters/a.xml"].into_iter(), describe_input);
        assert_eq!(inside, "clusters/a.xml");
        assert_eq!(describe_input(), "clusters");

        let while_reading = with_files(std::iter::empty(), || {
            set_file(Path::new("clusters/site.yml"));
            describe_input()
        });
        assert_eq!(while_reading, "clusters/site.yml");
    }
}

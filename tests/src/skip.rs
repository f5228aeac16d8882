//! Decides whether tests run real tools, and reports the checks that are skipped.
//!
//! A test that needs a real tool is marked `#[ignore = "GROUP: needs TOOL"]`, so a plain `cargo test` starts no cluster,
//! whatever is installed. `tests/with-real-tools.sh` lists the groups, and runs them.
//!
//! If such a test is run and its tool is missing, it reports that. A skipped check must never be silent: each such line
//! reaches the terminal even for a passing test, is appended to the file in [`COLLECTED_IN`], and fails the test if
//! [`REQUIRED`] is set.

use std::cell::Cell;
use std::env;
use std::fs::OpenOptions;
use std::io::{self, Write as _};

use crate::tools::Tool;

/// The environment variable that, set to `1`, turns a missing tool into a failure of the test.
pub const REQUIRED: &str = "CIB_REQUIRE_REAL_TOOLS";

/// The environment variable that names a file to which every `NOT CHECKED` line is appended.
pub const COLLECTED_IN: &str = "CIB_NOT_CHECKED_FILE";

thread_local! {
    /// Whether the test on this thread has checked that real tools are enabled.
    static HAS_CHECKED: Cell<bool> = const { Cell::new(false) };
}

/// Fails a test that runs an installed tool without [`require`]. It would pass here, and fail where the tool is missing.
pub(crate) fn assert_required(program: &str) {
    // The thread of a test has its path as name. Benchmarks and worker threads do not.
    let is_test = std::thread::current()
        .name()
        .is_some_and(|it| it.contains("::"));
    let is_tool = !program.contains('/') && !matches!(program, "sh" | "bash");
    assert!(
        !is_test || !is_tool || HAS_CHECKED.get(),
        "call `require` before running {program}"
    );
}

/// Returns whether this run includes the ignored tests, which may run real tools.
pub(crate) fn real_tools_enabled() -> bool {
    HAS_CHECKED.set(true);
    env::args_os().any(|argument| argument == "--ignored" || argument == "--include-ignored")
}

/// Declares that the test needs real tools, which it looks for by itself.
///
/// # Panics
///
/// If the test is not marked as ignored.
pub fn assert_ignored() {
    assert!(
        real_tools_enabled(),
        "this test needs real tools: mark it `#[ignore = \"GROUP: needs TOOL\"]`"
    );
}

/// Returns whether all `tools` are installed. If not, the test must return immediately.
///
/// `what` completes the sentence "not checked: ...". The notice names the Debian package of each missing tool.
///
/// # Panics
///
/// If the test is not marked as ignored, or if a tool is missing and [`REQUIRED`] is `1`.
#[must_use = "a test without its tools has to return"]
pub fn require(what: &str, tools: &[Tool]) -> bool {
    assert_ignored();
    let missing: Vec<&str> = tools
        .iter()
        .filter(|tool| !tool.is_present())
        .map(|tool| tool.package())
        .collect();
    if missing.is_empty() {
        return true;
    }
    skip_unless_required(what, &package_list(missing));
    false
}

/// Reports that `what` was not checked because the machine lacks `needs`. Use it for things that every fully equipped
/// machine has.
///
/// # Panics
///
/// If [`REQUIRED`] is `1`.
pub fn skip_unless_required(what: &str, needs: &str) {
    announce(what, needs);
    if env::var_os(REQUIRED).is_some_and(|value| value == "1") {
        fail(what, needs);
    }
}

/// Reports that `what` was not checked because the machine lacks `needs`. Use it for things that are always optional.
pub fn announce(what: &str, needs: &str) {
    let line = notice_line(what, needs);
    print_uncaptured(&line);
    if let Some(path) = env::var_os(COLLECTED_IN) {
        let appended = OpenOptions::new()
            .create(true)
            .append(true)
            .open(path)
            .and_then(|mut file| file.write_all(line.as_bytes()));
        if let Err(error) = appended {
            let _ = io::stderr().write_all(format!("{COLLECTED_IN}: {error}\n").as_bytes());
        }
    }
}

/// Writes directly to stderr, because the test harness captures `eprintln!` from passing tests.
fn print_uncaptured(line: &str) {
    // There is nowhere left to report a failure.
    let _ = io::stderr().write_all(line.as_bytes());
}

fn fail(what: &str, needs: &str) -> ! {
    panic!("{REQUIRED} is 1, but this was {}", notice_line(what, needs));
}

fn notice_line(what: &str, needs: &str) -> String {
    format!("NOT CHECKED: {what} (needs {needs})\n")
}

fn package_list(mut names: Vec<&str>) -> String {
    names.sort_unstable();
    names.dedup();
    names.join(", ")
}

#[cfg(test)]
mod tests {
    use super::{notice_line, package_list};

    #[test]
    fn notice_names_check_and_requirement() {
        assert_eq!(
            notice_line("the moon", "a rocket"),
            "NOT CHECKED: the moon (needs a rocket)\n"
        );
    }

    #[test]
    #[should_panic(expected = "call `require` before running cibadmin")]
    fn tool_without_require_fails_the_test() {
        crate::cib_file::CibFile::empty().ok();
    }

    #[test]
    fn missing_package_is_listed_once() {
        assert_eq!(
            package_list(vec!["pacemaker", "corosync", "pacemaker"]),
            "corosync, pacemaker"
        );
    }
}

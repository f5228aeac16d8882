//! The names of flags that messages mention, and the hints that point to them. All texts take the names from here.

use cib_rules::Safety;

use crate::report::{Report, ReportedFix};

/// The flag that applies safe fixes to files.
pub(crate) const FIX: &str = "fix";
/// The flag that also allows unsafe fixes.
pub(crate) const UNSAFE_FIXES: &str = "unsafe-fixes";
/// The flag that shows the fixes as a diff.
#[cfg(feature = "cli")]
pub(crate) const DIFF: &str = "diff";
/// The flag that shows every finding in full.
#[cfg(feature = "cli")]
pub(crate) const VERBOSE: &str = "verbose";
/// The flag that queries installed agents for their metadata.
#[cfg(feature = "settings")]
pub(crate) const INSTALLED_AGENTS: &str = "installed-agents";

/// The flag that limits the unpacked size of an archive.
#[cfg(feature = "archives")]
pub(crate) const UNPACK_LIMIT: &str = "unpack-limit";

/// Returns a hint on how many findings can be fixed, and with which flags. `None` if no finding can.
pub(crate) fn fixable(report: &Report) -> Option<String> {
    let fixes = || report.findings().filter_map(|finding| finding.fix.as_ref());
    let count = |safety| {
        fixes()
            .filter(|fix: &&ReportedFix| fix.safety == safety)
            .count()
    };
    match (count(Safety::Safe), count(Safety::Unsafe)) {
        (0, 0) => None,
        (safe, 0) => Some(format!("{safe} can be fixed with --{FIX}")),
        (0, more) => Some(format!("{more} can be fixed with --{FIX} --{UNSAFE_FIXES}")),
        (safe, more) => Some(format!(
            "{safe} can be fixed with --{FIX}, {more} more with --{UNSAFE_FIXES}"
        )),
    }
}

/// Returns a hint on how to see the findings that the terminal abbreviates.
#[cfg(feature = "cli")]
pub(crate) fn verbose() -> String {
    format!("--{VERBOSE} shows every info, repetition and consequence in full")
}

/// Returns a hint to run `cib-lint explain` for a rule.
#[cfg(feature = "cli")]
pub(crate) fn explain(rule: &cib_rules::Rule) -> String {
    format!("run `cib-lint explain {}` to learn more", rule.id)
}

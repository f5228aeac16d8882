//! Describes the fix of a finding for people.

use cib_rules::Safety;

use super::problems::Entry;
use crate::report::hints::{FIX, UNSAFE_FIXES};

/// Returns the title of the fix, and how to apply it. `None` if the finding has said all that the title does.
pub(crate) fn fix_line(entry: &Entry<'_>) -> Option<String> {
    let fix = entry.finding.fix.as_ref()?;
    let said = format!(
        "{} {}",
        entry.finding.message,
        entry.advice().unwrap_or_default()
    );
    let is_said =
        |name: &str| said.contains(&format!("`{name}`")) || said.contains(&format!("\"{name}\""));
    let has_command = entry
        .suggestion
        .is_some_and(|suggestion| suggestion.command.is_some());
    let mut names = fix.title.split('`').skip(1).step_by(2);
    if has_command || (entry.advice().is_some() && names.all(is_said)) {
        return None;
    }

    let how = match fix.safety {
        _ if entry.is_fix_unverified => "not verified".to_owned(),
        Safety::Safe => format!("--{FIX} applies this"),
        Safety::Unsafe => format!("changes the cluster's behaviour; needs --{UNSAFE_FIXES}"),
        Safety::Manual => format!("your decision; --{FIX} does not apply this"),
    };
    Some(format!("{} ({how})", fix.title))
}

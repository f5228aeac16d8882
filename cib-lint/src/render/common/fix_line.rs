//! Describes the fix of a finding for people.

use cib_rules::Safety;

use crate::report::ReportedFinding;
use crate::report::hints::{FIX, UNSAFE_FIXES};

/// Returns the title of the fix, and how to apply it. `None` if the finding has said all that the title does.
pub(crate) fn fix_line(finding: &ReportedFinding) -> Option<String> {
    describe(finding, |safety| match safety {
        Safety::Safe => format!("--{FIX} applies this"),
        Safety::Unsafe => format!("changes the cluster's behaviour; needs --{UNSAFE_FIXES}"),
        Safety::Manual => format!("your decision; --{FIX} does not apply this"),
    })
}

/// Like [`fix_line`], for a user who has no flags, and makes the change by hand.
pub(crate) fn fix_line_without_flags(finding: &ReportedFinding) -> Option<String> {
    describe(finding, |safety| match safety {
        Safety::Safe => "the cluster behaves as before".to_owned(),
        Safety::Unsafe => "changes the cluster's behaviour".to_owned(),
        Safety::Manual => "your decision".to_owned(),
    })
}

fn describe(finding: &ReportedFinding, remark: fn(Safety) -> String) -> Option<String> {
    let fix = finding.fix.as_ref()?;
    let has_command = finding
        .suggestion
        .as_ref()
        .is_some_and(|suggestion| suggestion.command.is_some());
    if has_command || says_all_names(finding, &fix.title) {
        return None;
    }

    let remark = if finding.is_fix_unverified {
        "not verified".to_owned()
    } else {
        remark(fix.safety)
    };
    Some(format!("{} ({remark})", fix.title))
}

/// Returns whether a finding has advice, and quotes each name of this title there or in its message.
fn says_all_names(finding: &ReportedFinding, title: &str) -> bool {
    let Some(advice) = finding.advice() else {
        return false;
    };
    let texts = [&*finding.message, advice];
    title.split('`').skip(1).step_by(2).all(|name| {
        ["`", "\""].into_iter().any(|quote| {
            let quoted = [quote, name, quote].concat();
            texts.iter().any(|text| text.contains(&quoted))
        })
    })
}

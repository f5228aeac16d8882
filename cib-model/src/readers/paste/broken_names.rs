//! Recognizes a line break inside a setting. Joining such lines with a space would turn `stonith-enabled` into two words.

use crate::facts;
use crate::readers::draft::repairs::Alteration;
use crate::readers::draft::values::is_listed;
use crate::readers::draft::{Repair, Repairs, SpannedText};
use crate::readers::shell::words;

/// The words that can stand between two settings, besides the names of actions.
const KEYWORDS: &str = "attributes clone master meta op op_params op_meta operations params promotable rule utilization";

/// Records that `next` is joined with the command before it, with a space between them.
pub(in crate::readers) fn note_join(
    command: &SpannedText,
    next: &SpannedText,
    repairs: &mut Repairs,
) {
    let span = next.trimmed().span();
    repairs.note(Repair::Joined, span);
    let words = words::split(command).unwrap_or_default();
    let words: Vec<_> = words.iter().map(SpannedText::text).collect();
    let first = next.text().split_whitespace().next().unwrap_or_default();
    if let [.., before, last] = words[..]
        && may_be_one_setting([before, last], first)
    {
        repairs.note_alteration(Some((span, Alteration::BrokenName)));
    }
}

/// Returns whether the last word of a line and the first of the next one may be parts of one `name=value`.
fn may_be_one_setting([before, last]: [&str; 2], first: &str) -> bool {
    let Some((rest, _)) = first.split_once('=') else {
        return false;
    };
    if rest.is_empty() {
        return true;
    }
    if last.contains(['=', ':', '\\']) || last.starts_with("--") {
        return false;
    }

    let name = [last, rest].concat();
    let is_known = |name: &str| {
        facts::cluster_option(name).is_some()
            || facts::meta_attribute(name).is_some()
            || facts::operation_option(name).is_some()
            || facts::fence_parameters().contains(&name)
    };
    let expects_setting = before.contains('=') || before.ends_with(':') || before == "params";
    let is_keyword = is_listed(KEYWORDS, last) || facts::action(last).is_some();
    is_known(&name) || (expects_setting && !is_keyword && !is_known(rest))
}

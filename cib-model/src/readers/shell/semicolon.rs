//! Recognizes a list of nodes whose semicolons are not quoted: `pcmk_host_map=a:vm1;b:vm2`.

use std::ops::Range;

use crate::readers::draft::values::is_listed;
use crate::readers::draft::{SpannedText, values};
use crate::text::SyntaxError;

/// The commands that scripts write after a semicolon without a space.
const COMMANDS: &str =
    "fi done esac then do pcs crm sudo echo sleep exit return break continue true";

/// If the semicolon after `word` is meant as a part of it, returns the length of the rest, and the error.
pub(super) fn rest_of_list(
    script: &SpannedText,
    word: Range<usize>,
) -> Option<(usize, SyntaxError)> {
    let (name, first) = script.text()[word.clone()].split_once('=')?;
    if !values::NODE_LISTS.contains(&name) && name != "pcmk_delay_base" {
        return None;
    }

    let after = &script.text()[word.end..];
    let end = after.find(|c: char| c.is_whitespace() || "&|()<>\\\"'`".contains(c));
    let rest = after[..end.unwrap_or(after.len())].trim_end_matches(';');
    let second = rest.split(';').nth(1)?;
    if second.is_empty() || is_listed(COMMANDS, second) || first.contains(['"', '\'', '\\']) {
        return None;
    }

    let error = SyntaxError::new(
        script.slice(word.end..word.end + 1).span(),
        format!("the shell ends the command at this `;`: `{name}` gets only its first entry"),
        format!("quote the value: `{name}=\"{first}{rest}\"`"),
    );
    Some((rest.len(), error))
}

//! Keeps a plan from writing masks, and from showing secrets without a note.

use std::borrow::Cow;

use super::{PlanError, PlanFormat};
use crate::cib::Parsed;
use crate::readers::script::UNKNOWN_SECRET;
use crate::secrets::{masked_text, masked_value};
use crate::text::hash::HashSet;
use crate::text::quote_value;
use crate::value::placeholder::{HIDDEN, is_masked};

/// The elements by which a note names the place of a secret.
const OWNERS: &str = "primitive template group clone master bundle node alert rsc_location \
    cluster_property_set rsc_defaults op_defaults";

/// A value that reports mask, or a part of which they mask.
#[derive(PartialEq, Eq, Hash)]
struct Secret {
    owner: String,
    name: String,
    value: String,
    is_pair: bool,
}

impl Secret {
    /// Returns the start of the value, which quoting leaves as it is.
    fn start(&self) -> &str {
        let mut parts = self.value.split(['\'', '"', '\\', '&', '<', '>']);
        parts.next().unwrap_or_default()
    }

    fn is_in(&self, text: &str) -> bool {
        let mut lines = text.lines();
        lines
            .any(|line| line.contains(self.start()) && (!self.is_pair || line.contains(&self.name)))
    }

    fn note(&self) -> String {
        let name = quote_value(&self.name);
        let owner = quote_value(&self.owner);
        format!("the plan contains the secret {name} of {owner}")
    }
}

fn secrets(parsed: &Parsed<'_>) -> Vec<Secret> {
    // Fast path: masking changes nothing in such a text, and no value can contain a mask.
    let text = parsed.source.text();
    if matches!(masked_text(parsed.source), Cow::Borrowed(_)) && !text.contains(['*', '&']) {
        return Vec::new();
    }

    let mut secrets = Vec::new();
    let mut owners = Vec::new();
    for (depth, node) in parsed.configured() {
        let value = |name| {
            Some(
                node.attributes()
                    .find(|it| it.name == name)?
                    .value
                    .into_owned(),
            )
        };
        owners.retain(|(outer, _)| *outer < depth);
        if owners.is_empty() || OWNERS.split_whitespace().any(|tag| tag == node.tag()) {
            let name = value("uname").or_else(|| value("id"));
            owners.push((depth, name.unwrap_or_else(|| node.tag().to_owned())));
        }

        for attribute in node.attributes().filter(|it| !is_masked(&it.value)) {
            if !masked_value(parsed.source, attribute.value_span).contains("****") {
                continue;
            }

            let pair = value("name").filter(|_| node.tag() == "nvpair");
            secrets.push(Secret {
                owner: owners.last().map_or_default(|(_, id)| id.clone()),
                is_pair: pair.is_some(),
                name: pair.unwrap_or_else(|| attribute.name.to_owned()),
                value: attribute.value.into_owned(),
            });
        }
    }
    secrets
}

/// Checks the text of a plan, and returns a note for each secret in it.
pub(super) fn check(
    text: &str,
    old: &Parsed<'_>,
    new: &Parsed<'_>,
    format: PlanFormat,
) -> Result<Vec<String>, PlanError> {
    check_masks(text)?;
    let known: HashSet<_> = secrets(old).into_iter().collect();
    let (unchanged, mut shown): (Vec<_>, Vec<_>) =
        secrets(new).into_iter().partition(|it| known.contains(it));
    for secret in unchanged {
        let is_like =
            |other: &Secret| other.name == secret.name && other.value.contains(secret.start());
        if !secret.is_in(text) || shown.iter().any(is_like) {
            continue;
        }
        // Another format can leave out a pair, but each repeats the other attributes of a changed element.
        if secret.is_pair {
            let owner = quote_value(&secret.owner);
            let name = quote_value(&secret.name);
            let what = format!("the change to {owner} without repeating its secret {name}");
            return Err(PlanError::inexpressible(format, what));
        }
        shown.push(secret);
    }
    Ok(shown.iter().map(Secret::note).collect())
}

/// Fails if a text has a stand-in for a value.
pub(super) fn check_masks(text: &str) -> Result<(), PlanError> {
    if text.contains(HIDDEN) || text.contains(UNKNOWN_SECRET) {
        return Err(PlanError::Refused(
            "a value that the plan must write is masked or a placeholder; write it out, or use XML"
                .to_owned(),
        ));
    }
    Ok(())
}

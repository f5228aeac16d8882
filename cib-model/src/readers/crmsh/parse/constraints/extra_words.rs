//! Recognizes a constraint that is complete without one of the words before its score.

use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::crmsh::parse::common::scores;
use crate::readers::draft::{SpannedText, values};
use crate::readers::store::Store;
use crate::text::{SyntaxError, quote_value};
use crate::value::{Role, Scalar as _};

/// Returns the error for `location ban fence_a st-a -inf: a`. `first` is the word that was read as the resource.
pub(super) fn in_location(
    first: &SpannedText,
    cursor: &Cursor<'_>,
    store: &Store,
) -> Option<SyntaxError> {
    let mut rest = cursor.clone();
    let second = rest.next().filter(|word| is_name(word))?;
    let has_node = scores::is_score(rest.text()) && rest.remaining() == 2;
    // In `location l db Promoted inf: a`, the role only lacks its `role=`.
    if !(has_node || rest.is_keyword(&["rule"])) || Role::read(second.text()).is_ok() {
        return None;
    }

    let [one, other] = [first, second].map(|word| quote_value(word.text()));
    Some(match (store.has(first.text()), store.has(second.text())) {
        (false, true) => unexpected(first, &format!("before resource {other}")),
        (true, false) => unexpected(second, &format!("after resource {one}")),
        (true, true) if first.text() == second.text() => unexpected(second, "before the score"),
        (true, true) => SyntaxError::new(
            second.span(),
            format!("{one} and {other} are two resources, but only one is allowed without braces"),
            format!(
                "write `{{ {} {} }}`, or remove one of them",
                first.text(),
                second.text()
            ),
        ),
        (false, false) => SyntaxError::new(
            second.span(),
            format!("expected one resource, found {one} and {other}"),
            "remove the word that is not the resource",
        ),
    })
}

/// Returns the error for `colocation vip with-db inf: vip db`, in which the score and at least `resources` words follow
/// the next word.
pub(super) fn before_score(
    cursor: &Cursor<'_>,
    resources: usize,
    store: &Store,
) -> Option<SyntaxError> {
    let mut rest = cursor.clone();
    // A resource is not superfluous, but on the wrong side of the score.
    let word = rest
        .next()
        .filter(|word| is_name(word) && !store.has(word.text()))?;
    let next = rest.next_if(scores::is_score)?;
    let place = format!("before {}", quote_value(next.text()));
    (rest.remaining() >= resources).then(|| unexpected(word, &place))
}

/// Returns whether a word can be an id. A score without its colon cannot.
fn is_name(word: &SpannedText) -> bool {
    let text = word.text();
    !text.contains([':', '=', '{', '}', '(', ')', '[', ']'])
        && !values::is_unknown(text)
        && scores::parse_score(word).is_none()
}

fn unexpected(word: &SpannedText, place: &str) -> SyntaxError {
    let shown = quote_value(word.text());
    SyntaxError::new(
        word.span(),
        format!("unexpected word {shown} {place}"),
        format!("remove {shown}"),
    )
}

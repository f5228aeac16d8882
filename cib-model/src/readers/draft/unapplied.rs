//! Decides which parts of a configuration are in doubt if a statement was not applied.

use crate::cib::gap::Gap;
use crate::readers::draft::values::is_listed;

/// The gaps that a statement leaves if it can do anything, as `cibadmin --replace` can.
pub(in crate::readers) const ANYTHING: [Gap; 3] = [Gap::Options, Gap::Resources, Gap::Constraints];

/// The number of words in which the keyword is searched: `crm -F configure location`.
const MAX_LEADING_WORDS: usize = 4;

/// Returns the gaps that a crm or pcs statement leaves. One that does not concern fencing leaves its checks on.
pub(in crate::readers) fn gaps_of(statement: &str) -> &'static [Gap] {
    let mut words = statement.split_whitespace();
    let mut leading = Vec::new();
    while leading.len() < MAX_LEADING_WORDS
        && let Some(word) = words.next()
    {
        if word == "-f" {
            words.next();
        } else {
            leading.push(word);
        }
    }

    let starts_with = |keywords| leading.iter().any(|word| is_listed(keywords, word));
    let mentions = |parts: &[&str]| parts.iter().any(|part| statement.contains(part));
    let sets_fencing_option =
        mentions(&["stonith-", "fencing-"]) && !mentions(&["stonith:", "stonith "]);
    if starts_with("constraint location order colocation rsc_ticket") {
        &[Gap::Constraints]
    } else if starts_with("property") || sets_fencing_option {
        &[Gap::Options]
    } else if mentions(&["stonith", "fenc", "pcmk_", "hostlist"]) {
        &[Gap::Resources]
    } else if starts_with("primitive group clone ms create update meta tag alert acl") {
        &[Gap::Services]
    } else {
        &[Gap::Services, Gap::Constraints]
    }
}

#[cfg(test)]
mod tests {
    use super::{Gap, gaps_of};

    #[test]
    fn only_statements_about_fencing_put_it_in_doubt() {
        for (statement, gaps) in [
            ("location l fence-a -inf a", &[Gap::Constraints][..]),
            ("pcs -f x.xml constraint order a b", &[Gap::Constraints]),
            ("pcs property set $OPTIONS", &[Gap::Options]),
            ("propety stonith-enabled=false", &[Gap::Options]),
            ("pcs stonith create stonith-a", &[Gap::Resources]),
            ("primitive f stonith:external/sbd x", &[Gap::Resources]),
            ("pcs resource create vip", &[Gap::Services]),
            ("pcs resource move vip", &[Gap::Services, Gap::Constraints]),
        ] {
            assert_eq!(gaps_of(statement), gaps, "{statement}");
        }
    }
}

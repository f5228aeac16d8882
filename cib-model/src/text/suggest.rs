//! Suggests the closest known word for a misspelled one.

use crate::text::sort::StableSort as _;

/// The maximum edit distance that still counts as a typo, for long words.
const MAX_TYPOS: usize = 3;

/// Returns the candidate with the smallest edit distance to `word`, if it is close enough to be a typo. Ignores the
/// case of `word`.
///
/// ```
/// assert_eq!(cib_model::text::suggest("intervall", ["id", "interval"].into_iter()), Some("interval"));
/// assert_eq!(cib_model::text::suggest("colour", ["id", "interval"].into_iter()), None);
/// ```
pub fn suggest<'c>(word: &str, mut candidates: impl Iterator<Item = &'c str>) -> Option<&'c str> {
    closest_word(word, &mut candidates)
}

fn closest_word<'c>(word: &str, candidates: &mut dyn Iterator<Item = &'c str>) -> Option<&'c str> {
    /// Longer than any known name. Skipping longer words keeps huge values from being slow.
    const MAX_WORD_LENGTH: usize = 64;
    if word.len() > MAX_WORD_LENGTH {
        return None;
    }
    let word = word.to_lowercase();
    let distances = candidates.filter_map(|candidate| {
        Some((
            bounded_edit_distance(MAX_TYPOS, &word, candidate)?,
            candidate,
        ))
    });
    let (distance, candidate) = distances.min_by_key(|(distance, _)| *distance)?;
    (distance <= max_typos_for_length(candidate.chars().count())).then_some(candidate)
}

/// Like [`suggest`], for the names of nodes, domains and resources, which often differ only in a number or a last
/// letter. Such a name is another object and not a typo. Returns `None` if several candidates are equally close.
///
/// ```
/// use cib_model::internal::suggest_name;
///
/// assert_eq!(suggest_name("nodee2", ["node1", "node2"].into_iter()), Some("node2"));
/// assert_eq!(suggest_name("node4", ["node1", "node2"].into_iter()), None);
/// ```
pub fn suggest_name<'c>(
    name: &str,
    mut candidates: impl Iterator<Item = &'c str>,
) -> Option<&'c str> {
    closest_name(name, &mut candidates)
}

fn closest_name<'c>(name: &str, candidates: &mut dyn Iterator<Item = &'c str>) -> Option<&'c str> {
    let name = name.to_lowercase();
    let mut close: Vec<_> = candidates
        .filter_map(|candidate| {
            let lower = candidate.to_lowercase();
            suggest(&name, std::iter::once(&*lower)).filter(|_| !are_siblings(&name, &lower))?;
            Some((bounded_edit_distance(MAX_TYPOS, &name, &lower)?, candidate))
        })
        .collect();
    close.stable_sort();
    close.dedup();
    match close[..] {
        [(best, _), (second, _), ..] if best == second => None,
        _ => close.first().map(|(_, candidate)| *candidate),
    }
}

/// Returns whether two names belong to a series, as `node1` and `node4`, or `db-a` and `db-b`.
fn are_siblings(one: &str, other: &str) -> bool {
    let numbers = |name| {
        let digits = str::split(name, |c: char| !c.is_ascii_digit()).filter(|it| !it.is_empty());
        digits.map(|digits| digits.trim_start_matches('0'))
    };
    let words = |name| str::split(name, |c: char| !c.is_alphabetic());
    let stem = |word| str::strip_suffix(word, |_| true);
    let have_same_stems = words(one).map(stem).eq(words(other).map(stem));
    !numbers(one).eq(numbers(other)) || (have_same_stems && !words(one).eq(words(other)))
}

/// Returns the maximum edit distance that counts as a typo for a word of this length.
fn max_typos_for_length(length: usize) -> usize {
    (length / 3).clamp(1, MAX_TYPOS)
}

/// A summary of a word for fast comparisons: its set of letters and its length, ignoring case, `-` and `_`.
#[derive(Clone, Copy)]
pub(crate) struct WordSummary {
    letters: u64,
    length: usize,
    max_typos: usize,
}

impl WordSummary {
    /// Summarizes a word. Returns `None` if it is not ASCII.
    pub(crate) fn of(word: &str) -> Option<Self> {
        let mut letters = 0;
        let mut length = 0;
        for byte in word.bytes() {
            match byte {
                b'-' | b'_' => continue,
                0x80.. => return None,
                _ => letters |= 1 << (byte.to_ascii_uppercase() % 64),
            }
            length += 1;
        }
        Some(Self {
            letters,
            length,
            max_typos: max_typos_for_length(word.len()),
        })
    }

    /// Returns true if the word certainly differs from `known` too much for [`suggest`] to choose it.
    pub(crate) fn is_far_from(self, known: Self) -> bool {
        self.length.abs_diff(known.length) > known.max_typos
            || letter_difference(self.letters, known.letters) > known.max_typos
    }
}

/// Returns a lower bound for the edit distance: the most letters that one set has and the other lacks.
fn letter_difference(one: u64, other: u64) -> usize {
    (one & !other).count_ones().max((other & !one).count_ones()) as usize
}

/// Returns the Damerau-Levenshtein distance between two words, or `None` if it exceeds `max`.
pub(crate) fn bounded_edit_distance(max: usize, one: &str, other: &str) -> Option<usize> {
    // Comparing the letter sets rules out nearly all words, and is much faster than computing the distance.
    let letters = |word: &str| {
        let bits = word.chars().map(|letter| 1 << (u32::from(letter) % 64));
        bits.fold(0_u64, |all, bit| all | bit)
    };
    if letter_difference(letters(one), letters(other)) > max
        || one.chars().count().abs_diff(other.chars().count()) > max
    {
        return None;
    }
    Some(strsim::damerau_levenshtein(one, other)).filter(|distance| *distance <= max)
}

#[cfg(test)]
mod tests {
    use super::{WordSummary, bounded_edit_distance, suggest, suggest_name};

    #[test]
    fn names_of_a_series_are_not_typos() {
        let names = [
            "node1",
            "node2",
            "Mgmt01",
            "hana-a",
            "fence-db1",
            "alder",
            "elder",
        ];

        for (name, expected) in [
            ("node01", Some("node1")),
            ("ndoe2", Some("node2")),
            ("mgnt01", Some("Mgmt01")),
            ("hana_a", Some("hana-a")),
            ("fnece-db1", Some("fence-db1")),
            ("node4", None),
            ("node", None),
            ("node12", None),
            ("mgmt02", None),
            ("hana-b", None),
            ("fence-db3", None),
            ("older", None),
        ] {
            assert_eq!(suggest_name(name, names.into_iter()), expected, "{name}");
        }
    }

    #[test]
    fn letter_filter_keeps_all_close_words() {
        let words = [
            "", "a", "ab", "ba", "abc", "ca", "node1", "ndoe12", "nöde1", "NODE1", "stop",
        ];
        for (one, other) in words.iter().flat_map(|one| words.map(|other| (one, other))) {
            let distance = strsim::damerau_levenshtein(one, other);
            for max in 0..4 {
                let expected = (distance <= max).then_some(distance);
                assert_eq!(
                    bounded_edit_distance(max, one, other),
                    expected,
                    "{one} {other}"
                );
            }
        }
    }

    #[test]
    fn outline_filter_keeps_all_typos() {
        let words = [
            "a",
            "ip",
            "pi",
            "i_p",
            "IP",
            "-",
            "nic",
            "ni-",
            "login",
            "logn",
            "lgo_in",
            "use_ssl",
            "use-ssl",
            "usessl",
            "use__ssl",
            "power_timeout",
            "pwr_timeout",
            "POWERTIMEOUT",
        ];
        let is_far = |word, known| {
            let (word, known) = WordSummary::of(word).zip(WordSummary::of(known)).unwrap();
            word.is_far_from(known)
        };
        let bare = |word: &str| word.to_lowercase().replace(['-', '_'], "");

        for (word, known) in words
            .iter()
            .flat_map(|one| words.map(|other| (*one, other)))
        {
            let is_typo = suggest(word, [&*known.to_lowercase()].into_iter()).is_some();
            let is_near = is_typo || bare(word) == bare(known);
            assert!(!(is_near && is_far(word, known)), "{word} {known}");
        }
        assert!(is_far("colour", "state") && is_far("p", "passwd"));
    }

    #[test]
    fn suggests_for_typos_but_not_unrelated_words() {
        let words = ["qemu", "lxc", "freeze", "stop"];
        assert_eq!(suggest("qmeu", words.into_iter()), Some("qemu"));
        assert_eq!(suggest("LXC", words.into_iter()), Some("lxc"));
        assert_eq!(suggest("frezee", words.into_iter()), Some("freeze"));
        assert_eq!(suggest("banana", words.into_iter()), None);
        assert_eq!(suggest(&"l".repeat(1000), words.into_iter()), None);
    }
}

//! The known word that a misspelt one was probably meant to be.

/// How many changes still make a slip of a long word.
const MOST_SLIPS: usize = 3;

/// The candidate that a word was probably meant to be: the one that needs the fewest changes, if that is a slip and not
/// another word. Case does not count.
///
/// ```
/// assert_eq!(cib_model::nearest("intervall", ["id", "interval"].into_iter()), Some("interval"));
/// assert_eq!(cib_model::nearest("colour", ["id", "interval"].into_iter()), None);
/// ```
pub fn nearest<'c>(word: &str, candidates: impl Iterator<Item = &'c str>) -> Option<&'c str> {
    /// Longer than any known name, so that a value of any length costs nothing.
    const LONGEST: usize = 64;
    if word.len() > LONGEST {
        return None;
    }
    let word = word.to_lowercase();
    let distances = candidates
        .filter_map(|candidate| Some((distance_up_to(MOST_SLIPS, &word, candidate)?, candidate)));
    let (distance, candidate) = distances.min_by_key(|(distance, _)| *distance)?;
    (distance <= slips_of(candidate)).then_some(candidate)
}

/// How many changes still make a slip of this word.
fn slips_of(word: &str) -> usize {
    (word.chars().count() / 3).clamp(1, MOST_SLIPS)
}

/// Whether a word in lower case is near enough to another in any case for [`nearest`] to choose that. False only if it is sure.
pub(crate) fn may_be_slip(word: &str, of: &str) -> bool {
    let has_case = |byte: u8| byte.is_ascii_uppercase() || !byte.is_ascii();
    of.bytes().any(has_case) || distance_up_to(slips_of(of), word, of).is_some()
}

/// How many letters are wrong, missing, too many or swapped, unless that is more than `most`.
pub(crate) fn distance_up_to(most: usize, one: &str, other: &str) -> Option<usize> {
    // Each letter that only one word has is a change. That rules out nearly all words, in a fraction of the time.
    let letters = |word: &str| {
        let bits = word.chars().map(|letter| 1 << (u32::from(letter) % 64));
        bits.fold(0_u64, |all, bit| all | bit)
    };
    let (own, others) = (letters(one), letters(other));
    let lacking = (own & !others)
        .count_ones()
        .max((others & !own).count_ones());
    if lacking as usize > most || one.chars().count().abs_diff(other.chars().count()) > most {
        return None;
    }
    Some(strsim::damerau_levenshtein(one, other)).filter(|distance| *distance <= most)
}

#[cfg(test)]
mod tests {
    use super::{distance_up_to, nearest};

    #[test]
    fn letters_rule_out_no_word_that_is_near() {
        let words = [
            "", "a", "ab", "ba", "abc", "ca", "node1", "ndoe12", "nöde1", "NODE1", "stop",
        ];
        for (one, other) in words.iter().flat_map(|one| words.map(|other| (one, other))) {
            let distance = strsim::damerau_levenshtein(one, other);
            for most in 0..4 {
                let expected = (distance <= most).then_some(distance);
                assert_eq!(distance_up_to(most, one, other), expected, "{one} {other}");
            }
        }
    }

    #[test]
    fn a_slip_is_recognised_and_another_word_is_not() {
        let words = ["qemu", "lxc", "freeze", "stop"];
        assert_eq!(nearest("qmeu", words.into_iter()), Some("qemu"));
        assert_eq!(nearest("LXC", words.into_iter()), Some("lxc"));
        assert_eq!(nearest("frezee", words.into_iter()), Some("freeze"));
        assert_eq!(nearest("banana", words.into_iter()), None);
        assert_eq!(nearest(&"l".repeat(1000), words.into_iter()), None);
    }
}

//! The known word that a misspelt one was probably meant to be.

/// How many changes still make a slip of a long word.
const MOST_SLIPS: usize = 3;

/// The candidate that a word was probably meant to be: the one that needs the fewest changes, if that is a slip and not
/// another word. Case does not count.
///
/// ```
/// assert_eq!(cib_model::text::suggest("intervall", ["id", "interval"].into_iter()), Some("interval"));
/// assert_eq!(cib_model::text::suggest("colour", ["id", "interval"].into_iter()), None);
/// ```
#[doc(alias = "nearest")]
pub fn suggest<'c>(word: &str, candidates: impl Iterator<Item = &'c str>) -> Option<&'c str> {
    /// Longer than any known name, so that a value of any length costs nothing.
    const LONGEST: usize = 64;
    if word.len() > LONGEST {
        return None;
    }
    let word = word.to_lowercase();
    let distances = candidates
        .filter_map(|candidate| Some((distance_up_to(MOST_SLIPS, &word, candidate)?, candidate)));
    let (distance, candidate) = distances.min_by_key(|(distance, _)| *distance)?;
    (distance <= slips_by_length(candidate.chars().count())).then_some(candidate)
}

/// How many changes still make a slip of a word with so many letters.
fn slips_by_length(length: usize) -> usize {
    (length / 3).clamp(1, MOST_SLIPS)
}

/// Which letters a word has and how many, whatever their case and without dashes.
#[derive(Clone, Copy)]
pub(crate) struct Outline {
    letters: u64,
    length: usize,
    slips: usize,
}

impl Outline {
    /// None for a word that is not ASCII.
    pub(crate) fn of(word: &str) -> Option<Self> {
        let (mut letters, mut length) = (0, 0);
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
            slips: slips_by_length(word.len()),
        })
    }

    /// Whether it is sure that the word is not the known one, and that [`suggest`] does not choose that for it.
    pub(crate) fn is_far_from(self, known: Self) -> bool {
        self.length.abs_diff(known.length) > known.slips
            || lacking(self.letters, known.letters) > known.slips
    }
}

/// How many letters one set has at most that the other has not: each of them is a change.
fn lacking(one: u64, other: u64) -> usize {
    (one & !other).count_ones().max((other & !one).count_ones()) as usize
}

/// How many letters are wrong, missing, too many or swapped, unless that is more than `most`.
pub(crate) fn distance_up_to(most: usize, one: &str, other: &str) -> Option<usize> {
    // The letters alone rule out nearly all words, in a fraction of the time.
    let letters = |word: &str| {
        let bits = word.chars().map(|letter| 1 << (u32::from(letter) % 64));
        bits.fold(0_u64, |all, bit| all | bit)
    };
    if lacking(letters(one), letters(other)) > most
        || one.chars().count().abs_diff(other.chars().count()) > most
    {
        return None;
    }
    Some(strsim::damerau_levenshtein(one, other)).filter(|distance| *distance <= most)
}

#[cfg(test)]
mod tests {
    use super::{Outline, distance_up_to, suggest};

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
    fn outlines_rule_out_no_slip() {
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
            let (word, known) = Outline::of(word).zip(Outline::of(known)).unwrap();
            word.is_far_from(known)
        };
        let bare = |word: &str| word.to_lowercase().replace(['-', '_'], "");
        for (word, known) in words
            .iter()
            .flat_map(|one| words.map(|other| (*one, other)))
        {
            let is_slip = suggest(word, [&*known.to_lowercase()].into_iter()).is_some();
            let is_near = is_slip || bare(word) == bare(known);
            assert!(!(is_near && is_far(word, known)), "{word} {known}");
        }
        assert!(is_far("colour", "state") && is_far("p", "passwd"));
    }

    #[test]
    fn a_slip_is_recognised_and_another_word_is_not() {
        let words = ["qemu", "lxc", "freeze", "stop"];
        assert_eq!(suggest("qmeu", words.into_iter()), Some("qemu"));
        assert_eq!(suggest("LXC", words.into_iter()), Some("lxc"));
        assert_eq!(suggest("frezee", words.into_iter()), Some("freeze"));
        assert_eq!(suggest("banana", words.into_iter()), None);
        assert_eq!(suggest(&"l".repeat(1000), words.into_iter()), None);
    }
}

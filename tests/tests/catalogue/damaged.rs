//! Checks the invariants of `tests/fuzz` on a fixed set of inputs: the rules' cases, with parts deleted, duplicated or
//! copied elsewhere.

#[path = "../../fuzz/src/promises.rs"]
#[expect(unreachable_pub, reason = "the targets of libFuzzer call them, too")]
mod promises;

use cib_tests::cases;
use cib_tests::sample_size::sample_or_full;
use promises::FILE_SEPARATOR;

/// A deterministic xorshift random number generator.
struct Xorshift(u64);

impl Xorshift {
    fn below(&mut self, end: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        usize::try_from(self.0 % end.max(1) as u64).unwrap_or_default()
    }
}

/// Returns the text with a few random byte ranges deleted or duplicated.
fn damage(text: &str, rng: &mut Xorshift) -> Vec<u8> {
    let mut bytes = text.as_bytes().to_vec();
    for _ in 0..=rng.below(3) {
        let start = rng.below(bytes.len());
        let end = (start + rng.below(40)).min(bytes.len());
        let part = bytes[start..end].to_vec();
        match rng.below(3) {
            0 => drop(bytes.drain(start..end)),
            1 => drop(bytes.splice(start..start, part)),
            _ => {
                let to = rng.below(bytes.len());
                bytes.splice(to..to, part);
            }
        }
    }
    bytes
}

/// Checks an invariant on the rules' cases, both intact and damaged.
fn for_each_input(invariant: fn(&[u8])) {
    let mut rng = Xorshift(2026);
    for rule in cases::sampled_rules() {
        for example in cases::all(rule).take(sample_or_full(1, usize::MAX)) {
            let texts = example.texts().map(|(_, text)| cases::unmark(text).0);
            let texts: Vec<_> = texts.collect();
            let text = texts.join(&char::from(FILE_SEPARATOR).to_string());
            invariant(text.as_bytes());
            invariant(&damage(&text, &mut rng));
        }
    }
}

#[test]
fn findings_on_damaged_documents_are_sound() {
    let mut rng = Xorshift(2026);
    for text in [
        include_str!("../../fixtures/documents/guide.md"),
        include_str!("../../fixtures/documents/playbook.yml"),
    ] {
        for _ in 0..6 {
            promises::assert_documents_are_sound(&damage(text, &mut rng));
        }
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn findings_on_damaged_text_are_sound() {
    for_each_input(promises::assert_findings_are_sound);
}

#[test]
#[ignore = "slow: many combinations"]
fn fixes_on_damaged_text_converge() {
    for_each_input(promises::assert_fixes_converge);
}

#[test]
fn merge_preserves_damaged_base() {
    for_each_input(promises::assert_merge_preserves_base);
}

#[test]
fn value_parsers_stay_in_bounds() {
    for_each_input(promises::assert_value_ranges_in_bounds);
}

//! The promises that `tests/fuzz` looks for breaches of, with a few inputs that are the same in each run: the configurations of
//! the rules, each with something in it moved, doubled or gone.

#[path = "../../fuzz/src/promises.rs"]
#[expect(unreachable_pub, reason = "the targets of libFuzzer call them, too")]
mod promises;

use cib_rules::ALL;
use cib_tests::cases;
use cib_tests::sample_size::usual_or;
use promises::BETWEEN_FILES;

/// Numbers that look random and are the same each time (xorshift).
struct Numbers(u64);

impl Numbers {
    fn below(&mut self, end: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        usize::try_from(self.0 % end.max(1) as u64).unwrap_or_default()
    }
}

/// Another text of the same length or so.
fn damaged(text: &str, numbers: &mut Numbers) -> Vec<u8> {
    let mut bytes = text.as_bytes().to_vec();
    for _ in 0..=numbers.below(3) {
        let start = numbers.below(bytes.len());
        let end = (start + numbers.below(40)).min(bytes.len());
        let part = bytes[start..end].to_vec();
        match numbers.below(3) {
            0 => drop(bytes.drain(start..end)),
            1 => drop(bytes.splice(start..start, part)),
            _ => {
                let to = numbers.below(bytes.len());
                bytes.splice(to..to, part);
            }
        }
    }
    bytes
}

/// Calls it with what the rules have for examples, as it is and damaged.
fn for_each_input(promise: fn(&[u8])) {
    let mut numbers = Numbers(2026);
    for rule in ALL.iter().step_by(usual_or(8, 1)) {
        for example in cases::all(rule).take(usual_or(1, usize::MAX)) {
            let texts = example.texts().map(|(_, text)| cases::unmark(text).0);
            let texts: Vec<_> = texts.collect();
            let text = texts.join(&char::from(BETWEEN_FILES).to_string());
            promise(text.as_bytes());
            promise(&damaged(&text, &mut numbers));
        }
    }
}

#[test]
fn damaged_texts_are_judged() {
    for_each_input(promises::texts_are_judged);
}

#[test]
fn the_fixes_of_a_damaged_text_converge() {
    for_each_input(promises::fixes_converge);
}

#[test]
fn a_merge_into_a_damaged_text_keeps_what_is_there() {
    for_each_input(promises::a_merge_keeps_what_is_there);
}

#[test]
fn any_value_is_read() {
    for_each_input(promises::a_value_is_read);
}

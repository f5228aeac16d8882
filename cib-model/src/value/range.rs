//! Parses the number ranges of `<date_spec>` attributes, such as `9-17`.

use super::{InvalidValue, Scalar};

/// An inclusive range of numbers: `N`, `N-M`, or open-ended `N-` and `-M`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NumberRange {
    /// The lower bound, or `None` if the range is open below.
    pub low: Option<i64>,
    /// The upper bound, or `None` if the range is open above.
    pub high: Option<i64>,
}

impl NumberRange {
    /// Returns whether `number` is in the range.
    pub fn contains(self, number: i64) -> bool {
        self.low.is_none_or(|low| low <= number) && self.high.is_none_or(|high| number <= high)
    }

    /// Returns whether the range is empty because its lower bound exceeds its upper bound.
    pub fn is_reversed(self) -> bool {
        self.low
            .zip(self.high)
            .is_some_and(|(low, high)| low > high)
    }
}

impl Scalar for NumberRange {
    type Value = Self;

    /// Parses a range. A number may have leading whitespace and `+`, but no trailing text (`lib/common/strings.c`,
    /// `pcmk__parse_ll_range`).
    fn read(text: &str) -> Result<Self, InvalidValue> {
        let range = match text.split_once('-') {
            None => parse_bound(text).map(|number| (Some(number), Some(number))),
            Some(("", high)) => parse_bound(high).map(|high| (None, Some(high))),
            Some((low, "")) => parse_bound(low).map(|low| (Some(low), None)),
            Some((low, high)) => parse_bound(low)
                .zip(parse_bound(high))
                .map(|(low, high)| (Some(low), Some(high))),
        };
        let (low, high) = range.ok_or(InvalidValue {
            expected: "a number or a range such as 9-17",
        })?;
        Ok(Self { low, high })
    }
}

fn parse_bound(text: &str) -> Option<i64> {
    let text = text.trim_ascii_start();
    let digits = text.strip_prefix('+').unwrap_or(text);
    let is_number = digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| digits.parse().ok())?
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_may_be_open() {
        let read = |text| {
            NumberRange::read(text)
                .map(|range| (range.low, range.high))
                .ok()
        };
        assert_eq!(read("9-17"), Some((Some(9), Some(17))));
        assert_eq!(read("9"), Some((Some(9), Some(9))));
        assert_eq!(read("9-"), Some((Some(9), None)));
        assert_eq!(read("-17"), Some((None, Some(17))));
        assert_eq!(read(" 9- 017"), Some((Some(9), Some(17))));

        for text in [
            "",
            "-",
            "x",
            "9,17",
            "9-17-18",
            "*",
            "9 ",
            "9 - 17",
            "99999999999999999999",
        ] {
            assert_eq!(read(text), None, "{text:?}");
        }
        assert!(NumberRange::read("17-9").unwrap().is_reversed());
    }
}

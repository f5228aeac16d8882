#![no_main]

use cib_fuzz::promises::assert_value_ranges_in_bounds;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|data: &[u8]| assert_value_ranges_in_bounds(data));

#![no_main]

use cib_fuzz::promises::assert_merge_preserves_base;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|data: &[u8]| assert_merge_preserves_base(data));

#![no_main]

use cib_fuzz::promises::assert_fixes_converge;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|data: &[u8]| assert_fixes_converge(data));

#![no_main]

use cib_fuzz::archives::assert_archive_report_is_deterministic;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|data: &[u8]| assert_archive_report_is_deterministic(data));

//! The command `cib-lint`.

use std::process::ExitCode;

fn main() -> ExitCode {
    reuse_large_blocks();
    cib_lint::interrupt::prepare();
    cib_lint::cli::run(std::env::args_os())
}

/// glibc gives a large block back to the system when it is freed, and new memory costs a fault for each page. It reuses blocks up
/// to the largest size that was freed so far, at most 32 MiB (`M_MMAP_THRESHOLD` in mallopt(3)). This block is never written, so
/// it takes no memory.
fn reuse_large_blocks() {
    let mut block = Vec::<u8>::new();
    if block.try_reserve_exact(31 << 20).is_ok() {
        std::hint::black_box(block);
    }
}

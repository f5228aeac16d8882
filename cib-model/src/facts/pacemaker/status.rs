//! Descriptions of the exit codes and operation statuses in `<status>`.

use crate::facts::{EXIT_STATUS, OP_STATUS};

/// Returns a short description of an agent's exit status, such as `not installed` for 5.
pub(crate) fn exit_status(code: i64) -> Option<&'static str> {
    let mut known = EXIT_STATUS.iter();
    known.find_map(|(number, words)| (*number == code).then_some(*words))
}

/// Returns a short description of an `op-status` code. It is empty if only the exit status matters, and `None` for an
/// unknown code.
pub fn op_status(code: i64) -> Option<&'static str> {
    let mut known = OP_STATUS.iter();
    known.find_map(|(number, words)| (*number == code).then_some(*words))
}

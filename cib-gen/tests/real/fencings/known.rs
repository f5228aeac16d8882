//! The generated cases whose verdict differs from the real fencing.

use cib_tests::differences::Known;

pub(super) const KNOWN: &[Known] = &[];

//! The suggestions whose real result differs from the announced one.

use cib_tests::differences::Known;

pub(super) const ALL: &[Known] = &[];

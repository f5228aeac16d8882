//! What the tests of all features share.

pub(crate) mod fleet;
pub(crate) mod parsed_output;
pub(crate) mod running_cib;
pub(crate) mod sample;
pub(crate) mod sandbox;
pub(crate) mod small_cluster;

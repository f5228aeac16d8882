//! The elements of a CIB, declared with the macros of [`element`](super::element).

pub(crate) mod acl;
pub(crate) mod constraint;
pub(crate) mod document;
pub(crate) mod nvset;
pub(crate) mod resource;
pub(crate) mod status;

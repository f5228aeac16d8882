//! The drawing code that the pictures of fencing, resources and history share.

mod canvas;
pub(crate) mod quoting;
mod text;

pub(crate) use canvas::{Canvas, TextStyle};

/// The style sheet embedded in every picture.
pub(crate) const STYLE: &str = include_str!("picture/style.css");

pub(crate) fn to_i64(count: usize) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

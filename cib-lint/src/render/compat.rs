//! The HTML functions of earlier versions. Do not use them inside the workspace.

use std::io::{self, Write};

use cib_model::SourceFile;

use super::html::{HtmlOptions, html_review};
use crate::drill::DrillReport;
use crate::fencing::FencingReport;
use crate::linter::review::Review;
use crate::status::StatusReport;

/// Defines functions that pass their arguments to `html_review`, as the options of the same names.
macro_rules! forward {
    ($($name:ident($($option:ident: $report:ty),+), is_body_only: $is_body_only:literal;)+) => {$(
        #[doc(hidden)]
        #[deprecated(note = "use `html_review`")]
        pub fn $name(
            review: &Review,
            sources: &[SourceFile],
            $($option: &[Option<$report>],)+
            out: &mut dyn Write,
        ) -> io::Result<()> {
            let mut options = HtmlOptions { is_body_only: $is_body_only, ..HtmlOptions::default() };
            $(options.$option = $option;)+
            html_review(review, sources, &options, out)
        }
    )+};
}

forward! {
    html(fencing: FencingReport), is_body_only: false;
    html_with_drills(fencing: FencingReport, drills: DrillReport), is_body_only: false;
    html_with_status(fencing: FencingReport, drills: DrillReport, statuses: StatusReport), is_body_only: false;
    html_body(fencing: FencingReport), is_body_only: true;
    html_body_with_status(fencing: FencingReport, statuses: StatusReport), is_body_only: true;
}

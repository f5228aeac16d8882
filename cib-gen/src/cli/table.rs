//! Formats a text table for the terminal.

use std::fmt::Write as _;

use cib_lint::system::terminal::wrap;

use crate::diagnostic::text::escape_unprintable;

/// Returns the header and each row. The last column is wrapped, and the others are padded to their widest cell.
pub(super) fn lines<const N: usize>(
    head: &[&str; N],
    rows: &[[String; N]],
    line_width: usize,
) -> Vec<String> {
    let head = head.map(str::to_owned);
    let rows: Vec<_> = [&head].into_iter().chain(rows).collect();
    let shown: Vec<_> = rows
        .iter()
        .map(|row| row.each_ref().map(|cell| escape_unprintable(cell)))
        .collect();
    let width = |column: usize| {
        let widths = shown.iter().map(|row| row[column].chars().count());
        widths.max().unwrap_or(0)
    };
    let widths: Vec<_> = (0..N - 1).map(|column| width(column) + 2).collect();
    let line = |row: &[String; N]| {
        let mut line = String::new();
        for (cell, width) in row.iter().zip(&widths) {
            let _ = write!(line, "{cell:width$}");
        }
        line + &wrap(&row[N - 1], widths.iter().sum(), line_width)
    };
    shown.iter().map(line).collect()
}

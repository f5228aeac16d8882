//! Formats a text table for the terminal.

use crate::diagnostic::text::escape_unprintable;

/// Renders a header and rows, padding all columns but the last to their widest cell.
pub(super) fn render<const N: usize>(head: &[&str; N], rows: &[[String; N]]) -> String {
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
    let line = |row: &[String; N]| {
        let cells = row.iter().enumerate().map(|(column, cell)| {
            let width = if column + 1 < N { width(column) + 2 } else { 0 };
            format!("{cell:width$}")
        });
        format!("{}\n", cells.collect::<String>().trim_end())
    };
    shown.iter().map(line).collect()
}

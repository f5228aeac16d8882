//! Fits the columns of the fencing table into the terminal width.

use cib_model::internal::StableSort as _;

use crate::text::terminal::{Page, Style, pad, wrap_words};

/// The number of spaces between two columns.
const GAP: usize = 2;
/// The minimum width for the text of a banner.
const MIN_WIDTH: usize = 8;
/// The last column moves below the rows if it would be narrower than this.
const MIN_LAST_COLUMN_WIDTH: usize = 20;

/// The styled text of a table cell.
#[derive(Debug, Clone)]
pub(super) struct Cell {
    text: String,
    style: Style,
}

impl Cell {
    pub(super) fn styled(text: impl Into<String>, style: Style) -> Self {
        let text = text.into();
        Self { text, style }
    }

    pub(super) fn plain(text: impl Into<String>) -> Self {
        Self::styled(text, Style::Normal)
    }

    fn wrapped(&self, width: usize) -> Vec<Self> {
        let lines = wrap_words(&self.text, width).into_iter();
        lines.map(|line| Self::styled(line, self.style)).collect()
    }

    fn width(&self) -> usize {
        self.text.chars().count()
    }

    fn longest_word(&self) -> usize {
        let words = self.text.split(' ');
        words.map(|word| word.chars().count()).max().unwrap_or(0)
    }
}

/// The table cells for one node.
#[derive(Debug)]
pub(super) struct Block {
    /// The node name, in the first column.
    pub(super) name: Cell,
    /// Text that spans the middle columns, above the rows.
    pub(super) banner: Vec<Cell>,
    /// The middle columns, one row for each device.
    pub(super) rows: Vec<[Cell; 5]>,
    /// The weak points, in the last column.
    pub(super) weak_points: Vec<Cell>,
}

impl Block {
    /// Turns the banner into a row, so that each of its texts has a column.
    pub(super) fn move_banner_into_columns(&mut self) {
        let mut cells = std::mem::take(&mut self.banner).into_iter();
        let row = std::array::from_fn(|_| cells.next().unwrap_or_else(|| Cell::plain("")));
        self.rows.push(row);
    }
}

/// A cell, and the terminal column where it starts.
pub(super) type PositionedCell = (usize, Cell);

/// The widths of the table columns. A column of width 0 is omitted.
#[derive(Debug)]
pub(super) struct Widths {
    columns: Vec<usize>,
    line: usize,
}

impl Widths {
    /// Narrows the widest columns until the table fits, but none below its longest word. If that leaves too little room
    /// for the last column, it gets no width, and its texts go below the rows.
    pub(super) fn fit(captions: &[&str], blocks: &[Block], width: usize) -> Self {
        let mut columns = measure(captions, blocks, Cell::width);
        let mut minimums = measure(captions, blocks, Cell::longest_word);
        let last = columns.len() - 1;
        minimums[last] = minimums[last].max(columns[last].min(MIN_LAST_COLUMN_WIDTH));
        if total(&minimums) > width {
            (columns[last], minimums[last]) = (0, 0);
        }

        while total(&columns) > width {
            let shrinkable = columns
                .iter_mut()
                .zip(&minimums)
                .filter(|(column, minimum)| **column > **minimum);
            match shrinkable.map(|(column, _)| column).max() {
                Some(widest) => *widest -= 1,
                None => break,
            }
        }

        Self {
            columns,
            line: width,
        }
    }

    /// Lays out the captions of the columns.
    pub(super) fn captions(&self, captions: &[&str]) -> Vec<Vec<PositionedCell>> {
        let mut lines = Vec::new();
        for (at, caption) in captions.iter().enumerate() {
            if self.width(at) > 0 {
                self.place(&mut lines, 0, at, &Cell::styled(*caption, Style::Faint));
            }
        }
        lines
    }

    fn width(&self, column: usize) -> usize {
        self.columns.get(column).copied().unwrap_or_default()
    }

    /// Returns the terminal column where a table column starts.
    fn start(&self, column: usize) -> usize {
        let before = self.columns.iter().take(column).filter(|width| **width > 0);
        before.map(|width| width + GAP).sum()
    }

    /// Lays out the lines of one node.
    pub(super) fn lines(&self, block: &Block) -> Vec<Vec<PositionedCell>> {
        let last = self.columns.len() - 1;
        let mut lines = self.banner(block, last);
        for row in &block.rows {
            let above = lines.len();
            for (at, cell) in row.iter().enumerate() {
                if self.width(at + 1) > 0 {
                    self.place(&mut lines, above, at + 1, cell);
                }
            }
        }

        self.place(&mut lines, 0, 0, &block.name);
        let mut above = 0;
        for cell in &block.weak_points {
            if self.width(last) > 0 {
                above = self.place(&mut lines, above, last, cell);
            } else {
                let below = lines.len();
                let start = self.start(1);
                let cell = Cell::styled(format!("weak point: {}", cell.text), cell.style);
                stack_cells(
                    &mut lines,
                    below,
                    start,
                    cell.wrapped(self.line.saturating_sub(start)),
                );
            }
        }
        lines
    }

    /// Puts a cell into its column, starting at line `above`. Returns the index of the line below it.
    fn place(
        &self,
        lines: &mut Vec<Vec<PositionedCell>>,
        above: usize,
        column: usize,
        cell: &Cell,
    ) -> usize {
        let start = self.start(column);
        stack_cells(lines, above, start, cell.wrapped(self.width(column)))
    }

    /// Lays out the banner texts side by side, starting at the second column and leaving room for the weak points.
    fn banner(&self, block: &Block, last: usize) -> Vec<Vec<PositionedCell>> {
        let mut lines = Vec::new();
        let mut start = self.start(1);
        let end = if block.weak_points.is_empty() || self.width(last) == 0 {
            self.line
        } else {
            self.start(last).saturating_sub(GAP)
        };
        for cell in &block.banner {
            stack_cells(
                &mut lines,
                0,
                start,
                cell.wrapped(end.saturating_sub(start).max(MIN_WIDTH)),
            );
            start += cell.width() + GAP;
        }
        lines
    }
}

/// Returns the largest size of a cell in each column, and at least that of the caption. An empty column has the size 0.
fn measure(captions: &[&str], blocks: &[Block], size: fn(&Cell) -> usize) -> Vec<usize> {
    let mut sizes = vec![0; captions.len()];
    let last = sizes.len() - 1;
    for block in blocks {
        let rows = block.rows.iter().flat_map(|row| (1..).zip(row));
        let weak_points = block.weak_points.iter().map(|cell| (last, cell));
        for (column, cell) in rows.chain(weak_points).chain([(0, &block.name)]) {
            sizes[column] = sizes[column].max(size(cell));
        }
    }
    for (size, caption) in sizes
        .iter_mut()
        .zip(captions)
        .filter(|(size, _)| **size > 0)
    {
        *size = caption.chars().count().max(*size);
    }
    sizes
}

/// Returns the width of a table with these columns.
fn total(columns: &[usize]) -> usize {
    let used = columns.iter().filter(|width| **width > 0);
    used.map(|width| width + GAP)
        .sum::<usize>()
        .saturating_sub(GAP)
}

/// Puts cells on consecutive lines, starting at line `above`. Returns the index of the line below them.
fn stack_cells(
    lines: &mut Vec<Vec<PositionedCell>>,
    above: usize,
    start: usize,
    cells: Vec<Cell>,
) -> usize {
    let below = above + cells.len();
    if lines.len() < below {
        lines.resize_with(below, Vec::new);
    }
    for (line, cell) in lines.iter_mut().skip(above).zip(cells) {
        line.push((start, cell));
    }
    below
}

/// Adds the lines without trailing spaces.
pub(super) fn add_lines(page: &mut Page, lines: Vec<Vec<PositionedCell>>) {
    for mut cells in lines {
        cells.retain(|(_, cell)| !cell.text.is_empty());
        cells.stable_sort_by_key(|(start, _)| *start);
        let mut line = String::new();
        for (start, cell) in cells {
            line = pad(&line, start) + &page.paint(&cell.text, cell.style);
        }
        page.line(0, &line, Style::Normal);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_column_is_narrower_than_its_longest_word() {
        let word = |length| Cell::plain("x".repeat(length));
        let text = |words| Cell::plain(vec!["xxxx"; words].join(" "));
        let block = Block {
            name: word(24),
            banner: Vec::new(),
            rows: vec![[word(0), word(20), text(4), word(3), word(3)]],
            weak_points: vec![text(6)],
        };
        let captions = ["N", "L", "D", "R", "T", "D", "S"];
        let widths = |width| Widths::fit(&captions, std::slice::from_ref(&block), width).columns;
        assert_eq!(widths(110), [24, 0, 20, 19, 3, 3, 29]);
        assert_eq!(widths(90), [24, 0, 20, 10, 3, 3, 20]);
        assert_eq!(widths(80), [24, 0, 20, 19, 3, 3, 0]);
        assert_eq!(widths(40), [24, 0, 20, 4, 3, 3, 0]);
    }
}

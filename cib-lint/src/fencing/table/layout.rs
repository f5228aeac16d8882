//! Columns that fit into a line.

use std::io::{self, Write};

use crate::text::terminal::Style;

/// What is between two columns.
const GAP: usize = 2;
/// The least room for the text of a banner.
const NARROWEST: usize = 8;
/// The last column moves below the rows if it would be narrower than this.
const COMFORTABLE: usize = 20;

/// A text in a column.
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

/// Breaks a text into lines between words. A longer word sticks out, because half a name can read as another name.
pub(super) fn wrap_words(text: &str, width: usize) -> Vec<String> {
    crate::text::terminal::wrap_unbroken(text.split(' '), width)
}

/// What is said of one node.
#[derive(Debug)]
pub(super) struct Block {
    /// The first column.
    pub(super) name: Cell,
    /// What stands across the columns between the first and the last, before the rows.
    pub(super) banner: Vec<Cell>,
    /// The columns between the first and the last.
    pub(super) rows: Vec<[Cell; 5]>,
    /// The last column, beside all of that.
    pub(super) stops: Vec<Cell>,
}

/// A text, and the column of the terminal that it starts in.
type Placed = (usize, Cell);

/// How wide the columns are; a column of no width is left out.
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
        minimums[last] = minimums[last].max(columns[last].min(COMFORTABLE));
        if total(&minimums) > width {
            (columns[last], minimums[last]) = (0, 0);
        }
        while total(&columns) > width {
            let shrinkable = columns.iter_mut().zip(&minimums);
            let shrinkable = shrinkable.filter(|(column, minimum)| **column > **minimum);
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

    /// How many lines a block has.
    pub(super) fn height(&self, block: &Block) -> usize {
        self.lines(block).len()
    }

    /// Writes the captions of the columns.
    pub(super) fn captions(
        &self,
        captions: &[&str],
        color: bool,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let mut lines = Vec::new();
        for (at, caption) in captions.iter().enumerate() {
            if self.width(at) > 0 {
                self.place(&mut lines, 0, at, &Cell::styled(*caption, Style::Faint));
            }
        }
        write_lines(lines, color, out)
    }

    /// Writes a block.
    pub(super) fn block(&self, block: &Block, color: bool, out: &mut dyn Write) -> io::Result<()> {
        write_lines(self.lines(block), color, out)
    }

    fn width(&self, column: usize) -> usize {
        self.columns.get(column).copied().unwrap_or_default()
    }

    /// Where a column starts.
    fn start(&self, column: usize) -> usize {
        let before = self.columns.iter().take(column).filter(|width| **width > 0);
        before.map(|width| width + GAP).sum()
    }

    fn lines(&self, block: &Block) -> Vec<Vec<Placed>> {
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
        for cell in &block.stops {
            if self.width(last) > 0 {
                above = self.place(&mut lines, above, last, cell);
            } else {
                let (below, start) = (lines.len(), self.start(1));
                let cell = Cell::styled(format!("weak point: {}", cell.text), cell.style);
                put(
                    &mut lines,
                    below,
                    start,
                    cell.wrapped(self.line.saturating_sub(start)),
                );
            }
        }
        lines
    }

    /// Puts a cell into its column from the line `above` on, and returns the number of the line beneath it.
    fn place(
        &self,
        lines: &mut Vec<Vec<Placed>>,
        above: usize,
        column: usize,
        cell: &Cell,
    ) -> usize {
        let start = self.start(column);
        put(lines, above, start, cell.wrapped(self.width(column)))
    }

    /// The texts of a banner one behind the other, across all columns behind the first; what stands in the last is left
    /// room.
    fn banner(&self, block: &Block, last: usize) -> Vec<Vec<Placed>> {
        let mut lines = Vec::new();
        let mut start = self.start(1);
        let end = if block.stops.is_empty() || self.width(last) == 0 {
            self.line
        } else {
            self.start(last).saturating_sub(GAP)
        };
        for cell in &block.banner {
            put(
                &mut lines,
                0,
                start,
                cell.wrapped(end.saturating_sub(start).max(NARROWEST)),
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
        let stops = block.stops.iter().map(|cell| (last, cell));
        for (column, cell) in rows.chain(stops).chain([(0, &block.name)]) {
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

/// Puts texts beneath each other.
fn put(lines: &mut Vec<Vec<Placed>>, above: usize, start: usize, cells: Vec<Cell>) -> usize {
    let below = above + cells.len();
    if lines.len() < below {
        lines.resize_with(below, Vec::new);
    }
    for (line, cell) in lines.iter_mut().skip(above).zip(cells) {
        line.push((start, cell));
    }
    below
}

/// Writes lines; nothing stands behind the last text of one.
fn write_lines(lines: Vec<Vec<Placed>>, color: bool, out: &mut dyn Write) -> io::Result<()> {
    for mut line in lines {
        line.retain(|(_, cell)| !cell.text.is_empty());
        line.sort_by_key(|(start, _)| *start);
        let mut column = 0;
        for (start, cell) in line {
            let gap = start.saturating_sub(column);
            write!(out, "{:gap$}{}", "", cell.style.paint(&cell.text, color))?;
            column = start.max(column) + cell.width();
        }
        writeln!(out)?;
    }
    Ok(())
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
            stops: vec![text(6)],
        };
        let captions = ["N", "L", "D", "R", "T", "D", "S"];
        let widths = |width| Widths::fit(&captions, std::slice::from_ref(&block), width).columns;
        assert_eq!(widths(110), [24, 0, 20, 19, 3, 3, 29]);
        assert_eq!(widths(90), [24, 0, 20, 10, 3, 3, 20]);
        assert_eq!(widths(80), [24, 0, 20, 19, 3, 3, 0]);
        assert_eq!(widths(40), [24, 0, 20, 4, 3, 3, 0]);
    }
}

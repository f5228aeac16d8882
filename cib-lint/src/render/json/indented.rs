//! JSON with a line for each value, as `serde_json::to_writer_pretty` writes it. That asks the writer five times and more for each
//! line, and a report can have millions of lines.

use std::io::{self, BufWriter, Write};

use serde::Serialize;
use serde_json::Serializer;
use serde_json::ser::Formatter;

/// What stands between two values. No report is nested deeper than this has room for.
const BREAK: &[u8] = b",\n                                ";
/// How many spaces a level has.
const STEP: usize = 2;

/// Writes a value and the end of its last line.
pub(super) fn write(value: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    let mut out = BufWriter::new(out);
    value.serialize(&mut Serializer::with_formatter(&mut out, Lines::default()))?;
    out.write_all(b"\n")?;
    out.into_inner()?;
    Ok(())
}

#[derive(Default)]
struct Lines {
    spaces: usize,
    /// Whether the array or object that ends next has a value.
    has_value: bool,
}

impl Lines {
    fn open<W: Write + ?Sized>(&mut self, out: &mut W, bracket: u8) -> io::Result<()> {
        self.spaces += STEP;
        self.has_value = false;
        out.write_all(&[bracket])
    }

    fn close<W: Write + ?Sized>(&mut self, out: &mut W, bracket: u8) -> io::Result<()> {
        self.spaces -= STEP;
        if self.has_value {
            self.next_line(out, true)?;
        }
        self.has_value = true;
        out.write_all(&[bracket])
    }

    fn next_line<W: Write + ?Sized>(&mut self, out: &mut W, is_first: bool) -> io::Result<()> {
        self.has_value = true;
        let end = BREAK.len().min(",\n".len() + self.spaces);
        out.write_all(&BREAK[usize::from(is_first)..end])
    }
}

impl Formatter for Lines {
    fn begin_array<W: Write + ?Sized>(&mut self, out: &mut W) -> io::Result<()> {
        self.open(out, b'[')
    }

    fn begin_array_value<W: Write + ?Sized>(&mut self, out: &mut W, first: bool) -> io::Result<()> {
        self.next_line(out, first)
    }

    fn end_array<W: Write + ?Sized>(&mut self, out: &mut W) -> io::Result<()> {
        self.close(out, b']')
    }

    fn begin_object<W: Write + ?Sized>(&mut self, out: &mut W) -> io::Result<()> {
        self.open(out, b'{')
    }

    fn begin_object_key<W: Write + ?Sized>(&mut self, out: &mut W, first: bool) -> io::Result<()> {
        self.next_line(out, first)
    }

    fn begin_object_value<W: Write + ?Sized>(&mut self, out: &mut W) -> io::Result<()> {
        out.write_all(b": ")
    }

    fn end_object<W: Write + ?Sized>(&mut self, out: &mut W) -> io::Result<()> {
        self.close(out, b'}')
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    #[test]
    fn the_layout_is_that_of_serde_json() {
        let values = [
            json!(null),
            json!([]),
            json!({"a": [], "b": {}, "c": [[], [1, {"d": "\"\n"}], {}], "e": [{"f": [{"g": 1}]}]}),
        ];
        for value in values {
            let mut out = Vec::new();
            super::write(&value, &mut out).unwrap();
            assert_eq!(String::from_utf8(out).unwrap(), format!("{value:#}\n"));
        }
    }
}

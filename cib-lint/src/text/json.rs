//! Writes the JSON of all reports.

use std::io::{self, BufWriter, Write};

use serde::Serialize;

/// Writes a value as indented JSON, followed by a newline.
pub(crate) fn write_pretty(value: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    // The serializer writes each token on its own, which is slow through a trait object.
    let mut out = BufWriter::new(out);
    serde_json::to_writer_pretty(&mut out, value)?;
    out.write_all(b"\n")?;
    out.into_inner()?;
    Ok(())
}

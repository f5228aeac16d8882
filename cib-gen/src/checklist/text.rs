//! Renders the checklist as Markdown.

use std::fmt;

use super::Checklist;
use super::item::{Item, Section};
use crate::diagnostic::text::escape_unprintable;

impl fmt::Display for Checklist {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (title, sections) in [
            ("Hypervisors", &self.hypervisors),
            ("Nodes", &self.nodes),
            ("Tests", &self.drill),
        ] {
            let gap = if title == "Hypervisors" { "" } else { "\n" };
            writeln!(f, "{gap}# {title}")?;
            for section in sections {
                write!(f, "\n{section}")?;
            }
        }
        Ok(())
    }
}

impl fmt::Display for Section {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "## {}", escape_unprintable(&self.title))?;
        for item in &self.items {
            write!(f, "\n{item}")?;
        }
        Ok(())
    }
}

impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "- [ ] {}", escape_unprintable(&self.says))?;
        if let Some(proof) = &self.proof {
            f.write_str("\n")?;
            write_code_block(f, &proof.command)?;
            writeln!(f, "\n  Expected: {}", escape_unprintable(&proof.prints))?;
        }
        if let Some(file) = &self.file {
            writeln!(f, "\n  {}:\n", escape_unprintable(&file.place))?;
            write_code_block(f, &file.text)?;
        }
        Ok(())
    }
}

/// Writes an indented Markdown code block.
fn write_code_block(f: &mut fmt::Formatter<'_>, text: &str) -> fmt::Result {
    for line in text.lines() {
        let line = escape_unprintable(line);
        writeln!(f, "{}", format!("      {line}").trim_end())?;
    }
    Ok(())
}

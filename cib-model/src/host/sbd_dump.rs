//! Parses the output of `sbd dump`, which shows the timeouts that are stored on each SBD disk.

use super::word::{self, Word};
use crate::text::{SourceFile, Span};
use crate::value::Duration;

/// The header of one SBD disk.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct SbdHeader<'c> {
    /// The path of the disk.
    pub device: Option<Word<'c>>,
    /// The watchdog timeout, which overrides `SBD_WATCHDOG_TIMEOUT`.
    pub watchdog: Option<(Duration, Span)>,
    /// The time after which a fencing message counts as delivered.
    pub msgwait: Option<(Duration, Span)>,
}

impl<'c> SbdHeader<'c> {
    /// Parses all headers in a text, and skips other lines.
    pub fn parse_all(source: &'c SourceFile) -> Vec<Self> {
        let mut headers = Vec::new();
        let mut header = Self::default();
        for line in word::content_lines(source) {
            if let Some(device) = line.text.strip_prefix("==Dumping header on disk ") {
                header.device = Some(line.part(device));
            }
            let Some((name, value)) = line.text.split_once(':') else {
                continue;
            };

            let value = line.part(value.trim());
            let time = value
                .text
                .parse()
                .ok()
                .map(|it| (Duration::from_seconds(it), value.span));
            match name.trim_end() {
                "Timeout (watchdog)" => header.watchdog = time,
                // This is the last line of a header.
                "Timeout (msgwait)" => {
                    header.msgwait = time;
                    headers.push(std::mem::take(&mut header));
                }
                _ => {}
            }
        }

        headers.extend(header.watchdog.is_some().then_some(header));
        headers
    }
}

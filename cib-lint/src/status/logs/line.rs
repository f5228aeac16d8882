//! Splits a line of `pacemaker.log`, `corosync.log`, syslog or the journal into time, host, program and message.
//!
//! ```text
//! Dec 29 07:03:02.412 node1 pacemaker-fenced    [47] (handle_fence_request) notice: Client ...
//! Dec 29 07:22:29 [18] node1 corosync notice  [TOTEM ] Token has not been received in 3750 ms
//! Dec 29 07:00:11  Filesystem(fs)[1717]:    ERROR: I/O error
//! 2019-03-22T10:57:27.930481+08:00 node1 pacemaker-controld[1740]:  notice: Peer ...
//! ```

use super::stamp::Stamp;

pub(super) struct Line<'t> {
    pub(super) stamp: Stamp<'t>,
    /// Empty for the lines that agents write into `pacemaker.log`.
    pub(super) host: &'t str,
    /// Such as `corosync` or `Filesystem(fs)`.
    pub(super) program: &'t str,
    pub(super) rest: &'t str,
}

pub(super) fn next_word(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_ascii_start();
    Some(text.split_at(text.bytes().position(|byte| byte.is_ascii_whitespace())?))
}

impl<'t> Line<'t> {
    pub(super) fn parse(text: &'t str) -> Option<Self> {
        // A power failure leaves zeros.
        let text = text.trim_start_matches(['\0', '\u{feff}']);
        let (stamp, rest) = Stamp::split(text)?;
        let (mut host, mut rest) = next_word(rest)?;
        if host.starts_with('[') {
            (host, rest) = next_word(rest)?;
        }
        let program;
        if host.ends_with(':') || host == "corosync" {
            program = std::mem::take(&mut host);
        } else {
            (program, rest) = next_word(rest)?;
        }
        Some(Self {
            stamp,
            host,
            program: program.split('[').next()?.trim_end_matches(':'),
            rest,
        })
    }

    /// Returns the level in lower case, which can be empty, and the message without process id, function and details.
    pub(super) fn level_and_message(&self) -> (&'static str, &'t str) {
        const LEVELS: [&str; 10] = [
            "trace", "debug", "info", "notice", "warn", "warning", "error", "crit", "alert",
            "emerg",
        ];
        let mut level = "";
        let mut message = self.rest;
        // A servant of SBD writes its name first, as in `/dev/sdb: error: ...`. The message needs it.
        if self.program == "sbd"
            && let Some((_, after_name)) = next_word(message)
            && let Some((word, _)) = next_word(after_name)
            && let Some(level) = LEVELS
                .iter()
                .find(|name| word.strip_suffix(':') == Some(name))
        {
            return (level, message.trim());
        }

        while let Some((word, rest)) = next_word(message) {
            let bare = word.trim_end_matches(':');
            let is_process =
                bare.starts_with('[') && bare.trim_matches(['[', ']']).parse::<u32>().is_ok();
            let is_function = (word.starts_with('(') && word.ends_with(')'))
                || (bare != word
                    && bare.contains('_')
                    && bare
                        .bytes()
                        .all(|byte| byte.is_ascii_lowercase() || byte == b'_'));
            match LEVELS.iter().find(|name| name.eq_ignore_ascii_case(bare)) {
                Some(name) if level.is_empty() => level = name,
                _ if is_process || (is_function && !self.program.contains('(')) => {}
                _ => break,
            }
            message = rest;
        }
        (level, message.split(" | ").next().unwrap_or(message).trim())
    }
}

//! Tells from the text alone whether a script runs another one.

/// Returns the lines that neither are comments nor only print a text.
pub(in crate::readers) fn code_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(str::trim_start).filter(|line| {
        let prints = matches!(line.split(' ').next(), Some("echo" | "printf"))
            && !line.contains(['|', ';', '&', '`', '(']);
        !line.starts_with('#') && !prints
    })
}

/// Returns whether shell text may run a script of its own.
pub(in crate::readers) fn runs_other_script(text: &str) -> bool {
    code_lines(text).any(runs_script)
}

/// Returns whether a line may run another script, such as `./storage.sh` or `source lib`.
pub(in crate::readers) fn runs_script(line: &str) -> bool {
    let mut extensions = line.split([' ', '"', '\'', ';']).filter_map(|word| {
        word.rsplit_once('.')
            .filter(|(name, _)| !name.contains('='))
    });
    sources_script(line)
        || line.starts_with("./")
        || extensions.any(|(_, extension)| matches!(extension, "sh" | "bash" | "py"))
}

pub(in crate::readers) fn sources_script(line: &str) -> bool {
    line.starts_with("source ") || line.starts_with(". ")
}

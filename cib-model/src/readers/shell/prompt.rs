//! Recognizes shell prompts.

/// The number of characters in which the end of a prompt is searched.
const MAX_PROMPT_LENGTH: usize = 100;

/// Returns the length of the prompt at the start of a line: `$ `, `[root@node1 ~]# `, `root@node1:~# ` or `node1:~ # `.
///
/// A `#` alone is not included, because only the other lines show whether it starts a comment.
pub(in crate::readers) fn length(line: &str) -> Option<usize> {
    let content = line.trim_start();
    let mut characters = content.char_indices().take(MAX_PROMPT_LENGTH);
    let (end, sign) = characters.find(|(at, c)| match c {
        '#' | '$' | '%' | '\n' => true,
        // The `>` of `<sid>adm@node1:~>` is not the end.
        '>' => !content.starts_with('<') || content[..*at].contains('>'),
        ':' => content[at + 1..].starts_with(' ') && content[..*at].contains('@'),
        _ => false,
    })?;
    let before = content[..end].trim_end();
    let typed = &content[end + 1..];
    if sign == '\n' || before.contains(['=', '"', '\'', '*', '`']) || before.starts_with("crm(") {
        return None;
    }

    let is_apart = typed.is_empty() || typed.starts_with(char::is_whitespace);
    let calls_tool = ["pcs ", "crm ", "sudo "]
        .iter()
        .any(|it| typed.trim_start().starts_with(it));
    let is_prompt = if before.is_empty() {
        (sign == '$' && (is_apart || calls_tool)) || (sign == '%' && calls_tool)
    } else if before.contains(' ') {
        before.starts_with(['[', '(']) && before.ends_with([']', '~']) && (is_apart || calls_tool)
    } else {
        let is_host = before.contains('@') || before.contains(":~") || before.ends_with(']');
        (is_host && is_apart) || calls_tool
    };
    is_prompt.then_some(line.len() - typed.len())
}

/// Returns whether a line starts with a shell prompt.
pub fn has_prompt(line: &str) -> bool {
    length(line).is_some()
}

//! Several documents in one text.

/// Each document with the place of its first byte.
pub(super) fn of(text: &str) -> Vec<(usize, &str)> {
    let mut documents = Vec::new();
    let (mut start, mut depth) = (0, 0_usize);
    let (mut is_quoted, mut is_escaped) = (false, false);
    for (at, byte) in text.bytes().enumerate() {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' if is_quoted => is_escaped = true,
            b'"' if depth > 0 => is_quoted = !is_quoted,
            _ if is_quoted => {}
            b'{' => {
                if depth == 0 {
                    start = at;
                }
                depth += 1;
            }
            b'}' if depth > 0 => {
                depth -= 1;
                if depth == 0 {
                    documents.push((start, &text[start..=at]));
                }
            }
            _ => {}
        }
    }
    if depth > 0 {
        documents.push((start, &text[start..]));
    }
    documents
}

#[cfg(test)]
mod tests {
    use super::of;

    #[test]
    fn documents_are_told_apart() {
        let text = "# pcs a\n{\"a\": \"}\\\"{\"}\n{\"b\": {}} x {\"c\"";
        let documents: Vec<_> = of(text).into_iter().map(|(_, text)| text).collect();
        assert_eq!(documents, ["{\"a\": \"}\\\"{\"}", "{\"b\": {}}", "{\"c\""]);
    }
}

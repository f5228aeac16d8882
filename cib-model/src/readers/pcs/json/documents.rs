//! Splits a text into top-level JSON objects.

/// Returns the byte offset and text of each top-level JSON object.
pub(super) fn split(text: &str) -> Vec<(usize, &str)> {
    let mut documents = Vec::new();
    let mut start = 0;
    let mut depth = 0_usize;
    let mut is_quoted = false;
    let mut is_escaped = false;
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
    use super::split;

    #[test]
    fn splits_concatenated_documents() {
        let text = "# pcs a\n{\"a\": \"}\\\"{\"}\n{\"b\": {}} x {\"c\"";
        let documents: Vec<_> = split(text).into_iter().map(|(_, text)| text).collect();
        assert_eq!(documents, ["{\"a\": \"}\\\"{\"}", "{\"b\": {}}", "{\"c\""]);
    }
}

//! Extracts the code blocks of Markdown.

use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use super::{Block, BlockKind, html, with_prose};
use crate::readers::draft::SpannedText;

pub(super) fn blocks(text: &SpannedText) -> Vec<Block> {
    let mut code = Vec::new();
    let mut open = None;
    for (event, range) in Parser::new(text.text()).into_offset_iter() {
        match (event, &mut open) {
            (Event::Start(Tag::CodeBlock(_)), _) => open = Some(SpannedText::default()),
            (Event::Text(content), Some(block)) => {
                let written = text.slice(range);
                // The parser replaces a tab with spaces if only a part of it is indentation.
                if *written.text() == *content {
                    block.push(&written);
                } else {
                    block.push(&SpannedText::replaced(&*content, written.span()));
                }
            }
            (Event::End(TagEnd::CodeBlock), _) => code.extend(open.take().map(|it| (range, it))),
            _ => {}
        }
    }

    let split_html = |block: Block| match block.kind {
        BlockKind::Prose => html::blocks(&block.text),
        _ => vec![block],
    };
    with_prose(text, code)
        .into_iter()
        .flat_map(split_html)
        .collect()
}

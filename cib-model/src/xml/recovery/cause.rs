//! The known causes of XML syntax errors, each with a message and advice.

use crate::text::spaces::special_space_name;

/// A known reason why a text is not well-formed XML.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    /// A typographic quote around a value, as in `id=“a”`.
    TypographicQuote(char),
    /// A special space or invisible character inside a tag.
    SpecialSpace(char),
    MissingSpace,
    TextBefore,
    TextAfter,
    SecondDocument,
    LateDeclaration,
    Ampersand,
    /// `&amp` without `;`, which could mean `&` or these four characters.
    AmbiguousAmpersand,
    LessThan,
    /// `&nbsp;` and others that only HTML has.
    UndefinedEntity,
    /// The tags are escaped, as in `&lt;cib&gt;`.
    Escaped,
    /// The quotes are escaped with backslashes, as in `id=\"a\"`.
    Backslash,
    ColorCodes,
    LineNumbers,
    MailQuotePrefix,
    NoQuotes,
    NoValue,
    NoEquals,
    UnclosedQuote,
    QuoteInValue,
    UnclosedTag,
    UnclosedComment,
    CommentInComment,
    Hyphens,
    Truncated,
    TooManyEndTags,
    MergeConflict,
}

impl Cause {
    /// Returns a message that describes the mistake and its consequence.
    pub(super) fn message(self) -> String {
        let text = match self {
            Self::TypographicQuote(quote) => {
                return format!(
                    "typographic quote `{quote}` instead of `\"`: Pacemaker cannot read the value"
                );
            }
            Self::SpecialSpace(blank) => {
                let name = special_space_name(blank);
                return format!("{name} in a tag: Pacemaker cannot read the tag");
            }
            Self::MissingSpace => "no space between two attributes: Pacemaker cannot read the tag",
            Self::TextBefore => "text before the configuration: Pacemaker refuses the file",
            Self::TextAfter => {
                "text after the end of the configuration: Pacemaker 3.0.0 and later refuse the file"
            }
            Self::SecondDocument => {
                "a second document starts here: Pacemaker reads at most the first one"
            }
            Self::LateDeclaration => {
                "the XML declaration is not at the start of the file: Pacemaker 3.0.0 and later refuse the file"
            }
            Self::Ampersand | Self::AmbiguousAmpersand => {
                "`&` is not escaped: Pacemaker cannot read the value"
            }
            Self::LessThan => "`<` in a value is not escaped: Pacemaker cannot read the value",
            Self::UndefinedEntity => {
                "XML does not define this entity: Pacemaker cannot read the value"
            }
            Self::Escaped => {
                "the tags are escaped (`&lt;` instead of `<`): Pacemaker refuses the file"
            }
            Self::Backslash => "backslash before a quote: Pacemaker cannot read the value",
            Self::ColorCodes => "the text has color codes of a terminal: Pacemaker cannot read it",
            Self::LineNumbers => "the lines start with line numbers: Pacemaker refuses the file",
            Self::MailQuotePrefix => {
                "the lines start with `>`, as quoted mail does: Pacemaker refuses the file"
            }
            Self::NoQuotes => "value without quotes: Pacemaker cannot read the value",
            Self::NoValue => "attribute without a value: Pacemaker cannot read the tag",
            Self::NoEquals => "no `=` between attribute and value: Pacemaker cannot read the tag",
            Self::UnclosedQuote => "the closing quote of this value is missing",
            Self::QuoteInValue => "a quote inside a value ends the value too early",
            Self::UnclosedTag => "the `>` at the end of this tag is missing",
            Self::UnclosedComment => "the end of this comment (`-->`) is missing",
            Self::CommentInComment => {
                "a comment inside a comment: the first `-->` ends both comments"
            }
            Self::Hyphens => "`--` inside a comment: Pacemaker 3.0.0 and later refuse the file",
            Self::Truncated => "the file ends before the configuration does: it is incomplete",
            Self::TooManyEndTags => "an end tag without a start tag",
            Self::MergeConflict => "merge conflict: the file contains two versions of these lines",
        };
        text.to_owned()
    }

    /// Returns advice on how to correct the mistake.
    pub(super) fn help(self) -> &'static str {
        match self {
            Self::TypographicQuote(_) => {
                "write `\"` instead, and use a plain text editor: word processors and web pages change quotes"
            }
            Self::SpecialSpace(_) => "write a normal space instead",
            Self::MissingSpace => "add a space before this attribute",
            Self::TextBefore => "remove the text before the first tag",
            Self::TextAfter => "remove the text after the last tag",
            Self::SecondDocument => "save each document in its own file",
            Self::LateDeclaration => {
                "move `<?xml ... ?>` to the very start of the file, or remove it"
            }
            Self::Ampersand | Self::AmbiguousAmpersand => "write `&amp;`",
            Self::LessThan => "write `&lt;`",
            Self::UndefinedEntity => {
                "write the character itself; XML defines only `&amp;`, `&lt;`, `&gt;`, `&quot;` and `&apos;`"
            }
            Self::Escaped => {
                "export the configuration again with `cibadmin --query > cib.xml`, or replace `&lt;`, `&gt;` and `&quot;`"
            }
            Self::Backslash => {
                "remove the backslashes: they belong to the string that the XML was copied from"
            }
            Self::ColorCodes | Self::LineNumbers | Self::MailQuotePrefix => {
                "export the configuration again with `cibadmin --query > cib.xml`"
            }
            Self::NoQuotes => "put the value in quotes",
            Self::NoValue => {
                "add a value, or put the value before it in quotes if both are one value"
            }
            Self::NoEquals => "add `=`",
            Self::UnclosedQuote => "add the closing quote",
            Self::QuoteInValue => "write `&quot;` inside the value",
            Self::UnclosedTag => "add `>`, or `/>` if the element is empty",
            Self::UnclosedComment => "add `-->`",
            Self::CommentInComment => "remove the inner comment",
            Self::Hyphens => "write a single hyphen",
            Self::Truncated => {
                "export the configuration again with `cibadmin --query > cib.xml`, or add the missing end tags"
            }
            Self::TooManyEndTags => "remove the end tag, or add the start tag",
            Self::MergeConflict => {
                "keep one version and remove the lines that start with `<<<<<<<`, `=======` and `>>>>>>>`"
            }
        }
    }

    /// Returns whether the meaning of the text is still unambiguous despite this mistake.
    pub(super) fn is_unambiguous(self) -> bool {
        !matches!(
            self,
            Self::AmbiguousAmpersand
                | Self::UndefinedEntity
                | Self::Backslash
                | Self::NoQuotes
                | Self::NoValue
                | Self::NoEquals
                | Self::UnclosedQuote
                | Self::QuoteInValue
                | Self::UnclosedTag
                | Self::UnclosedComment
                | Self::CommentInComment
                | Self::Truncated
                | Self::TooManyEndTags
                | Self::MergeConflict
        )
    }
}

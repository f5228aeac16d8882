//! The known causes, each with its message and help.

/// Why a text is not well-formed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    /// Around a value.
    TypographicQuote(char),
    /// In a tag, in place of a space.
    OddBlank(char),
    MissingBlank,
    TextBefore,
    TextBehind,
    SecondDocument,
    LateDeclaration,
    Ampersand,
    /// `&amp` without its end, which may be an ampersand or four characters.
    UnclearAmpersand,
    LessThan,
    /// `&nbsp;` and others that only HTML has.
    ForeignEntity,
    /// `&lt;cib&gt;`
    Escaped,
    /// `id=\"a\"`
    Backslash,
    Colours,
    LineNumbers,
    QuoteMarks,
    NoQuotes,
    NoValue,
    NoEquals,
    OpenQuote,
    QuoteInValue,
    OpenTag,
    OpenComment,
    CommentInComment,
    Hyphens,
    CutOff,
    TooManyEndTags,
    MergeConflict,
}

impl Cause {
    /// The mistake and its consequence.
    pub(super) fn message(self) -> String {
        let text = match self {
            Self::TypographicQuote(quote) => {
                return format!(
                    "typographic quote `{quote}` instead of `\"`: Pacemaker cannot read the value"
                );
            }
            Self::OddBlank(blank) => {
                let name = match blank {
                    '\u{a0}' | '\u{202f}' => "no-break space",
                    '\u{200b}'..='\u{200d}' | '\u{2060}' | '\u{feff}' => "invisible character",
                    _ => "special space",
                };
                let code = blank as u32;
                return format!("{name} (U+{code:04X}) in a tag: Pacemaker cannot read the tag");
            }
            Self::MissingBlank => "no space between two attributes: Pacemaker cannot read the tag",
            Self::TextBefore => "text before the configuration: Pacemaker refuses the file",
            Self::TextBehind => {
                "text after the end of the configuration: Pacemaker 3.0.0 and later refuse the file"
            }
            Self::SecondDocument => {
                "a second document starts here: Pacemaker reads at most the first one"
            }
            Self::LateDeclaration => {
                "the XML declaration is not at the start of the file: Pacemaker 3.0.0 and later refuse the file"
            }
            Self::Ampersand | Self::UnclearAmpersand => {
                "`&` is not escaped: Pacemaker cannot read the value"
            }
            Self::LessThan => "`<` in a value is not escaped: Pacemaker cannot read the value",
            Self::ForeignEntity => {
                "XML does not define this entity: Pacemaker cannot read the value"
            }
            Self::Escaped => {
                "the tags are escaped (`&lt;` instead of `<`): Pacemaker refuses the file"
            }
            Self::Backslash => "backslash before a quote: Pacemaker cannot read the value",
            Self::Colours => "the text has color codes of a terminal: Pacemaker cannot read it",
            Self::LineNumbers => "the lines start with line numbers: Pacemaker refuses the file",
            Self::QuoteMarks => {
                "the lines start with `>`, as quoted mail does: Pacemaker refuses the file"
            }
            Self::NoQuotes => "value without quotes: Pacemaker cannot read the value",
            Self::NoValue => "attribute without a value: Pacemaker cannot read the tag",
            Self::NoEquals => "no `=` between attribute and value: Pacemaker cannot read the tag",
            Self::OpenQuote => "the closing quote of this value is missing",
            Self::QuoteInValue => "a quote inside a value ends the value too early",
            Self::OpenTag => "the `>` at the end of this tag is missing",
            Self::OpenComment => "the end of this comment (`-->`) is missing",
            Self::CommentInComment => {
                "a comment inside a comment: the first `-->` ends both comments"
            }
            Self::Hyphens => "`--` inside a comment: Pacemaker 3.0.0 and later refuse the file",
            Self::CutOff => "the file ends before the configuration does: it is incomplete",
            Self::TooManyEndTags => "an end tag without a start tag",
            Self::MergeConflict => "merge conflict: the file contains two versions of these lines",
        };
        text.to_owned()
    }

    /// How to correct it.
    pub(super) fn help(self) -> &'static str {
        match self {
            Self::TypographicQuote(_) => {
                "write `\"` instead, and use a plain text editor: word processors and web pages change quotes"
            }
            Self::OddBlank(_) => "write a normal space instead",
            Self::MissingBlank => "add a space before this attribute",
            Self::TextBefore => "remove the text before the first tag",
            Self::TextBehind => "remove the text after the last tag",
            Self::SecondDocument => "save each document in its own file",
            Self::LateDeclaration => {
                "move `<?xml ... ?>` to the very start of the file, or remove it"
            }
            Self::Ampersand | Self::UnclearAmpersand => "write `&amp;`",
            Self::LessThan => "write `&lt;`",
            Self::ForeignEntity => {
                "write the character itself; XML defines only `&amp;`, `&lt;`, `&gt;`, `&quot;` and `&apos;`"
            }
            Self::Escaped => {
                "export the configuration again with `cibadmin --query > cib.xml`, or replace `&lt;`, `&gt;` and `&quot;`"
            }
            Self::Backslash => {
                "remove the backslashes: they belong to the string that the XML was copied from"
            }
            Self::Colours | Self::LineNumbers | Self::QuoteMarks => {
                "export the configuration again with `cibadmin --query > cib.xml`"
            }
            Self::NoQuotes => "put the value in quotes",
            Self::NoValue => {
                "add a value, or put the value before it in quotes if both are one value"
            }
            Self::NoEquals => "add `=`",
            Self::OpenQuote => "add the closing quote",
            Self::QuoteInValue => "write `&quot;` inside the value",
            Self::OpenTag => "add `>`, or `/>` if the element is empty",
            Self::OpenComment => "add `-->`",
            Self::CommentInComment => "remove the inner comment",
            Self::Hyphens => "write a single hyphen",
            Self::CutOff => {
                "export the configuration again with `cibadmin --query > cib.xml`, or add the missing end tags"
            }
            Self::TooManyEndTags => "remove the end tag, or add the start tag",
            Self::MergeConflict => {
                "keep one version and remove the lines that start with `<<<<<<<`, `=======` and `>>>>>>>`"
            }
        }
    }

    /// Whether the meaning of the text is still certain.
    pub(super) fn is_harmless(self) -> bool {
        !matches!(
            self,
            Self::UnclearAmpersand
                | Self::ForeignEntity
                | Self::Backslash
                | Self::NoQuotes
                | Self::NoValue
                | Self::NoEquals
                | Self::OpenQuote
                | Self::QuoteInValue
                | Self::OpenTag
                | Self::OpenComment
                | Self::CommentInComment
                | Self::CutOff
                | Self::TooManyEndTags
                | Self::MergeConflict
        )
    }
}

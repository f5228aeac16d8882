//! Documents that are extreme in one respect: deep nesting, a long value or a long name.

/// A kind of extreme document.
#[derive(Debug, Clone, Copy)]
pub enum Extreme {
    /// Repeats the second and third text between the first and the last.
    Nested([&'static str; 4]),
    /// Nests elements that each declare a namespace.
    Namespaces,
    /// Has a long value in place of `LONG`.
    LongValue(&'static str),
    /// Has a long name in place of `LONG`.
    LongName(&'static str),
}

impl Extreme {
    /// All kinds, well-formed or not.
    pub const ALL: [Self; 14] = [
        Self::Nested(["<resources>", "<x>", "</x>", "</resources>"]),
        Self::Nested(["<resources>", "<clone id='a'>", "</clone>", "</resources>"]),
        Self::Nested(["<resources>", "<group id='a'>", "</group>", "</resources>"]),
        Self::Nested([
            "<crm_config><cluster_property_set id='a'>",
            "<rule id='a'>",
            "</rule>",
            "</cluster_property_set></crm_config>",
        ]),
        Self::Nested(["", "<x>", "</x>", ""]),
        Self::Nested(["<resources>", "<x>", "", "</resources>"]),
        Self::Namespaces,
        Self::LongValue("<resources><primitive id='LONG'/></resources>"),
        Self::LongValue("<resources><primitive id='LONG'/></resource>"),
        Self::LongName("<LONG/>"),
        Self::LongName("<LONG></a>"),
        Self::LongName("<a LONG='' LONG=''/>"),
        Self::LongName("<a>&LONG;</a>"),
        Self::LongName("<LONG:a/>"),
    ];

    /// Returns a size far beyond any real document.
    pub fn large_size(self) -> usize {
        match self {
            Self::Nested(_) => 100_000,
            Self::Namespaces => 40_000,
            Self::LongValue(_) => 10_000_000,
            Self::LongName(_) => 1_000_000,
        }
    }

    /// Returns the document with this many levels or characters.
    pub fn document(self, size: usize) -> String {
        match self {
            Self::Nested([start, open, close, end]) => {
                [start, &open.repeat(size), &close.repeat(size), end].concat()
            }
            Self::Namespaces => {
                let open = (0..size).map(|at| format!("<a xmlns:n{at}='u{at}'>"));
                open.collect::<Vec<_>>().concat() + &"</a>".repeat(size)
            }
            Self::LongValue(text) | Self::LongName(text) => text.replace("LONG", &"x".repeat(size)),
        }
    }
}

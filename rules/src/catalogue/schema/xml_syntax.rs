//! `xml-syntax`: the file is not well-formed XML

use cib_model::internal::unloadable_syntax;

use crate::prelude::*;

/// The linter also reports this rule while it parses the file, because `check` sees only parsed documents.
pub(crate) static RULE: Rule = Rule {
    id: "xml-syntax",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The file is not well-formed XML",
    why: "Pacemaker 3.0.0 and later reject such a file. Earlier releases drop the parts that they cannot parse \
          and use the rest: an option can lose its value without an error message. cib-lint also rejects \
          document type declarations, because their entities could name other files. A wrong or unknown \
          encoding in the XML declaration counts too, and so does a processing instruction in an element.",
    remedy: "Correct the XML at the reported place. If the file was cut off, export it again with `cibadmin \
          --query`. cib-lint still checks the rest of the file, unless the mistake may have changed a value; \
          it does not fix such a file.",
    references: &[
        "https://www.w3.org/TR/xml/#sec-well-formed",
        "https://github.com/ClusterLabs/pacemaker/pull/3650",
    ],
    bad: &[
        Example::new(
            "An end tag of another element",
            r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
  «<»/resources>
"#,
        ),
        Example::new(
            "A typographic quote from a word processor or web page",
            r#"<nodes>
  <node id="1" uname=«“»alpha”/>
</nodes>
"#,
        ),
    ],
    good: &[Example::new("A well-formed file", "<resources/>")],
    check,
};

fn check(cx: &mut Context<'_>) {
    let parsed = cx.cluster.parsed();
    if let Some(error) = unloadable_syntax(parsed.source, parsed.root_tag, cx.cluster.version) {
        let subject = Subject::new("document", "");
        cx.report(Finding::new(subject, error.span, error.message).help(error.help));
    }
}

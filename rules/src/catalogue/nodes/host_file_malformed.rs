//! `host-file-malformed`: a file of DRBD or LVM has a syntax error

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "host-file-malformed",
    area: Area::Nodes,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A file of DRBD or LVM has a syntax error",
    why: "drbdadm and the LVM commands refuse their whole configuration for one syntax error. Running resources can keep \
          working for a while, but their next start, stop or monitor fails. cib-lint checks nothing else in the file.",
    remedy: "Correct the syntax, and check the file with `drbdadm dump` or `lvmconfig`.",
    references: &[references::DRBD_CONF, references::LVM_CONF],
    bad: &[Example::with_files(
        "A missing semicolon",
        "",
        &[(
            "r0.res",
            "resource r0 {
  «device» /dev/drbd0
  meta-disk internal;
}
",
        )],
    )],
    good: &[Example::with_files(
        "Each statement ends with a semicolon",
        "",
        &[(
            "r0.res",
            "resource r0 {
  device /dev/drbd0;
  meta-disk internal;
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    for error in &cx.hosts.malformed {
        let mut finding = Finding::for_host_error(error.file, error);
        // The size limit has no span, and says nothing about the tool.
        if !error.span.is_empty() {
            finding
                .message
                .push_str(": the whole configuration is refused");
        }
        cx.report(finding);
    }
}

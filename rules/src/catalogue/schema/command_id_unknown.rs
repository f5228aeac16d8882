//! `command-id-unknown`: a command names a resource or node that the new cluster does not have

use crate::prelude::*;

/// The linter reports this rule while it parses the text, because check functions see only the result of the commands.
pub(crate) static RULE: Rule = Rule {
    id: "command-id-unknown",
    area: Area::Schema,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A command names a resource or node that the new cluster does not have",
    why: "After `pcs cluster setup` the cluster is empty, so it has only what the later commands create. pcs rejects \
          a command with any other name. The script then stops, or goes on without that constraint or change. In any \
          script, a command that names a resource before its creation is an error.",
    remedy: "Correct the name, or create the resource before the command.",
    references: &["https://github.com/ClusterLabs/pcs/blob/main/pcs/pcs.8.in"],
    bad: &[
        Example::new(
            "A misspelt device",
            "pcs cluster setup shop web1 web2
pcs stonith create fence-web1 fence_xvm pcmk_host_list=web1
pcs constraint location «fence-wbe1» avoids web1
",
        ),
        Example::new(
            "A constraint before its resource",
            "pcs resource create web systemd:nginx
pcs constraint colocation add web with «vip»
pcs resource create vip IPaddr2 ip=192.0.2.50
",
        ),
    ],
    good: &[Example::new(
        "Without the set-up, the cluster can have other resources",
        "pcs stonith create fence-web1 fence_xvm pcmk_host_list=web1
pcs constraint location fence-web2 avoids web2
",
    )],
    check: |_| {},
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    ..Traits::NOT_CORE
};

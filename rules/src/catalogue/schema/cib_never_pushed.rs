//! `cib-never-pushed`: commands change a copy of the CIB that is never loaded into the cluster

use crate::prelude::*;

/// The linter reports this rule while it parses the text, because check functions see only the result of the commands.
pub(crate) static RULE: Rule = Rule {
    id: "cib-never-pushed",
    area: Area::Schema,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A copy of the CIB is changed, but never pushed",
    why: "With `pcs -f`, `crm -c` or the variable `CIB_file`, a command changes only a copy of the CIB. Every such \
          command succeeds, but the cluster keeps its old configuration until the copy is pushed.",
    remedy: "Push the copy after its last change: `pcs cluster cib-push FILE --config`, or `crm cib commit NAME`. If \
             the file is the intended result, allow this finding.",
    references: &["https://github.com/ClusterLabs/pcs/blob/main/pcs/pcs.8.in"],
    bad: &[Example::new(
        "The fence device stays in the file",
        "pcs cluster cib fence.xml
pcs -f «fence.xml» stonith create fence-web1 fence_xvm pcmk_host_list=web1
",
    )],
    good: &[Example::new(
        "The file is pushed",
        "pcs cluster cib fence.xml
pcs -f fence.xml stonith create fence-web1 fence_xvm pcmk_host_list=web1
pcs cluster cib-push fence.xml --config
",
    )],
    check: |_| {},
};

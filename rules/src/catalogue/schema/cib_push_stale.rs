//! `cib-push-stale`: a script pushes a copy of the CIB that lacks the latest changes of the cluster

use crate::prelude::*;

/// The linter reports this rule while it parses the text, because check functions see only the result of the commands.
pub(crate) static RULE: Rule = Rule {
    id: "cib-push-stale",
    area: Area::Schema,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The push of an outdated copy of the CIB undoes other changes",
    why: "`pcs cluster cib-push` replaces the configuration with the file. A change that the cluster got after \
          `pcs cluster cib` saved the file is not in it. With `--config` or `scope=`, the push succeeds and removes \
          that change. Without them, it does the same, or fails because the file is too old.",
    remedy: "Save the copy after the last direct change, or make that change in the copy too. With the option \
             `diff-against`, the push applies only the changes to the copy.",
    references: &["https://github.com/ClusterLabs/pcs/blob/main/pcs/pcs.8.in"],
    bad: &[Example::new(
        "The push removes the fence device",
        "pcs cluster cib new.xml
pcs stonith create fence-web1 fence_xvm pcmk_host_list=web1
pcs -f new.xml resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.9
pcs cluster cib-push «new.xml» --config
",
    )],
    good: &[Example::new(
        "The copy is saved after the change",
        "pcs stonith create fence-web1 fence_xvm pcmk_host_list=web1
pcs cluster cib new.xml
pcs -f new.xml resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.9
pcs cluster cib-push new.xml --config
",
    )],
    check: |_| {},
};

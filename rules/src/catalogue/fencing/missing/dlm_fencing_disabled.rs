//! `dlm-fencing-disabled`: DLM does not wait for fencing

use std::ops::Range;

use cib_model::cluster::SharedStorage;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "dlm-fencing-disabled",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "DLM does not wait for fencing",
    why: "With `enable_fencing` off, `dlm_controld` releases the locks of a lost node at once. GFS2, OCFS2 and \
          shared LVM then write to the storage while that node may still use it. Fencing in Pacemaker does not \
          prevent this, because DLM recovers without it.",
    remedy: "Remove the option from `args`. The default is `-s 0`, which turns off only the fencing at startup.",
    references: &[references::DLM_CONTROLD],
    bad: &[Example::new(
        "`-f 0`",
        r#"<resources>
  <primitive id="dlm" class="ocf" provider="pacemaker" type="controld">
    <instance_attributes id="dlm-params">
      <nvpair id="dlm-args" name="args" value="-s 0 «-f 0»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "No fencing at startup",
        r#"<resources>
  <primitive id="dlm" class="ocf" provider="pacemaker" type="controld">
    <instance_attributes id="dlm-params">
      <nvpair id="dlm-args" name="args" value="-s 0"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (primitive, kind) in cluster.shared_storage() {
        if kind == SharedStorage::LockManager
            && let Some(arguments) = primitive.parameter("args")
            && let Some(range) = disabling_option(arguments.value.as_str())
        {
            let option = quote_value(&arguments.value.as_str()[range.clone()]);
            let message = format!(
                "{} does not wait for fencing: with {option}, it releases a lost node's locks while that node may still be writing",
                quote_value(primitive.id())
            );
            let subject = Subject::new("primitive", primitive.id());
            cx.report(
                Finding::new(subject, arguments.value.part(&range), message)
                    .help(format!("remove {option} from `args`")),
            );
        }
    }
}

/// Returns the range of `-f 0`, `-f0` or `--enable_fencing=0`, unless a later option turns fencing on again.
///
/// Source: `set_opt_cli` and `check_fencing_done` in `dlm_controld` 4.
fn disabling_option(arguments: &str) -> Option<Range<usize>> {
    let mut found = None;
    let mut start = 0;
    for word in arguments.split(' ') {
        let name = ["--enable_fencing", "-f"]
            .into_iter()
            .find(|name| word.starts_with(name));
        if let Some(name) = name {
            let value = arguments[start + name.len()..].trim_start_matches([' ', '=']);
            let end = arguments.len() - value.len() + 1;
            found = (value.split(' ').next() == Some("0")).then_some(start..end);
        }
        start += word.len() + 1;
    }
    found
}

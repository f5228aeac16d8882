//! `fencing-level-never-tried`: Pacemaker ignores a fencing level with an index above 9

use cib_model::Version;
use cib_model::cib::FencingLevel;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-never-tried",
    area: Area::FencingTopology,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker ignores a fencing level with an index above 9",
    why: "Pacemaker uses levels 1 to 9 and ignores all others, with a message in its log. In Pacemaker 3.0.2 \
          and later, `crm_verify` reports this as an error; in earlier releases, it reports nothing.",
    remedy: "Number the levels of a target from 1 to 9.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "The index 10",
        r#"<fencing-topology>
  <fencing-level id="l1" target="node1" index="1" devices="ipmi"/>
  <fencing-level id="l2" target="node1" index="«10»" devices="pdu"/>
</fencing-topology>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    good: &[Example::new(
        "The indices 1 and 2",
        r#"<fencing-topology>
  <fencing-level id="l1" target="node1" index="1" devices="ipmi"/>
  <fencing-level id="l2" target="node1" index="2" devices="pdu"/>
</fencing-topology>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::None);

/// The first schema that rejects such an index. Other rules report that case.
const SCHEMA: Version = Version::new(4, 0, 0);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cx.upgrade.is_some_and(|upgrade| upgrade.transforms(SCHEMA)) {
        return;
    }

    for level in cluster.cib.fencing_levels() {
        let Some(index) = level.index_too_high() else {
            continue;
        };

        let mut violations = cx.judgement.violations.iter();
        if violations.any(|violation| violation.span == index.span()) {
            continue;
        }

        let id = level.id();
        let message = format!(
            "fencing level {} is ignored: index {} is above the maximum of {}",
            quote_value(id),
            quote_value(index.as_str()),
            FencingLevel::HIGHEST_INDEX
        );
        cx.report(
            Finding::new(Subject::new("fencing-level", id), index.span(), message)
                .help("number each target's fencing levels from 1 to 9"),
        );
    }
}

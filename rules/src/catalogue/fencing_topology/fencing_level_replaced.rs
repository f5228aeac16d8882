//! `fencing-level-replaced`: two fencing levels have the same target and index

use cib_model::cib::FencingLevel;
use foldhash::HashMap;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-replaced",
    area: Area::FencingTopology,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two fencing levels have the same target and index",
    why: "For each target, Pacemaker keeps only one level per index. The last one in the configuration \
          replaces the earlier ones: their devices are never used, neither together with the others nor \
          instead of them.",
    remedy: "Give each level of a target its own index. List devices that belong together in one \
          level, separated by commas.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "The same index twice",
        r#"<fencing-topology>
  <fencing-level id="l1" target="node1" index="«1»" devices="ipmi"/>
  <fencing-level id="l2" target="node1" index="1" devices="pdu"/>
</fencing-topology>
"#,
    )],
    good: &[Example::new(
        "An index for each level",
        r#"<fencing-topology>
  <fencing-level id="l1" target="node1" index="1" devices="ipmi"/>
  <fencing-level id="l2" target="node1" index="2" devices="pdu"/>
</fencing-topology>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // Levels of the same target share one slice, so its address identifies the target.
    let at = |level| {
        let alike = Some(cluster.levels_like(level)).filter(|alike| alike.len() > 1)?;
        Some((alike.as_ptr(), FencingLevel::valid_index(level)?))
    };
    let levels = cluster.cib.fencing_levels();
    let last: HashMap<_, _> = levels
        .filter_map(|level| Some((at(level)?, level)))
        .collect();
    if last.is_empty() {
        return;
    }

    for level in cluster.cib.fencing_levels() {
        let (Some(at), Some(index)) = (at(level), &level.index) else {
            continue;
        };

        let last = last.get(&at);
        let Some(later) = last.filter(|last| !std::ptr::eq(**last, level)) else {
            continue;
        };

        let id = level.id();
        let other = later.id();
        let message = format!(
            "fencing level {} is ignored: it is replaced by {}, which has the same target and index",
            quote_value(id),
            quote_value(other)
        );
        cx.report(
            Finding::new(Subject::new("fencing-level", id), index.span(), message)
                .related(later.span(), "replaces it")
                .help(format!(
                    "give fencing level {} its own index, or list all the devices in one level",
                    quote_value(id)
                )),
        );
    }
}

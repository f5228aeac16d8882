//! Generates the tables from `facts/timeouts.toml`, `facts/units.toml` and `facts/drbd.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::variant_name;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Timeouts {
    inequality: Vec<Inequality>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Inequality {
    id: String,
    longer: String,
    percent: Option<u64>,
    #[serde(default)]
    strict: bool,
    sum: Vec<String>,
    #[serde(default)]
    optional: Vec<String>,
    #[serde(default)]
    tolerance: u64,
    #[serde(default)]
    margin: u64,
    harm: Option<String>,
    consequence: String,
    source: String,
    rule: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct DrbdKeyword {
    #[serde(rename = "type")]
    kind: String,
    values: Vec<String>,
    once: bool,
    drbd8: bool,
    since: Option<String>,
}

fn write_drbd(code: &mut String) -> Result<(), Box<dyn Error>> {
    writeln!(code, "static DRBD_KEYWORDS: &[DrbdKeyword] = &[")?;
    let sections: BTreeMap<String, BTreeMap<String, DrbdKeyword>> = read_table("drbd.toml")?;
    for (section, keywords) in sections {
        for (name, keyword) in keywords {
            writeln!(
                code,
                "DrbdKeyword {{ section: {section:?}, name: {name:?}, kind: DrbdType::{}, values: &{:?}, once: {}, drbd8: {}, since: {:?} }},",
                variant_name(&keyword.kind),
                keyword.values,
                keyword.once,
                keyword.drbd8,
                keyword.since,
            )?;
        }
    }
    Ok(writeln!(code, "];")?)
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    write_drbd(code)?;
    let timers = |names: &[String]| {
        let variants: Vec<_> = names.iter().map(|it| format!("Timer::{it}")).collect();
        variants.join(", ")
    };
    writeln!(code, "static INEQUALITIES: &[Inequality] = &[")?;
    for inequality in read_table::<Timeouts>("timeouts.toml")?.inequality {
        writeln!(
            code,
            "Inequality {{ id: {:?}, longer: Timer::{}, percent: {}, is_strict: {}, sum: &[{}], optional: &[{}], \
             tolerance: crate::value::Duration::from_seconds({}), margin: {}, harm: Harm::{}, consequence: {:?}, source: {:?}, rule: {:?} }},",
            inequality.id,
            inequality.longer,
            inequality.percent.unwrap_or(100),
            inequality.strict,
            timers(&inequality.sum),
            timers(&inequality.optional),
            inequality.tolerance,
            inequality.margin,
            inequality.harm.as_deref().unwrap_or("Risk"),
            inequality.consequence,
            inequality.source,
            inequality.rule,
        )?;
    }
    writeln!(code, "];\nstatic AGENT_UNITS: &[(&str, &[&str])] = &[")?;
    for (agent, units) in read_table::<BTreeMap<String, Vec<String>>>("units.toml")? {
        writeln!(code, "({agent:?}, &{units:?}),")?;
    }
    Ok(writeln!(code, "];")?)
}

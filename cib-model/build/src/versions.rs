//! Generates the tables of feature sets and schemas from `facts/versions.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::version_code;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Versions {
    feature_set: Vec<FeatureSet>,
    schema: Vec<Schema>,
    former: Vec<FormerSchema>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FormerSchema {
    validate_with: String,
    read_until: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FeatureSet {
    release: String,
    crm_feature_set: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Schema {
    validate_with: String,
    release: String,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let versions = read_table::<Versions>("versions.toml")?;
    writeln!(code, "static FEATURE_SETS: &[FeatureSet] = &[")?;
    for row in versions.feature_set {
        let (release, value) = (
            version_code(&row.release)?,
            version_code(&row.crm_feature_set)?,
        );
        writeln!(
            code,
            "    FeatureSet {{ release: {release}, value: {value} }},"
        )?;
    }
    writeln!(code, "];\nstatic SCHEMAS: &[Schema] = &[")?;
    for row in versions.schema {
        let release = version_code(&row.release)?;
        let number = row.validate_with.strip_prefix("pacemaker-");
        let number = version_code(number.ok_or("a schema is called pacemaker-X.Y")?)?;
        writeln!(
            code,
            "    Schema {{ validate_with: {:?}, version: {number}, release: {release} }},",
            row.validate_with
        )?;
    }
    writeln!(code, "];\nstatic FORMER_SCHEMAS: &[FormerSchema] = &[")?;
    for row in versions.former {
        let end = match row.read_until {
            Some(release) => format!("Some({})", version_code(&release)?),
            None => "None".to_owned(),
        };
        writeln!(
            code,
            "    FormerSchema {{ validate_with: {:?}, read_until: {end} }},",
            row.validate_with
        )?;
    }
    writeln!(code, "];")?;
    Ok(())
}

pub(crate) fn schema_names() -> Result<Vec<String>, Box<dyn Error>> {
    let schemas = read_table::<Versions>("versions.toml")?.schema.into_iter();
    Ok(schemas.map(|schema| schema.validate_with).collect())
}

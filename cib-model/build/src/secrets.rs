//! Generates the lists of names that mark a secret from `facts/secrets.toml`.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Secrets {
    contains: Vec<String>,
    words: Vec<String>,
    exact: Vec<String>,
    ends: Vec<String>,
    slips_of: Vec<String>,
    except: Vec<String>,
    settings: Vec<String>,
    settings_containing: Vec<String>,
    options: Vec<(String, String)>,
    logins: Vec<(String, String, String)>,
    connectors: Vec<String>,
    phrases: Vec<String>,
    printers: Vec<String>,
    schemes: Vec<String>,
    shown: Vec<String>,
}

pub(crate) fn write(code: &mut String) -> Result<(), Box<dyn Error>> {
    let secrets = read_table::<Secrets>("secrets.toml")?;
    // Names are compared without separators, so strip them here too.
    let parts = secrets.contains.iter().map(|part| part.replace('_', ""));
    let options = secrets.options;
    writeln!(
        code,
        "static PASSWORD_OPTIONS: &[(&str, &str)] = &{options:?};"
    )?;
    let logins = secrets.logins;
    writeln!(
        code,
        "static LOGIN_OPTIONS: &[(&str, &str, &str)] = &{logins:?};"
    )?;
    for (name, words) in [
        ("SECRET_PARTS", parts.collect()),
        ("SECRET_WORD_PARTS", secrets.words),
        ("SECRET_NAMES", secrets.exact),
        ("SECRET_ENDS", secrets.ends),
        ("SECRET_WORDS", secrets.slips_of),
        ("SECRET_EXCEPTIONS", secrets.except),
        ("SECRET_SETTINGS", secrets.settings),
        ("SECRET_SETTING_PARTS", secrets.settings_containing),
        ("LOGIN_CONNECTORS", secrets.connectors),
        ("PASSWORD_PHRASES", secrets.phrases),
        ("PASSWORD_PRINTERS", secrets.printers),
        ("AUTHORIZATION_SCHEMES", secrets.schemes),
        ("SHOWN_IN_DOMAINS", secrets.shown),
    ] {
        writeln!(code, "static {name}: &[&str] = &{words:?};")?;
    }
    Ok(())
}

//! Reads a file of `facts/`.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

use serde::de::DeserializeOwned;

pub(crate) fn read_table<T: DeserializeOwned>(name: &str) -> Result<T, Box<dyn Error>> {
    let root = env::var_os("CARGO_MANIFEST_DIR").ok_or("cargo sets CARGO_MANIFEST_DIR")?;
    let path = Path::new(&root).join("facts").join(name);
    let text = fs::read_to_string(&path)?;
    toml::from_str(&text).map_err(|error| format!("{}: {error}", path.display()).into())
}

pub(crate) fn yes() -> bool {
    true
}

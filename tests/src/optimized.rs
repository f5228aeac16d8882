//! Finds the optimized builds of the programs, with which long tests run much faster.

use std::path::{Path, PathBuf};

/// Returns the program of the same name in the folder that `CIB_OPTIMIZED` names, or else the program itself.
pub fn optimized(program: &Path) -> PathBuf {
    match (std::env::var_os("CIB_OPTIMIZED"), program.file_name()) {
        (Some(folder), Some(name)) => Path::new(&folder).join(name),
        _ => program.to_owned(),
    }
}

//! Runs `cibadmin` on a CIB file.

use std::fs;
use std::path::Path;

use tempfile::NamedTempFile;

use crate::run::{Invocation, RunError, RunOutput};
use crate::tools::temp_file_with_content;

/// A temporary CIB file that `cibadmin` reads and changes instead of a live cluster.
///
/// `--replace` accepts and rejects the same input as on a live cluster (tested with Pacemaker 2.1.5).
#[derive(Debug)]
pub struct CibFile(NamedTempFile);

impl CibFile {
    /// Creates a file with the output of `cibadmin --empty`: an empty CIB with version 0.1.0.
    pub fn empty() -> Result<Self, RunError> {
        let ran = Invocation::new("cibadmin").arg("--empty").run()?;
        Self::with(ran.stdout.as_bytes())
    }

    /// Creates a file with this document. If it does not validate, every `cibadmin` call exits with 78.
    pub fn with(cib: &[u8]) -> Result<Self, RunError> {
        temp_file_with_content(cib).map(Self)
    }

    /// Runs `CIB_file=... cibadmin ARGS`.
    pub fn cibadmin(
        &self,
        args: &[&str],
        stdin: impl Into<Vec<u8>>,
    ) -> Result<RunOutput, RunError> {
        Invocation::new("cibadmin")
            .env("CIB_file", self.0.path())
            .args(args)
            .stdin(stdin)
            .run()
    }

    /// Runs `cibadmin --replace --xml-pipe`, as users do with a generated configuration.
    ///
    /// Exit codes: 0 replaced, 103 older than the current CIB, 78 invalid, 76 written for a newer Pacemaker.
    pub fn replace(&self, cib: impl Into<Vec<u8>>) -> Result<RunOutput, RunError> {
        self.cibadmin(&["--replace", "--xml-pipe"], cib)
    }

    /// Runs `cibadmin --upgrade --force` to upgrade to the newest installed schema. Also exits with 0 if there is
    /// nothing to do.
    pub fn upgrade(&self) -> Result<RunOutput, RunError> {
        self.cibadmin(&["--upgrade", "--force"], "")
    }

    /// Returns the path of the file. Tools may replace the file at this path.
    pub fn path(&self) -> &Path {
        self.0.path()
    }

    /// Returns the current content of the file.
    pub fn text(&self) -> Result<String, RunError> {
        // Read by path, not through the handle: cibadmin writes a new file and renames it over the old one.
        fs::read_to_string(self.0.path()).map_err(|source| RunError::Io {
            program: "cibadmin".to_owned(),
            source,
        })
    }
}

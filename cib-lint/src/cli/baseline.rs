//! `--baseline FILE`: an earlier report, or an earlier configuration.

use std::fs;
use std::io;
use std::path::Path;

use cib_model::{FileKind, SourceError, SourceFile};

use crate::render::plain;
use crate::{Baseline, BaselineError, Linter};

/// Why there is nothing to compare with.
#[derive(Debug, thiserror::Error)]
pub(super) enum UnusableBaseline {
    #[error("cannot read the baseline {name}: {reason}")]
    Unreadable { name: String, reason: io::Error },
    #[error("the baseline {name} {reason}")]
    NoText { name: String, reason: SourceError },
    #[error("the baseline {0} is neither a JSON report of cib-lint nor a cluster configuration")]
    Other(String),
    #[error("the baseline {name} {reason}")]
    NoReport { name: String, reason: BaselineError },
}

/// Reads the file, and lints it if it is a configuration: with the other files of the cluster, if `sources` are of one.
#[cold]
pub(super) fn read(
    path: &Path,
    linter: &Linter,
    sources: &[SourceFile],
) -> Result<Baseline, UnusableBaseline> {
    let name = path.display().to_string();
    let shown = plain(&name).into_owned();
    let bytes = match fs::read(path) {
        Ok(bytes) => bytes,
        Err(reason) => {
            return Err(UnusableBaseline::Unreadable {
                name: shown,
                reason,
            });
        }
    };
    let source = match SourceFile::from_bytes(name, bytes) {
        Ok(source) => source,
        Err(reason) => {
            return Err(UnusableBaseline::NoText {
                name: shown,
                reason,
            });
        }
    };
    if source.text().trim_start().starts_with('{') {
        Baseline::from_json(source.text()).map_err(|reason| UnusableBaseline::NoReport {
            name: shown,
            reason,
        })
    } else if FileKind::of(&source).is_none() {
        Err(UnusableBaseline::Other(shown))
    } else {
        let mut cluster = vec![source];
        let is_cib = |source: &&SourceFile| FileKind::is_read_as_cib(source);
        if sources.iter().filter(is_cib).count() == 1 {
            let others = sources.iter().filter(|source| !is_cib(source));
            cluster.extend(others.map(|source| source.with_text(source.text())));
        }
        let mut report = linter.lint_cluster(&cluster);
        // What is wrong with the others may be new.
        report.files.truncate(1);
        Ok(Baseline::from_report(&report))
    }
}

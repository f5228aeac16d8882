//! Timeouts below the agent's recommendation give one finding for each resource.

use cib_lint::{Config, Linter, Severity};
use cib_model::SourceFile;

#[test]
fn only_far_too_short_timeout_is_warning() {
    // `SAPDatabase` recommends 1800s for both.
    for (stop, severity) in [
        (300, Severity::Info),
        (180, Severity::Info),
        (179, Severity::Warning),
    ] {
        let text =
            format!("primitive db SAPDatabase op start timeout=300 op stop timeout={stop}\n");
        let report = Linter::new(Config::default())
            .review(&[SourceFile::new("db.crm", text)])
            .report;
        let found = report
            .findings()
            .filter(|it| it.rule.id == "operation-timeout-below-advised");
        let found: Vec<_> = found.map(|it| (it.severity, it.related.len())).collect();
        assert_eq!(found, [(severity, 1)], "{stop}");
    }
}

//! Renders every output in this process, so that one lint serves all formats.

use cib_lint::fencing::{self, FencingCheck, FencingReport};
use cib_lint::render::{self, TerminalOptions};
use cib_lint::system::diff;
use cib_lint::{Config, Linter, Project, Safety};
use cib_model::SourceFile;

/// Renders these files in every output format.
pub(super) fn render_all(linter: &Linter, sources: &[SourceFile]) -> Vec<(&'static str, String)> {
    let mut review = linter.review(sources);
    // SARIF describes every rule that ran, which would take most of the time.
    let fired: Vec<_> = review.report.findings().map(|it| it.rule.id).collect();
    review.report.rules.retain(|rule| fired.contains(&rule.id));
    let mut texts = Vec::new();
    let mut add = |format, write: &dyn Fn(&mut Vec<u8>) -> std::io::Result<()>| {
        let mut out = Vec::new();
        write(&mut out).unwrap();
        texts.push((format, String::from_utf8(out).unwrap()));
    };
    add("concise", &|out| render::concise_review(&review, out));
    add("json", &|out| render::json_review(&review, out));
    add("sarif", &|out| render::sarif_review(&review, sources, out));
    let clusters = Project::load_each(sources, &Config::standard(), |project| {
        FencingReport::of_project(project).map(render::ClusterReports::new)
    });
    let mut options = render::HtmlOptions::default();
    options.clusters = &clusters;
    add("html", &|out| {
        render::html_review(&review, sources, &options, out)
    });
    for width in [40, 120] {
        let look = TerminalOptions {
            color: false,
            width,
        };
        add("fancy", &|out| {
            render::fancy_review(&review, sources, look.into(), out)
        });
    }
    if let Ok(check) = FencingCheck::new(sources, &Config::standard()) {
        add("fencing json", &|out| check.write_json(out));
        add("fencing table", &|out| check.write_text(false, 80, out));
        texts.push(("svg", fencing::svg(&check.report)));
        texts.push(("dot", fencing::dot(&check.report)));
        texts.push(("mermaid", fencing::mermaid(&check.report)));
    }
    texts
}

/// Applies all fixes, and returns their titles, their effect and the diff, or the reason why the file cannot be fixed.
pub(super) fn render_fixes(linter: &Linter, source: &SourceFile) -> Vec<(&'static str, String)> {
    let fixed = match linter.fix_in_cluster(source, [], Safety::Unsafe) {
        Ok(fixed) => fixed,
        Err(error) => return vec![("refusal", error.to_string())],
    };
    let titles = fixed.applied.iter().map(|fix| fix.title.as_str());
    let effect = serde_json::to_string(&fixed.predicted_effect).unwrap();
    vec![
        ("titles", titles.collect()),
        ("effect", effect),
        ("diff", diff::unified(source, &fixed.source, false)),
    ]
}

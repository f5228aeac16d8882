//! Compares the time for linting with that for parsing alone, and with `crm_verify` on the same files.
//!
//! Run `cargo bench -p cib-tests`. Needs the optional corpus, and reports if it is missing.

use std::path::PathBuf;

use cib_lint::{Config, Linter};
use cib_model::schema::ValidationReport;
use cib_model::{SourceFile, XmlError, parse};
use cib_tests::{corpus, tools};
use divan::Bencher;
use divan::counter::BytesCount;

fn main() {
    divan::main();
}

/// Returns the corpus files, largest first.
fn files() -> Vec<(PathBuf, SourceFile)> {
    let mut files = corpus::files("the time that linting takes")
        .ok()
        .flatten()
        .unwrap_or_default();
    files.sort_by_key(|file| std::cmp::Reverse(file.bytes.len()));
    let read = |file: corpus::CorpusFile| {
        let source = SourceFile::from_bytes(file.path.display().to_string(), file.bytes).ok()?;
        Some((file.path, source))
    };
    files.into_iter().filter_map(read).collect()
}

fn largest_file_names() -> Vec<String> {
    let largest = files().into_iter().take(5);
    largest
        .filter_map(|(path, _)| Some(path.file_name()?.to_str()?.to_owned()))
        .collect()
}

fn find_file(name: &str) -> Option<(PathBuf, SourceFile)> {
    files().into_iter().find(|(path, _)| path.ends_with(name))
}

/// Benchmarks for each of the five largest corpus files.
mod large {
    use cib_tests::lint::ReportOnly as _;

    use super::{
        Bencher, BytesCount, Config, Linter, ValidationReport, XmlError, find_file,
        largest_file_names, parse, tools,
    };

    #[divan::bench(args = largest_file_names())]
    fn roxmltree(bencher: Bencher<'_, '_>, name: &str) {
        let Some((_, source)) = find_file(name) else {
            return;
        };
        bencher
            .counter(BytesCount::of_str(source.text()))
            .bench(|| roxmltree::Document::parse(source.text()).is_ok());
    }

    #[divan::bench(args = largest_file_names())]
    fn model(bencher: Bencher<'_, '_>, name: &str) {
        let Some((_, source)) = find_file(name) else {
            return;
        };
        bencher
            .counter(BytesCount::of_str(source.text()))
            .bench(|| parse(&source).is_ok());
    }

    /// Parses the file, and validates it against its declared schema.
    #[divan::bench(args = largest_file_names())]
    fn model_and_schema(bencher: Bencher<'_, '_>, name: &str) {
        let Some((_, source)) = find_file(name) else {
            return;
        };
        bencher
            .counter(BytesCount::of_str(source.text()))
            .bench(|| {
                let parsed = parse(&source)?;
                Ok::<_, XmlError>(ValidationReport::new(&parsed, None, None).violations.len())
            });
    }

    #[divan::bench(args = largest_file_names())]
    fn lint(bencher: Bencher<'_, '_>, name: &str) {
        let Some((_, source)) = find_file(name) else {
            return;
        };
        let linter = Linter::new(Config::default());
        bencher
            .counter(BytesCount::of_str(source.text()))
            .bench(|| linter.report_only(std::slice::from_ref(&source)).counts());
    }

    #[divan::bench(args = largest_file_names(), sample_count = 5, sample_size = 1)]
    fn crm_verify(bencher: Bencher<'_, '_>, name: &str) {
        let Some((path, _)) = find_file(name) else {
            return;
        };
        bencher.bench(|| tools::crm_verify_file(&path).map(|ran| ran.code));
    }
}

/// Benchmarks for one pass over the whole corpus.
mod corpus_of_all {
    use cib_tests::lint::ReportOnly as _;

    use super::{Bencher, BytesCount, Config, Linter, SourceFile, files, parse};

    fn bench_each_file(bencher: Bencher<'_, '_>, work: impl Fn(&SourceFile) -> usize + Sync) {
        let files = files();
        let bytes: usize = files.iter().map(|(_, source)| source.text().len()).sum();
        bencher
            .counter(BytesCount::new(bytes))
            .bench(|| files.iter().map(|(_, source)| work(source)).sum::<usize>());
    }

    #[divan::bench]
    fn roxmltree(bencher: Bencher<'_, '_>) {
        bench_each_file(bencher, |source| {
            usize::from(roxmltree::Document::parse(source.text()).is_ok())
        });
    }

    #[divan::bench]
    fn model(bencher: Bencher<'_, '_>) {
        bench_each_file(bencher, |source| usize::from(parse(source).is_ok()));
    }

    #[divan::bench]
    fn lint(bencher: Bencher<'_, '_>) {
        let linter = Linter::new(Config::default());
        bench_each_file(bencher, |source| {
            linter
                .report_only(std::slice::from_ref(source))
                .counts()
                .errors
        });
    }

    /// Measures the slowest file. The goal is well under 100 ms for every file.
    #[divan::bench(sample_count = 10, sample_size = 1)]
    fn slowest_file(bencher: Bencher<'_, '_>) {
        let linter = Linter::new(Config::default());
        let files = files();
        let slowest = files.iter().max_by_key(|(_, source)| {
            let start = std::time::Instant::now();
            linter.report_only(std::slice::from_ref(source));
            start.elapsed()
        });
        let Some((_, source)) = slowest else { return };
        bencher.bench(|| linter.report_only(std::slice::from_ref(source)).counts());
    }
}

/// Benchmarks for generated CIBs of increasing size. The time must grow linearly.
mod grown {
    use cib_model::input::Companions;
    use cib_model::schema::ValidationReport;
    use cib_model::value::DateTime;
    use cib_model::{Cluster, parse};
    use cib_rules::{ALL, Context};
    use cib_tests::large_cib;

    use super::{Bencher, BytesCount, SourceFile};

    const SIZES: [usize; 4] = [100, 1_000, 10_000, 100_000];

    fn source(resources: usize) -> SourceFile {
        SourceFile::new("grown", large_cib::cib(resources))
    }

    /// Parses the text into a `Cib`.
    #[divan::bench(args = SIZES, sample_count = 3, sample_size = 1)]
    fn model(bencher: Bencher<'_, '_>, resources: usize) {
        let source = source(resources);
        bencher
            .counter(BytesCount::of_str(source.text()))
            .bench(|| parse(&source).is_ok());
    }

    /// Builds the `Cluster` from the `Cib`.
    #[divan::bench(args = SIZES, sample_count = 3, sample_size = 1)]
    fn view(bencher: Bencher<'_, '_>, resources: usize) {
        let source = source(resources);
        let Ok(parsed) = parse(&source) else { return };
        bencher
            .counter(BytesCount::of_str(source.text()))
            .bench(|| Cluster::new(&parsed, None).primitives().len());
    }

    /// Runs all rules on the `Cluster`.
    #[divan::bench(args = SIZES, sample_count = 3, sample_size = 1)]
    fn rules(bencher: Bencher<'_, '_>, resources: usize) {
        let source = source(resources);
        let Ok(parsed) = parse(&source) else { return };
        let cluster = Cluster::new(&parsed, None);
        let validation = ValidationReport::new(&parsed, None, None);
        let companions = Companions::default();
        bencher
            .counter(BytesCount::of_str(source.text()))
            .bench(|| {
                let found = ALL.iter().map(|rule| {
                    let mut context = Context::new(&cluster, &validation, &companions);
                    context.now = Some(DateTime::utc(2026, 7, 1));
                    (rule.check)(&mut context);
                    context.take_findings().len()
                });
                found.sum::<usize>()
            });
    }
}

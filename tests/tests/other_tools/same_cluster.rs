//! A cluster does not differ from what crm and pcs print for it.

#![expect(clippy::print_stdout, reason = "the counts are for the manual")]

use cib_model::diff::changes_between;
use cib_model::input::Translation;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::corpus;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use crate::shown::CachedPrinter;
use crate::{crm_text, pcs_text};

#[test]
#[ignore = "crm-pcs: needs crm, pcs and the corpus"]
fn output_of_crm_and_pcs_is_no_change() {
    const CLUSTERS: usize = 100;
    let what = "diff of a CIB and its text";
    let Some(files) = corpus::files(what)
        .unwrap()
        .filter(|_| require(what, &[Tool::Crm, Tool::Pcs]))
    else {
        return;
    };
    let printers = [
        (
            "crm",
            CachedPrinter::new(
                Tool::Crm,
                crm_text::crm_configure_show,
                crm_text::showed_whole_configuration,
            ),
        ),
        (
            "pcs",
            CachedPrinter::new(
                Tool::Pcs,
                pcs_text::pcs_config,
                pcs_text::showed_whole_configuration,
            ),
        ),
    ];
    let mut different = Vec::new();
    for (tool, printer) in printers {
        let shown: Vec<_> = files
            .iter()
            .step_by(6)
            .filter_map(|file| Some((file, printer.show(file)?)))
            .take(CLUSTERS)
            .collect();
        println!("{tool}: {} clusters", shown.len());
        assert!(
            shown.len() >= CLUSTERS / 2,
            "{tool} has printed too few clusters"
        );
        for (file, text) in shown {
            let xml = SourceFile::from_bytes("cib.xml", file.bytes.clone()).unwrap();
            let text = Translation::of(&SourceFile::new("text", text)).unwrap();
            let (old, new) = (parse(&xml).unwrap(), text.parse().unwrap());
            if let Some(change) =
                changes_between(&Cluster::new(&old, None), &Cluster::new(&new, None)).first()
            {
                let property = change
                    .properties
                    .first()
                    .map(|it| (&it.name, &it.old, &it.new));
                different.push(format!(
                    "{tool} {}: {:?} {:?} {} {property:?}",
                    file.path.file_stem().unwrap().display(),
                    change.kind,
                    change.object,
                    change.id
                ));
            }
        }
    }
    // pcs does not print the parameters of an operation or clone, nor which of several sets applies.
    println!("different: {different:#?}");
    different.retain(|line| {
        !["params-1", "promoted-depend", "value-source"]
            .iter()
            .any(|name| line.starts_with(&format!("pcs {name}:")))
    });
    assert!(different.is_empty(), "{}", different.join("\n"));
}

//! A cluster does not differ from what crm and pcs print for it.

#![expect(clippy::print_stdout, reason = "the counts are for the manual")]

use cib_model::diff::changes_between;
use cib_model::input::Translation;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::corpus;
use cib_tests::differences::{Differences, Known};
use cib_tests::sample_size::one_in;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use crate::shown::CachedPrinter;
use crate::{crm_text, pcs_text};

/// The clusters for which the output of pcs 0.11.5 lacks something, so that there is a change.
const KNOWN: &[Known] = &[
    Known {
        reason: "of the parameters of an operation, pcs prints only `OCF_CHECK_LEVEL`",
        release: "2.1.",
        cases: &[
            "pcs coloc-clone-stays-active",
            "pcs multiple-monitor-one-failed",
            "pcs not-reschedule-unneeded-monitor",
            "pcs params-1",
            "pcs params-4",
            "pcs params-5",
            "pcs params-6",
            "pcs promoted-probed-score",
            "pcs restart-with-extra-op-params",
        ],
    },
    Known {
        reason: "pcs prints only the first of several sets",
        release: "2.1.",
        cases: &[
            "pcs cluster-specific-params",
            "pcs coloc-attr",
            "pcs nvpair-date-rules-1",
            "pcs site-specific-params",
            "pcs value-source",
        ],
    },
    Known {
        reason: "pcs omits the sets of a location constraint",
        release: "2.1.",
        cases: &["pcs tags-location"],
    },
];

#[test]
#[ignore = "crm-pcs: needs crm, pcs and the corpus"]
fn output_of_crm_and_pcs_is_no_change() {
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
    let mut differences = Differences::default();
    for (tool, printer) in printers {
        let shown: Vec<_> = one_in(6, &files, |file| file.name())
            .into_iter()
            .filter_map(|file| Some((file, printer.show(file)?)))
            .collect();
        println!("{tool}: {} clusters", shown.len());
        assert!(shown.len() >= 50, "{tool} has printed too few clusters");
        for (file, text) in shown {
            let xml = SourceFile::from_bytes("cib.xml", file.bytes.clone()).unwrap();
            let text = Translation::of(&SourceFile::new("text", text)).unwrap();
            let (old, new) = (parse(&xml).unwrap(), text.parse().unwrap());
            let (old, new) = (Cluster::new(&old, None), Cluster::new(&new, None));
            let difference = changes_between(&old, &new).first().map(|change| {
                let names: Vec<_> = change.properties.iter().map(|it| &it.name).collect();
                format!(
                    "{:?} {:?} {} {names:?}",
                    change.kind, change.object, change.id
                )
            });
            differences.add(&format!("{tool} {}", file.name()), difference);
        }
    }
    differences.assert_known(KNOWN);
}

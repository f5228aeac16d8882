//! Opens the report in a real browser to check its content security policy.

use std::fs;
use std::os::unix::fs::MetadataExt as _;

use cib_tests::run::{Invocation, RunOutput};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;
use tempfile::TempDir;

use super::{cluster, report};

/// The text in Chromium's log when it blocks content.
const REFUSAL: &str = "Content Security Policy";

/// Opens a page at an anchor. The resulting DOM is on stdout, and the browser's log on stderr.
fn open(page: &str, place: &str) -> RunOutput {
    chromium(page, place, "--dump-dom")
}

/// Prints a page, and returns the number of sheets.
fn printed_sheets(page: &str) -> usize {
    let folder = TempDir::new().unwrap();
    let pdf = folder.path().join("report.pdf");
    chromium(page, "", &format!("--print-to-pdf={}", pdf.display()));
    let pdf = fs::read(pdf).unwrap();
    String::from_utf8_lossy(&pdf)
        .matches("/Type /Page\n")
        .count()
}

fn chromium(page: &str, place: &str, action: &str) -> RunOutput {
    let folder = TempDir::new().unwrap();
    let path = folder.path().join("report.html");
    fs::write(&path, page).unwrap();
    let is_root = fs::metadata("/proc/self").unwrap().uid() == 0;
    Invocation::new("chromium")
        // Chromium's sandbox does not work as root.
        .args(is_root.then_some("--no-sandbox"))
        .args([
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--enable-logging=stderr",
            action,
        ])
        .arg(format!(
            "--user-data-dir={}",
            folder.path().join("profile").display()
        ))
        .arg(format!("file://{}#{place}", path.display()))
        .run()
        .unwrap()
}

#[test]
#[ignore = "page: needs chromium"]
fn folded_sections_are_printed() {
    if !require("the printed report", &[Tool::Chromium]) {
        return;
    }
    let cib = cluster(1, "\n");
    let page = report(&[("a.xml", &cib), ("b.xml", &cib)]);
    // A text of several sheets, in a section that starts folded.
    let folded = "<details id=\"fencing-1\">";
    let long = page.replace(folded, &format!("{folded}{}", "<p>line</p>".repeat(200)));
    assert!(printed_sheets(&long) >= printed_sheets(&page) + 2);
}

#[test]
#[ignore = "page: needs chromium"]
fn browser_allows_only_own_styles_and_script() {
    if !require("the report in a browser", &[Tool::Chromium]) {
        return;
    }
    let page = report(&[("cib.xml", &cluster(2, "\n"))]);
    let place = "line-0-1";
    page.assert_has("data-needs-script hidden");
    page.assert_has("<details class=\"folded\"><summary>");
    let ran = open(&page, place);
    ran.assert_stderr_lacks(REFUSAL);
    // The script has run: the filters are visible, and the linked line is unfolded.
    ran.assert_stdout_lacks("hidden=\"\"");
    ran.assert_stdout_has("<details class=\"folded\" open=\"\"><summary>");

    for smuggled in [
        "<script>document.title = 'smuggled'</script>",
        "<img src=\"data:,\" onerror=\"document.title = 'smuggled'\">",
        "<style>body { color: red }</style>",
    ] {
        let ran = open(
            &page.replacen("<main", &format!("{smuggled}<main"), 1),
            place,
        );
        assert!(ran.stderr.contains(REFUSAL), "{smuggled}: {}", ran.stderr);
        assert!(!ran.stdout.contains("<title>smuggled"), "{smuggled}");
    }
}

#[test]
#[ignore = "page: needs chromium"]
fn picture_fits_a_narrow_screen() {
    if !require("the report in a browser", &[Tool::Chromium]) {
        return;
    }
    let measure = "<script>document.body.style.width = '400px';
        const frame = document.querySelector('.fencing');
        document.title = [frame.offsetWidth < 400, frame.scrollWidth <= frame.offsetWidth,
            getComputedStyle(document.querySelector('.fenced-nodes')).display];
        </script></body>";
    // The policy would block the script.
    let page = report(&[("cib.xml", &cluster(1, "\n"))]).replace("Content-Security-Policy", "");
    let dom = open(&page.replace("</body>", measure), "").stdout;
    dom.assert_has("<title>true,true,block</title>");
}

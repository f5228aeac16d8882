//! Compares the verdict on generated DRBD files with that of `drbdadm dump`.

#![expect(clippy::print_stdout, reason = "`--nocapture` shows the counts")]

use cib_model::SourceFile;
use cib_model::host::DrbdConf;
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

/// Keeps drbdadm from reporting its use, and from looking for the addresses.
const GLOBAL: &str = "global { usage-count no; disable-ip-verification; }\n";

/// Valid resources: for DRBD 9, for DRBD 8.4, and in the syntax of DRBD 8.3. Spaces separate all tokens.
const RESOURCES: [&str; 4] = [
    "resource data { options { quorum majority ; on-no-quorum io-error ; auto-promote no ; }
     net { protocol C ; fencing resource-only ; max-buffers 8000 ; verify-alg sha1 ; after-sb-0pri discard-zero-changes ; }
     disk { on-io-error detach ; c-max-rate 100M ; md-flushes ; } handlers { fence-peer \"/bin/true\" ; }
     device minor 1 ; disk /dev/vdb ; meta-disk internal ;
     on a { address 192.0.2.1:7789 ; node-id 0 ; } on b { address 192.0.2.2:7789 ; node-id 1 ; }
     on c { address 192.0.2.3:7789 ; node-id 2 ; } connection-mesh { hosts a b c ; net { use-rle no ; } } }",
    "resource data { volume 0 { device /dev/drbd1 ; disk /dev/vdb ; meta-disk internal ; disk { al-extents 1237 ; } }
     on a { node-id 0 ; } on b { node-id 1 ; }
     connection { host a address ipv6 [2001:db8::1]:7789 ; host b address ipv6 [2001:db8::2]:7789 ;
     net { protocol A ; on-congestion pull-ahead ; ping-int 5 ; } disk { resync-rate 10M ; } } }",
    "resource data { protocol C ; startup { wfc-timeout 30 ; become-primary-on both ; }
     net { allow-two-primaries yes ; after-sb-1pri discard-secondary ; unplug-watermark 16 ; }
     disk { fencing resource-and-stonith ; } handlers { split-brain \"/bin/true root\" ; }
     on a { device /dev/drbd1 ; disk /dev/vdb ; meta-disk internal ; address ipv4 192.0.2.1:7789 ; }
     on b { device /dev/drbd1 ; disk /dev/vdc ; meta-disk internal ; address 192.0.2.2:7789 ; } }",
    "common { syncer { rate 10M ; al-extents 257 ; } net { cram-hmac-alg sha1 ; shared-secret \"a b\" ; } }
     resource data { protocol B ; disk { no-disk-flushes ; on-io-error pass_on ; }
     device /dev/drbd1 ; disk /dev/vdb ; meta-disk internal ;
     on a { address 192.0.2.1:7789 ; } on b { address 192.0.2.2:7789 ; } }",
];
const WORDS: [&str; 12] = [
    "yes",
    "no",
    "on",
    "2",
    "10M",
    "5s",
    "all",
    "c",
    "disconnect",
    "a:7789",
    "192.0.2.9",
    "192.0.2.9:7790",
];
const FILES: usize = 300;

/// Returns a resource with one random edit.
fn generate(number: usize) -> String {
    let mut state = cib_tests::sample_size::seed().wrapping_add(number as u64);
    let mut below = |limit: usize| {
        state = (state ^ state >> 29)
            .wrapping_add(1)
            .wrapping_mul(0x9e37_79b9_7f4a_7c15);
        usize::try_from(state >> 40).unwrap() % limit
    };
    let mut tokens: Vec<_> = RESOURCES[number % RESOURCES.len()]
        .split_whitespace()
        .map(str::to_owned)
        .collect();
    let ends = (1..tokens.len())
        .filter(|at| tokens[*at] == ";")
        .collect::<Vec<_>>();
    let (end, other) = (ends[below(ends.len())], ends[below(ends.len())]);
    let start = 1 + tokens[..end]
        .iter()
        .rposition(|it| [";", "{", "}"].contains(&&**it))
        .unwrap();
    let statement = tokens[start..=end].join(" ");
    match below(8) {
        _ if number < RESOURCES.len() => {}
        0 => tokens[start].truncate(4),
        1 => WORDS[below(WORDS.len())].clone_into(&mut tokens[end - 1]),
        2 => tokens[end].clear(),
        3 => tokens[start..=end].fill(String::new()),
        4 => tokens.insert(end + 1, statement),
        5 => tokens.insert(other + 1, statement),
        6 => tokens[start + below(end - start)].push('\n'),
        _ => tokens[start].insert_str(0, "skip { x ; } # comment\n"),
    }
    let text = tokens.join(" ");
    let text = if below(2) == 0 {
        text.replace("; ", ";\n")
    } else {
        text
    };
    format!("{GLOBAL}{text}\n")
}

/// Returns whether drbdadm accepts a file for this release of the kernel module.
fn is_accepted(text: &str, release: &str) -> bool {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    let dump = Invocation::new("unshare")
        .args(["--net", "--map-root-user", "drbdadm", "--config-file"])
        .arg(file.path())
        .args(["dump", "all"])
        .env("__DRBD_NODE__", "a")
        .env("DRBD_DRIVER_VERSION_OVERRIDE", release);
    dump.run().unwrap().code == 0
}

fn first_error(text: &str) -> Option<String> {
    let source = SourceFile::new("data.res", text);
    let errors = DrbdConf::parse(&source).map_or_else(|it| vec![it], |it| it.invalid_settings());
    errors.into_iter().map(|it| it.message).next()
}

#[test]
#[ignore = "offline: needs drbdadm"]
fn refuses_only_what_drbd_refuses() {
    if !require("DRBD files", &[Tool::Drbdadm]) {
        return;
    }
    let (mut refused, mut found, mut wrong) = (0, 0, Vec::new());
    for number in 0..FILES {
        let text = generate(number);
        let [by_9, by_8] = ["9.2.0", "8.4.11"].map(|it| is_accepted(&text, it));
        let error = first_error(&text);
        if !by_9 && !by_8 {
            assert!(number >= RESOURCES.len(), "{text}");
            refused += 1;
            found += usize::from(error.is_some());
        } else if let Some(error) = error {
            // For DRBD 8.4, only drbdsetup checks most values. A host without a connection is valid, but useless.
            let fails_later = (!by_9 && error.contains("is not a valid value"))
                || error.contains("does not replicate");
            println!("drbdadm accepts: {error}");
            wrong.extend((!fails_later).then(|| format!("{error}\n{text}")));
        }
    }
    println!("drbdadm refuses {refused} of {FILES} files, and cib-lint finds {found} of these");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    // The others lack a statement, as an excerpt may, or have an invalid path or a misplaced `skip`.
    assert!(found * 2 > refused);
}

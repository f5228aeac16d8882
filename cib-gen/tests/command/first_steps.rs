//! A newcomer learns how to begin, and which slip a specification has.

use crate::bases::{cib, nodes};
use crate::common::{URI, cib_gen, refused};

#[test]
fn shows_a_specification_that_works() {
    for args in [
        &[][..],
        &["init"],
        &["apply", "cluster.toml"],
        &["--base", "cib.xml"],
    ] {
        refused(&cib_gen(args, ""), &["[[hypervisor]]", "--uri qemu+ssh://"]);
    }
    let help = cib_gen(&["-h"], "").stdout;
    let lines = help
        .lines()
        .skip_while(|line| !line.contains("[[hypervisor]]"));
    let ran = cib_gen(
        &["--new", "-"],
        &lines.take(3).collect::<Vec<_>>().join("\n"),
    );
    assert_eq!(ran.code, 0, "{ran:?}");
}

#[test]
fn names_the_slip_in_a_specification() {
    let uri = format!("uri = \"{URI}\"\n");
    let good = format!("[[hypervisor]]\n{uri}guests = [\"n1\", \"n2\"]\n");
    for (text, advice) in [
        (
            good.clone() + "delay = \"5s\"",
            "move `delay` to the top of the file",
        ),
        (
            good.clone() + &uri,
            "add the line `[[hypervisor]]` above each",
        ),
        (
            good.clone() + "monitor_interval = \"5s\"",
            "did you mean `monitor-interval`?",
        ),
        (
            good.replace("[[hypervisor]]", ""),
            "add the line `[[hypervisor]]`",
        ),
        (good.replace("guests", "nodes"), "did you mean `guests`?"),
        (
            good.replace("guests", "[hypervisor.parameters]\nguests"),
            "directly below its `[[hypervisor]]`",
        ),
        (good.replace("\"n1\"", "n1"), "has no quotes"),
        (good.replace(&uri, &uri.replace('"', "")), "has no quotes"),
        (good.replace('"', "”"), "typographic quotes"),
        (good.replace("lxc+", ""), "the driver before the transport"),
        (good.replace(" =", ":"), "not YAML"),
        (good.replace("\", \"", ", "), "each guest separately"),
        (good.replace("n1", "n1=vm1"), "use `NODE:DOMAIN`"),
        (good.replace("n1", "n1: vm1"), "remove the space"),
    ] {
        refused(&cib_gen(&["--new", "-"], &text), &[advice]);
    }
}

#[test]
fn names_the_slip_in_a_guest() {
    let base = cib(["", &nodes(&["web1", "web2"]), "", ""]);
    for (guest, advice) in [
        ("ct-web1:web1", "put the node first: `web1:ct-web1`"),
        ("ct-web1", "use `web1:ct-web1`"),
        ("vm17", "if `vm17` is a domain, use `NODE:vm17`"),
        ("wbe1", "did you mean `web1`?"),
        ("web3", "help: if the node is new"),
        ("web1,web2", "each guest separately"),
    ] {
        refused(
            &cib_gen(&["--base", "-", "--uri", URI, guest], &base),
            &[advice],
        );
    }
}

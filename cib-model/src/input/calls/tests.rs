use super::*;

fn arguments(text: &str) -> Vec<&str> {
    let calls = Calls::find(text).all.into_iter();
    calls.map(|call| text[call.arguments].trim()).collect()
}

#[test]
fn follows_lists_wrappers_and_quotes() {
    for text in [
        "cd /x && pcs tag create t a",
        "sleep 5; pcs tag create t a; sleep 5",
        "if ! pcs tag create t a >/dev/null 2>&1; then",
        "for n in a b; do pcs tag create t a; done",
        "(pcs tag create t a) || exit",
        "sudo -i -u root /usr/bin/pcs tag create t a # a comment",
        "ssh -o BatchMode=yes root@node1 'sudo pcs tag create t a'",
        "timeout -s KILL 60 env LANG=C pcs tag create t a",
        "sudo \\\n  pcs tag create t a",
        "  - command: \"pcs tag create t a\"\n    register: x",
        "1. `pcs tag create t a`",
        "[root@node1 ~]# pcs tag create t a",
        "node1:~ # pcs tag create t a",
        "# pcs tag create t a",
    ] {
        assert_eq!(arguments(text), ["tag create t a"], "{text}");
    }
}

#[test]
fn joins_folded_yaml() {
    for text in [
        "- command: >\n    pcs tag create\n    t a\n  register: x\n",
        "- command: pcs tag create\n    t a\n  register: x\n",
    ] {
        assert_eq!(arguments(text), ["tag create\n    t a"], "{text}");
    }
}

#[test]
fn ignores_arguments_comments_and_sentences() {
    for text in [
        "sudo yum install -y pcs pacemaker",
        "yum install \\\n  pcs pacemaker",
        "echo 'a; pcs tag create t a'",
        "#!/bin/sh\n# pcs tag create t a",
        "- name: pcs tag create t a",
        "pcs is the configuration tool",
    ] {
        assert_eq!(arguments(text), [""; 0], "{text}");
    }
}

#[test]
fn interprets_hash_per_block() {
    let text = "```\n# pcs tag create a b\npcs status\n```\n\n```\n# pcs tag create c d\n```\n";
    assert_eq!(arguments(text), ["status", "tag create c d"]);
}

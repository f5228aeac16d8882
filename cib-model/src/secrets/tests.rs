use super::*;
use crate::text::{is_all_printable, is_printable};

#[track_caller]
fn assert_masked_as(text: &str, masked: &str) {
    let source = SourceFile::new("t", text);
    assert_eq!(masked_text(&source), masked);
}

/// Asserts that the secret `MARKER` in `text` is masked completely.
#[track_caller]
fn assert_hides_marker(text: &str) {
    let source = SourceFile::new("t", text);
    let masked = masked_text(&source);
    assert_eq!(masked.len(), text.len());
    assert!(
        !masked.contains("MAR") && !masked.contains("KER"),
        "{masked}"
    );
}

#[test]
fn masks_secret_with_any_attribute_order_and_quotes() {
    assert_masked_as(
        "<nvpair name='passwd' id=\"a\" value='s\"ß'/>",
        "<nvpair name='passwd' id=\"a\" value='****'/>",
    );
    assert_masked_as(
        "<nvpair value = \"a>b\"\n name=\"&#112;ass&#x77;d\"></nvpair>",
        "<nvpair value = \"***\"\n name=\"&#112;ass&#x77;d\"></nvpair>",
    );
    assert_masked_as(
        "<nvpair name=\"login\" value=\"root\"/>",
        "<nvpair name=\"login\" value=\"root\"/>",
    );
}

#[test]
fn keeps_line_breaks_inside_secret() {
    assert_masked_as(
        "<nvpair name=\"passwd\" value=\"a\r\nb\"/>",
        "<nvpair name=\"passwd\" value=\"*\r\n*\"/>",
    );
}

#[test]
fn keeps_secret_placeholders() {
    assert_masked_as(
        r#"<nvpair name="passwd" value="lrm://"/><nvpair name="passwd" value="****"/>"#,
        r#"<nvpair name="passwd" value="lrm://"/><nvpair name="passwd" value="****"/>"#,
    );
}

#[test]
fn masks_uri_passwords() {
    assert_masked_as(
        r#"<nvpair name="hypervisor_uri" value="lxc+ssh://root:hunter2@h:22/?a=b"/>"#,
        r#"<nvpair name="hypervisor_uri" value="lxc+ssh://root:*******@h:22/?a=b"/>"#,
    );
    assert_masked_as("<!-- see http://u:p@h/ -->", "<!-- see http://u:*@h/ -->");
    assert_masked_as(
        "<a b='http://h:80/?mail=a'/>",
        "<a b='http://h:80/?mail=a'/>",
    );
    assert_masked_as("<a b='x://u@h/'/>", "<a b='x://u@h/'/>");
    let xpath = "<a xpath='//cib:primitive'/><a xpath='//cib:nvpair[@id]/@name'/>";
    assert_masked_as(xpath, xpath);
    assert_hides_marker("<a b='//u:MARKER@h/'/>");
    assert_masked_as("<a b='x://[::1]:22/c:d'/>", "<a b='x://[::1]:22/c:d'/>");
    assert_masked_as("<a b='x://u@h:22/a:b'/>", "<a b='x://u@h:22/a:b'/>");
    assert_masked_as(
        "<a b='5:0:7:cafe ocf:heartbeat:x'/>",
        "<a b='5:0:7:cafe ocf:heartbeat:x'/>",
    );
    assert_hides_marker("<a b='x://u@[::1]:22/ y://u:MARKER@h/'/>");
    assert_hides_marker("<a b='x://h:80/ y://u:MARKER@h/'/>");
    assert_hides_marker("<a b='x://u:MARKER/MARKER@h/'/>");
    assert_hides_marker("<a b='x://u:MARKER MARKER@h/'/>");
    assert_hides_marker("<a b=\"x://u:MARKER'MARKER>@h/\"/>");
    assert_hides_marker("<a b='x&#58;//u&#x3a;MARKER&#64;h/'/>");
}

#[test]
fn masks_passwords_in_mistyped_uris() {
    assert_hides_marker("<a b='x//u:MARKER@h/'/>");
    assert_hides_marker("<a b='x:/u:MARKER@h/'/>");
    assert_hides_marker("<a b='x:u:MARKER@h/'/>");
    assert_hides_marker("<a b='u:MARKER@h'/>");
    assert_hides_marker("<a b='u:MARKER MARKER@h'/>");
    assert_hides_marker("<a b='x//u:MARKER/MARKER@h/'/>");
    assert_hides_marker("<a b='x//u:MARKER?MARKER#@h/'/>");
    assert_hides_marker("<a b='x:u:MARKER/MARKER@h/'/>");
    assert_hides_marker("<a b='x://u:1/MARKER@h/y'/>");
    assert_hides_marker("<a b='x://u:1?MARKER@h/y'/>");
    assert_hides_marker("<a b='x://u:a@MARKER@h/y'/>");
    assert_hides_marker("<a b='x://u%3aMARKER%40h/'/>");
    assert_hides_marker("<a b='://u:MARKER@h/'/>");
    assert_hides_marker("<a b='x://u:1@h/?password=MARKER'/>");
    assert_hides_marker("<a b='x://u:MARKERh/'/>");
    assert_hides_marker("<a b=\"x://u:\"MARKER@h/\"/>");
    assert_hides_marker("<a b=\"x://u:a\"MARKER@h/\"/>");
    assert_hides_marker("<a b=\"x://u:<MARKER@h/\"/>");
}

#[test]
fn masks_apparent_port_before_at_sign() {
    assert_masked_as(
        "<a b='http://h:80/?mail=a@b'/>",
        "<a b='http://h:**********@b'/>",
    );
    assert_masked_as("<a b='at 10:30 by a@b'/>", "<a b='at 10:*******@b'/>");
}

#[test]
fn masks_secrets_in_unusual_forms() {
    assert_hides_marker("<graphics passwd='MARKER'/>");
    assert_hides_marker("<expression id='a' attribute='db_passwd' operation='eq' value='MARKER'/>");
    assert_hides_marker("<nvpair name='options' value='user=a,passwd=MARKER,b'/>");
    assert_hides_marker("<!-- passwd=MARKER -->");
    assert_hides_marker("<!-- <nvpair name='passwd' value='MARKER'/> -->");
    assert_hides_marker("<![CDATA[<nvpair name='passwd' value='MARKER'/>]]>");
    assert_hides_marker("<nvpair id='a' value='MARKER'/>");
    assert_hides_marker("<nvpair name='x' name='passwd' value='MARKER' value='MARKER'/>");
    assert_hides_marker("<x:nvpair x:name='passwd' x:value='MARKER'/>");
}

#[test]
fn keeps_acl_permission_for_secret_attribute() {
    let text = "<acl_permission id='a' kind='deny' attribute='password' xpath='//x'/>";
    assert_masked_as(text, text);
}

#[test]
fn masks_possible_secrets_in_malformed_xml() {
    assert_hides_marker(r#"<nvpair name=passwd value="MARKER"/>"#);
    assert_hides_marker(r#"<nvpair name="passwd" value=MARKER/>"#);
    assert_hides_marker(r#"<nvpair name="passwd value="MARKER"/>"#);
    assert_hides_marker(r#"<nvpair name="passwd" value="MARKER/>"#);
    assert_hides_marker(r#"<nvpair name="passwd" value="a"MARKER"/>"#);
    assert_hides_marker(r#"<nvpair name="passwd" value="a> MARKER<MARKER"/>"#);
    assert_hides_marker(r#"<nvpair name="passwd" value="a"> MARKER"/>"#);
    assert_hides_marker(r#"<nvpair name="passwd" value="a<MARKER"MARKER"/>"#);
    assert_hides_marker(r#"<nvpair value="a<MARKER" name="passwd"/>"#);
    assert_hides_marker(
        r#"<nvpair name="passwd" value="a/> <nvpair name="passwd" value="MARKER"/>"#,
    );
    assert_hides_marker("< nvpair name='passwd' value='MARKER'/>");
    assert_hides_marker("<a> nvpair name='passwd' value='MARKER'/>");
    assert_hides_marker("<nvpair nam='passwd' value='MARKER'/>");
    assert_hides_marker("nvpair name='p&#97;sswd' value='MARKER'/>");
    assert_hides_marker(r#"<nvpair name="p"asswd" value="MARKER"/>"#);
    assert_hides_marker(r#"<nvpair name="pa<sswd" value="MARKER"/>"#);
    assert_hides_marker("<nvpair name='pass\u{1}wd' value='MARKER'/>");
    assert_hides_marker("<nvpair name='passwd' vale='MARKER'/>");
    assert_hides_marker("<nvpair name='&n;' value='MARKER'/>");
    assert_hides_marker("<nvpair name='passwd' <!--value='MARKER'/>");
    assert_hides_marker("<!DOCTYPE cib [<!ENTITY pw 'MARKER'>]>");
    assert_hides_marker("nvpair name='passwd' value='MARKER'/>");
}

#[test]
fn truncation_never_reveals_secret() {
    let text = r#"<cib><nvpair value="MARKER" id="a" name="passwd"/>
<nvpair id="b" name="passwd" value="MARKER"/>
<nvpair id="c" name="hypervisor_uri" value="lxc+ssh://root:MARKER@h/"/></cib>"#;
    for end in (0..=text.len()).filter(|end| text.is_char_boundary(*end)) {
        assert_hides_marker(&text[..end]);
    }
}

#[test]
fn keeps_malformed_xml_without_secrets() {
    let text = "<resources>\n<primitive id=vip class=\"ocf\">\n<nvpair name=\"ip\" value=\"1\"\n";
    assert_masked_as(text, text);
}

#[test]
fn preserves_length_of_xml_fragments() {
    for text in [
        "",
        "<",
        "<<",
        "&",
        "<a",
        "<a b",
        "<a b=",
        "<a b='",
        "<!--",
        "<é ü='&'",
        "<nvpair value",
    ] {
        let source = SourceFile::new("t", text);
        assert_eq!(masked_text(&source).len(), text.len());
    }
}

#[test]
fn parse_error_does_not_quote_secret() {
    for text in [
        r#"<nvpair name="passwd" value="a&MARKER;b"/>"#,
        r#"<nvpair name="passwd" value="a"KER"/>"#,
        "<nvpair name='passwd' value=MARKER/>",
    ] {
        let error = crate::cib::parse(&SourceFile::new("t", text)).unwrap_err();
        assert!(
            !error.message.contains("`K`") && !error.message.contains("MARK"),
            "{error}"
        );
    }
}

#[test]
fn masks_many_malformed_tags_in_linear_time() {
    let text = "<a passwd=\"".repeat(100_000);
    assert_eq!(
        masked_text(&SourceFile::new("t", text.as_str())).len(),
        text.len()
    );
}

#[test]
fn masks_only_key_in_corosync_conf() {
    let text = "totem {\n  token: 3000 = x\n  key: hunter2 \n}\nquorum {\n#key:old\n}\n";
    let masked = masked_text(&SourceFile::new("t", text)).into_owned();
    let expected = text.replace("hunter2", "*******").replace("old", "***");
    assert_eq!(masked, expected);
}

#[test]
fn masks_corosync_key_in_any_spelling() {
    for line in [
        "key MARKER",
        "Key: MARKER",
        "KEY = MARKER",
        "key\tMARKER",
        "key:MARKER MARKER",
        "kye: MARKER",
        "# key MARKER",
        "## Key: MARKER",
    ] {
        assert_hides_marker(&format!("totem {{\n  version: 2\n  {line}\n}}\n"));
    }
    let text =
        "totem {\n  # key of the old cluster\n  token: 3000\n  keyfile: /etc/corosync/authkey\n}\n";
    assert_masked_as(text, text);
}

#[test]
fn masks_only_secrets_in_plain_text() {
    for (text, secret) in [
        (
            "primitive f stonith:fence_virsh params ip=h passwd=hunter2 login=a\n",
            "hunter2",
        ),
        (
            "parameters = { ip = \"h\", hexadecimal_kg = \"a \\\" b\", plug = \"1\" }\n",
            "\"a \\\" b\"",
        ),
        ("uri = \"qemu+ssh://root:hunter2@h/system\"\n", "hunter2"),
        ("{\"password\": \"hunter2\", \"ip\": \"h\"}", "\"hunter2\""),
    ] {
        assert_masked_as(text, &text.replace(secret, &"*".repeat(secret.len())));
    }
    assert_hides_marker("{\"nvpair\": {\"value\": \"MARKER\", \"name\": \"passwd\"}}");
}

#[test]
fn masks_passwords_in_commands_and_sentences() {
    assert_hides_marker("<podman run-command='/run --user shop --password MARKER'/>");
    assert_hides_marker("<podman run-command='run --password &quot;MARKER MARKER&quot; -x'/>");
    assert_hides_marker("<podman run-command='/bin/set password MARKER now'/>");
    assert_hides_marker("<nvpair id='a' name='monitor_cmd' value='sshpass -p MARKER ssh h'/>");
    assert_hides_marker(
        "<nvpair id='a' name='monitor_cmd' value='/usr/bin/mysql -u root -pMARKER'/>",
    );
    assert_hides_marker(
        "<nvpair id='a' name='monitor_cmd' value='fence_virsh -a h -l root -p MARKER'/>",
    );
    assert_hides_marker(
        "<nvpair id='a' name='data' value='{&quot;password&quot;: &quot;MARKER&quot;}'/>",
    );
    assert_hides_marker("<!-- old password: MARKER -->");
    assert_hides_marker("<!-- the\nold password MARKER\n-->");
    assert_hides_marker("<!-- password MARKER -->");

    for harmless in [
        "<a description='the password of the board is in the vault'/>",
        "<a value='mkdir -p /srv/data'/>",
        "<a value='ssh -p 2222 host'/>",
        "<a value='ssh -i /root/key -o PasswordAuthentication=no host'/>",
        "<a value='ssh -i /root/key host'/>",
        "<a value='-v /run/secret:/run/secret'/>",
        "<!-- the key of it all is quorum, and the token comes first -->",
        "<op magic='0:7;12:0:7:5fa3c1e2-pin0-4f0e'/>",
    ] {
        assert_masked_as(harmless, harmless);
    }
}

#[test]
fn shows_only_known_harmless_domain_content() {
    let text = "<domain type='lxc' xmlns:qemu='x'>\n<name>web</name>\n<os><initenv name='DB'>SECRET</initenv></os>
<graphics passwd='SECRET'/><qemu:arg value='data=SECRET'/><cookie name='c'>SECRET</cookie>\n</domain>";
    let masked = masked_text(&SourceFile::new("t", text)).into_owned();
    assert_eq!(masked.len(), text.len());
    assert!(!masked.contains("SECRET"), "{masked}");
    assert!(
        masked.contains("<name>web</name>\n<os><initenv name='DB'>******</initenv>"),
        "{masked}"
    );
    for broken in [
        "<domain><initenv name='DB'SECRET</initenv>",
        "<domain><initenv>SECRET<b</initenv>",
    ] {
        let masked = masked_text(&SourceFile::new("t", broken)).into_owned();
        assert!(!masked.contains("SECRET"), "{masked}");
    }
}

#[test]
fn masks_value_referenced_by_secret_pair() {
    assert_hides_marker(
        "<nvpair id='a' name='data' value='MARKER'/><nvpair id-ref='a' name='passwd'/>",
    );
    assert_hides_marker(
        "<nvpair id-ref='&#97;' name='passwd'/><nvpair value='MARKER' id='a' name='data'/>",
    );
    let harmless = "<nvpair id='a' name='data' value='x'/><nvpair id-ref='a' name='login'/>";
    assert_masked_as(harmless, harmless);
}

#[test]
fn masks_element_with_secret_name() {
    assert_hides_marker("<passwd id='a' value='MARKER'/>");
    assert_hides_marker("<passwd>MARKER</passwd>");
}

#[test]
fn masks_other_files_appended_to_settings() {
    let corosync =
        "# cat /etc/corosync/corosync.conf\n# the token\ntotem {\n  version: 2\n  token: 3000\n}\n";
    let libvirtd = "listen_tcp = 1\nauth_tcp = \"none\"\n";
    for settings in [corosync, libvirtd] {
        for (other, secret) in [
            (
                "# cibadmin -Q\n<nvpair id=\"p\" name=\"password\" value=\"MARKER\"/>\n",
                "MARKER",
            ),
            (
                "<domain type='kvm'>\n<graphics passwd='MARKER'/>\n</domain>\n",
                "MARKER",
            ),
            (
                "<domain>\n<os><initenv name='DB'>MARKER</initenv></os>\n</domain>\n",
                "MARKER",
            ),
            ("# fence_ipmilan -a h -p MARKER\n", "MARKER"),
            (
                "# pcs stonith update f password=MARKER\n<cib>\n</cib>\n",
                "MARKER",
            ),
        ] {
            let text = format!("{settings}{other}");
            assert_masked_as(&text, &text.replace(secret, "******"));
        }

        for commands in [
            "# crm configure show\nprimitive f stonith:fence_ipmilan \\\n\tparams ip=h password=MARKER lanplus=1\n",
            "# pcs stonith update f password=MARKER\n",
        ] {
            assert_hides_marker(&format!("{settings}{commands}"));
        }

        assert_hides_marker(&format!(
            "{settings}{{\"nvpair\": {{\"value\": \"MARKER\", \"name\": \"passwd\"}}}}"
        ));
    }
}

#[test]
fn keeps_line_prefixes() {
    for mark in ["> ", ">> ", " 12  ", "12: "] {
        let text = format!(
            "{mark}<a>\n{mark}  <nvpair name='passwd' value='MARKER'/>\n{mark}  <nvpair name='b' value='1'/>\n{mark}</a>"
        );
        assert_masked_as(&text, &text.replace("MARKER", "******"));
    }
    assert_hides_marker("<nvpair name='passwd' value='a'>\n> MARKER'/>");
    assert_hides_marker("> <nvpair id='a' name='passwd'\n> value='MARKER'/>");
    assert_hides_marker("> <nvpair id='a' ame='passwd'\n> value='MARKER'/>");
}

#[test]
fn masks_only_secret_in_command_next_to_xml() {
    for text in [
        "<cib>\n</cib>\nroot@db1:~# pcs stonith update fence-db1 password=MARKER lanplus=1\n",
        "# pcs stonith update f password=MARKER ip=\"h\" passwd=MARKER\n<cib/>",
        "<!-- passwd=MARKER -->",
    ] {
        assert_masked_as(text, &text.replace("MARKER", "******"));
    }
    assert_hides_marker("graphics passwd='MARKER\nMARKER'/>");
    assert_hides_marker("graphics passwd =\n'MARKER'/>");
    assert_hides_marker("pair name = 'passwd' vale='MARKER'/>");
    assert_hides_marker("passwd' vale='MARKER'/>");
}

#[test]
fn masks_only_password_options_of_common_commands() {
    for command in [
        "--user adm:MARKER http://db1/",
        "curl --user adm:MARKER http://db1/",
        "curl --user=adm:MARKER http://db1/",
        "curl --proxy-user adm:MARKER http://db1/",
        "curl -u adm:MARKER http://db1/",
        "curl -H 'Authorization: Bearer MARKER' http://db1/",
        "curl -H 'Authorization: Basic MARKER' http://db1/",
        "mongo -u adm -p MARKER --quiet",
        "hdbsql -u SYSTEM -p MARKER -j",
        "az login --service-principal -u app -p MARKER --tenant t",
        "smbclient -U adm%MARKER //db1/share",
        "smbclient -U 'adm%MARKER MARKER' //db1/share",
        "snmpget -v 2c -c MARKER db1 sysName.0",
        "isql -Usa -PMARKER -Sdb1",
        "params cmd=\"/usr/bin/mysql -u root -pMARKER\"",
    ] {
        assert_hides_marker(command);
        let value = command.replace('"', "&quot;");
        assert_hides_marker(&format!("<nvpair id='a' name='cmd' value=\"{value}\"/>"));
    }

    for name in ["pw", "ipmi_pw", "userpw", "sas_key"] {
        assert_hides_marker(&format!("<nvpair id='a' name='{name}' value='MARKER'/>"));
        assert_hides_marker(&format!("params ip=h {name}=MARKER"));
    }

    for harmless in [
        "<a value='--user 1000:1000 --userns=host:x'/>",
        "<a value='run --user shop -p 80:80'/>",
        "<a value='smbclient -U adm //db1/share'/>",
        "<a value='snmpget -v 2c db1'/>",
    ] {
        assert_masked_as(harmless, harmless);
    }
}

#[test]
fn detects_unprintable_character_at_any_position() {
    let characters = ('\0'..='\u{a0}').chain(['é', '\u{202e}', '\u{feff}']);
    for (character, around) in characters.flat_map(|it| [(it, " "), (it, "~")]) {
        for (before, after) in (0..18).flat_map(|at| [(at, 0), (at, 3), (at, 9)]) {
            let text = format!(
                "{}{character}{}",
                around.repeat(before),
                around.repeat(after)
            );
            assert_eq!(is_all_printable(&text), is_printable(character), "{text:?}");
        }
    }
}

#[test]
fn masks_secret_that_ends_its_own_tag() {
    for markup in ["\">", "\"/>", "\"/><"] {
        assert_hides_marker(&format!(
            r#"<nvpair name="passwd" value="MAR{markup}KER"/>"#
        ));
        assert_hides_marker(&format!(
            r#"<nvpair value="MAR{markup}KER" name="passwd"/>"#
        ));
        assert_hides_marker(&format!(
            r#"<nvpair name="uri" value="https://u:MAR{markup}KER@h/"/>"#
        ));
    }
}

/// Returns a fence device with this agent and nvpair.
fn device(agent: &str, id: &str, name: &str, value: &str) -> String {
    format!(
        r#"<primitive id="f" class="stonith" type="{agent}"><instance_attributes id="f-params">
<nvpair id="{id}" name="{name}" value="{value}"/></instance_attributes></primitive>"#
    )
}

#[test]
fn masks_values_whose_name_would_be_corrected_to_a_secret() {
    for (agent, name) in [
        ("fence_ipmilan", "passsswd"),
        ("fence_ibm_vpc", "apiky"),
        ("fence_ibm_powervs", "tokn"),
    ] {
        let known = facts::agent(&format!("stonith:{agent}")).unwrap();
        assert!(known.meant_by(name).is_some_and(facts::is_secret), "{name}");
        assert_hides_marker(&device(agent, "p", name, "MARKER"));
    }

    let inherited = device("", "p", "passsswd", "MARKER")
        .replace(r#"class="stonith" type="""#, r#"template="t""#);
    assert_hides_marker(&format!(
        r#"<template id="t" class="stonith" type="fence_ipmilan"/>{inherited}"#
    ));
}

#[test]
fn masks_values_whose_id_ends_in_a_secret() {
    for id in ["f-passwd", "f_password", "f-instance_attributes-passwd-0"] {
        assert_hides_marker(&device("fence_ipmilan", id, "login", "MARKER"));
    }
}

#[test]
fn shows_paths_and_other_misspelt_parameters() {
    for (id, name, value) in [
        ("f-key", "identity_file", "/root/.ssh/fence"),
        ("f-passwd", "passwd_script", "get-password.sh"),
        ("f-password-server-ip", "ip", "192.0.2.1"),
        ("p", "identity_fiel", "/root/.ssh/fence"),
        ("p", "usrname", "admin"),
        ("p", "colour", "green"),
    ] {
        let text = device("fence_virsh", id, name, value);
        assert_masked_as(&text, &text);
    }
}

#[test]
fn masks_password_option_of_program_in_another_parameter() {
    let resource = |name: &str, value: &str, options: &str| {
        format!(
            "<primitive id='r' class='ocf' provider='heartbeat' type='anything'><instance_attributes id='r-p'>\
             <nvpair id='r-1' name='{name}' value='{value}'/><nvpair id='r-2' name='options' value='{options}'/>\
             </instance_attributes></primitive>"
        )
    };
    assert_hides_marker(&resource(
        "binfile",
        "/usr/bin/mysqlbinlog",
        "-u repl -pMARKER",
    ));
    assert_hides_marker(&resource("command", "curl", "-u adm:MARKER"));
    for harmless in [
        resource("binfile", "/usr/sbin/sshd", "-p 2222"),
        resource("user", "mysql", "-p 3306"),
        resource("binfile", "/usr/bin/mysql", "") + &resource("binfile", "/bin/nc", "-p 80"),
    ] {
        assert_masked_as(&harmless, &harmless);
    }
}

#[test]
fn masks_signatures_and_bot_tokens_in_urls() {
    for value in [
        "https://files.example.org/a?sv=1&amp;sig=MARKER",
        "https://chat.example.org/bot1234:MARKER/sendMessage",
        "pull --creds adm:MARKER image",
    ] {
        assert_hides_marker(&format!("<nvpair id='a' name='target' value='{value}'/>"));
    }
    let harmless = "<nvpair id='a' name='target' value='https://example.org/bots/1'/>";
    assert_masked_as(harmless, harmless);
}

#[test]
fn id_that_ends_with_resource_or_node_is_no_secret() {
    for (owner, id) in [
        ("<primitive id='tokenserver'/>", "ip-tokenserver"),
        ("<group id='app-secrets'/>", "ip-app-secrets"),
        ("<node id='2' uname='compass2'/>", "uri-compass2"),
    ] {
        let pair = format!("<nvpair id='{id}' name='ip' value='MARKER'/>");
        let text = format!("{owner}{pair}");
        assert_masked_as(&text, &text);
        assert_hides_marker(&format!("<primitive id='bmc'/>{pair}"));
    }
}

#[test]
fn masks_further_words_of_unquoted_password() {
    assert_masked_as(
        r#"<nvpair name="passwd" value="a"/> <nvpair name="bc" id="f-bc"/> <nvpair name="ip" value="h"/>"#,
        r#"<nvpair name="passwd" value="*"/> <nvpair name="**" id="f-**"/> <nvpair name="ip" value="h"/>"#,
    );

    // A name without a value is no secret elsewhere.
    let flag = r#"<nvpair name="ip" value="h"/> <nvpair name="lanplus"/>"#;
    assert_masked_as(flag, flag);
}

#[cfg(feature = "readers")]
#[test]
fn masks_further_words_of_password_in_crm_text() {
    assert_masked_as(
        "primitive f stonith:fence_ipmilan params password=first second third ip=h op monitor\n",
        "primitive f stonith:fence_ipmilan params password=***** ****** ***** ip=h op monitor\n",
    );
    let next = "primitive f stonith:fence_ipmilan params password=first op monitor\n";
    assert_masked_as(next, &next.replace("first", "*****"));
}

#[test]
fn masks_keys_of_redis_tls_ipmi_and_snmp() {
    assert_hides_marker(r#"<nvpair name="masterauth" value="MARKER"/>"#);
    assert_hides_marker(r#"<nvpair name="tls_psk" value="MARKER"/>"#);
    assert_hides_marker(r#"<nvpair name="command" value="ipmitool -y MARKER power status"/>"#);

    let resource = |agent: &str| {
        format!(
            r#"<primitive id="a" class="ocf" provider="pacemaker" type="{agent}"><instance_attributes id="b">
<nvpair id="c" name="extra_options" value="-S nms -C MARKER"/></instance_attributes></primitive>"#
        )
    };
    assert_hides_marker(&resource("ClusterMon"));
    assert_masked_as(&resource("ping"), &resource("ping"));
    let harmless = r#"<nvpair name="psk_file" value="/etc/psk"/>"#;
    assert_masked_as(harmless, harmless);
}

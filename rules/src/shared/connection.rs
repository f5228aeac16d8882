//! Turns the defects in connection parameters into findings. Each rule reports the defects of one kind.

use cib_model::cib::Setting;
use cib_model::connection::{Defect, DefectKind};
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::fix::{Fix, Safety};
use crate::severity::Severity;

/// Reports every defect of a kind: as an error if the device is certain to fail, otherwise as a warning.
pub(crate) fn report_defects(cx: &mut Context<'_>, kind: DefectKind) {
    for (device, setting, defect) in cx.connection_defects().iter() {
        if defect.kind != kind {
            continue;
        }

        let message = describe_defect(device.id(), setting, defect);
        let severity = if defect.is_fatal {
            Severity::Error
        } else {
            Severity::Warning
        };
        let span = match &setting.pair.name {
            Some(name) if setting.value.as_str().trim_matches([' ', '"']).is_empty() => name.span(),
            _ => setting.value.part(&defect.range),
        };
        let mut finding = Finding::for_device(device, span, message)
            .severity(severity)
            .help(&defect.help);
        if let Some(replacement) = &defect.replacement {
            let mut edits = cx.cluster.edits();
            edits.set_part(setting.value, &defect.range, replacement);
            let title = format!("use {} in `{}`", quote_value(replacement), setting.name);
            finding = finding.fix(Fix::new(Safety::Unsafe, title, edits).with_place_in_title());
        } else if defect.is_fatal {
            finding = finding.corrected_by_other_value(setting);
        }
        cx.report(finding);
    }
}

fn describe_defect(device: &str, setting: &Setting<'_>, defect: &Defect) -> String {
    let (device, name) = (quote_value(device), quote_value(setting.name));
    // `identity_file=/root/.ssh/id_rsa.pub`
    if let Some(private_key) = setting.value.as_str().strip_suffix(".pub")
        && defect.replacement.as_deref() == Some(private_key)
    {
        return format!("{device} has a public key as its {name}, so ssh cannot log in");
    }
    format!("{name} on {device} {}", defect.problem)
}

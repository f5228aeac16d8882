//! Notices that the new configuration is an export from before the last change of the old one.

use cib_model::Cib;

use crate::report::identity::Identity;

/// Returns the note for an earlier export. It is no alarm: every applied plan raises the version, and so do some agents.
pub(super) fn note(old: &Cib<'_>, new: &Cib<'_>) -> Option<String> {
    let [current, exported] = [old, new].map(|cib| {
        let [admin_epoch, epoch, _] = cib.version();
        (admin_epoch, epoch)
    });
    // A document that no cluster has seen has no epoch, or the first.
    if exported <= (0, 1)
        || exported >= current
        || Identity::from_cib(old).differs_from(&Identity::from_cib(new))
    {
        return None;
    }

    let [current, exported] =
        [current, exported].map(|(admin_epoch, epoch)| format!("{admin_epoch}.{epoch}"));
    Some(format!(
        "the new configuration was exported at version {exported}, and the cluster is at {current}: \
         edits that others have made since may be undone, and are then among the listed changes"
    ))
}

//! The distribution of a cluster, as stated or as its Pacemaker build shows, and the releases of its other software.

use super::Cluster;
use crate::corosync::{CorosyncConf, Generation};
#[cfg(feature = "readers")]
use crate::facts::command_forms::ToolReleases;
use crate::facts::{self, Platform};
use crate::value::Version;

/// Returns the releases of pcs and crmsh, if the platform or the release of Pacemaker is known.
#[cfg(feature = "readers")]
pub fn tool_releases(cluster: &Cluster<'_>) -> Option<ToolReleases> {
    cluster
        .surely_runs(cluster.version)
        .then(|| ToolReleases::new(cluster.version, cluster.platform()))
}

/// Records which corosync reads a file: the release that the user has stated, or else that of the cluster's platform.
pub fn set_corosync_release(
    conf: &CorosyncConf<'_>,
    stated: Option<Version>,
    cluster: &Cluster<'_>,
) {
    let pacemaker = cluster
        .surely_runs(cluster.version)
        .then_some(cluster.version);
    conf.set_platform(stated, cluster.corosync_generation(), pacemaker);
}

/// # The distribution
impl Cluster<'_> {
    /// States the platform, which otherwise follows from `dc-version`.
    #[must_use]
    pub fn with_platform(mut self, platform: Option<&'static Platform>) -> Self {
        self.node_files.platform = platform;
        self
    }

    /// Returns the platform that the cluster runs on, if it is known.
    pub fn platform(&self) -> Option<&'static Platform> {
        self.node_files.platform.or_else(|| {
            let build = self.option("dc-version")?.value.as_str();
            facts::platform(&match enterprise_linux_release(build) {
                Some(release) => format!("el-{release}"),
                None => format!("sles-{}", sles_release(build)?),
            })
        })
    }

    /// Returns the major version of corosync that distributions ship with this cluster's Pacemaker.
    ///
    /// All ship Pacemaker 1.1 with corosync 1 or 2, and Pacemaker 3 with corosync 3. Pacemaker 2 comes with both, so the
    /// form of `dc-version` decides.
    pub(crate) fn corosync_generation(&self) -> Generation {
        if self.surely_runs(Version::new(3, 0, 0)) {
            Generation::Current
        } else if self.version.major < 2 {
            Generation::Older
        } else if let Some(platform) = self.platform() {
            if platform.has_corosync_2() {
                Generation::Older
            } else {
                Generation::Current
            }
        } else {
            let build = self.option("dc-version");
            build.map_or(Generation::Unknown, |it| shipped_with(it.value.as_str()))
        }
    }
}

/// The `GLib` that the fencer runs with. Its hash tables, and so the order of an agent's parameters, changed in 2.60.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Glib {
    /// A release before 2.60.
    Older,
    /// 2.60 or later.
    Current,
    /// Nothing shows the distribution.
    Unknown,
}

/// Returns the `GLib` that distributions ship with this cluster's Pacemaker.
pub(super) fn glib(cluster: &Cluster<'_>) -> Glib {
    /// The first release after `GLib` 2.60 of March 2019. Debian 10 and SLES 15 SP1 have the one before.
    const FIRST_WITH_CURRENT_GLIB: Version = Version::new(2, 0, 2);

    if cluster.surely_runs(Version::new(3, 0, 0)) {
        return Glib::Current;
    }
    if cluster.version < FIRST_WITH_CURRENT_GLIB {
        return Glib::Older;
    }
    match cluster.platform() {
        Some(platform) if platform.has_old_glib() => return Glib::Older,
        Some(_) => return Glib::Current,
        None => {}
    }

    let Some(build) = cluster.option("dc-version") else {
        return Glib::Unknown;
    };
    let build = build.value.as_str();
    if enterprise_linux_release(build).is_some_and(|release| release < 8) {
        Glib::Older
    } else if shipped_with(build) == Generation::Unknown {
        Glib::Unknown
    } else {
        // A build of Debian, Ubuntu or SUSE.
        Glib::Current
    }
}

/// Returns the major release of Enterprise Linux that a build is for: 9 for `2.1.10-2.el9`.
pub(super) fn enterprise_linux_release(build: &str) -> Option<u32> {
    let after_el = build.split(".el").nth(1)?;
    after_el
        .split(|c: char| !c.is_ascii_digit())
        .next()?
        .parse()
        .ok()
}

/// Returns the major release of SLES that a build is for: 16 for `3.0.0+20250218.64cd85422c-160000.4.1`.
fn sles_release(build: &str) -> Option<u32> {
    let mut numbers = build
        .split('-')
        .filter_map(|part| part.split('.').next()?.parse::<u32>().ok());
    Some(numbers.find(|number| (150_000..1_000_000).contains(number))? / 10_000)
}

/// Returns the corosync version of the distribution that made a build of Pacemaker 2.
fn shipped_with(build: &str) -> Generation {
    match enterprise_linux_release(build) {
        Some(..8) => return Generation::Older,
        Some(_) => return Generation::Current,
        None => {}
    }
    let is_commit = |text: &str| text.len() >= 7 && text.bytes().all(|it| it.is_ascii_hexdigit());
    match build.split_once('-') {
        // SUSE adds a date to the version. SLES 15 has corosync 2.4 in all service packs.
        Some((version, _)) if version.contains("+20") => Generation::Older,
        // Debian and Ubuntu add only the commit. They switched to Pacemaker 2 and corosync 3 in the same release.
        Some((_, rest)) if is_commit(rest) => Generation::Current,
        _ => Generation::Unknown,
    }
}

#[cfg(test)]
mod tests {
    use super::{Cluster, Generation, Glib, glib, shipped_with};
    use crate::cib::parse;
    use crate::text::SourceFile;

    #[test]
    fn recognizes_glib_by_build() {
        for (build, expected) in [
            ("2.1.7-5.el8_10-0f7f88312", Glib::Older),
            ("2.0.4-578.6e1b582.git.el7_8-6e1b582", Glib::Older),
            ("2.0.1-9e909a5bdd", Glib::Older),
            ("2.1.10-2.el9-5693eaeee", Glib::Current),
            ("2.1.5-a3f44794f94", Glib::Current),
            ("2.1.5+20221208.a3f44794f-150500.6.5.8", Glib::Current),
            ("3.0.0", Glib::Current),
            ("2.1.5-1.own-a3f44794f94", Glib::Unknown),
            ("2.1.5", Glib::Unknown),
        ] {
            let text = format!(
                r#"<crm_config><cluster_property_set id="o"><nvpair id="v" name="dc-version" value="{build}"/></cluster_property_set></crm_config>"#
            );
            let source = SourceFile::new("cib.xml", text);
            let parsed = parse(&source).unwrap();
            assert_eq!(glib(&Cluster::new(&parsed, None)), expected, "{build}");
        }
    }

    #[test]
    fn recognizes_distribution_by_build() {
        for (build, expected) in [
            ("2.0.4-578.6e1b582.git.el7_8-6e1b582", Generation::Older),
            ("2.1.2-4.el8_6.1-ada5c3b36e2", Generation::Current),
            (
                "2.1.5+20221208.a3f44794f-150500.6.5.8-2.1.5+20221208.a3f44794f",
                Generation::Older,
            ),
            ("2.1.5-a3f44794f94", Generation::Current),
            ("2.1.5-1.own-a3f44794f94", Generation::Unknown),
            ("2.1.5", Generation::Unknown),
        ] {
            assert_eq!(shipped_with(build), expected, "{build}");
        }
    }
}

//! The files of a cluster's nodes, combined as each node reads them.

use std::ops::Deref;

use super::companions::{FileId, InFile};
use super::detect::FileKind;
use crate::corosync::running::RunningVotes;
use crate::host::{
    DrbdConf, HostFileKind, LvmConf, LvmSetting, Mount, SbdConfig, SbdHeader, Statement, UnitFile,
    UnitSetting, UnitState, UnitTimeout, template_of,
};
use crate::libvirt::domain::GuestDisks;
use crate::text::hash::HashMap;
use crate::text::sort::{StableSort as _, in_key_order};
use crate::text::{SourceFile, Span, SyntaxError, limits};
use crate::value::placeholder::{self, has_control_tags};

/// The parsed host files that accompany a CIB, possibly from several nodes.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct HostFiles<'c> {
    /// The settings of SBD.
    pub sbd: Vec<OnHost<'c, SbdConfig<'c>>>,
    /// The headers of the SBD disks.
    pub sbd_headers: Vec<OnHost<'c, SbdHeader<'c>>>,
    /// The files of DRBD.
    pub drbd: Vec<OnHost<'c, DrbdConf<'c>>>,
    /// The lines of all `fstab` files.
    pub mounts: Vec<OnHost<'c, Mount<'c>>>,
    /// The `lvm.conf` files.
    pub lvm: Vec<OnHost<'c, LvmConf<'c>>>,
    /// The `lvmlocal.conf` files, which override the `lvm.conf` of their host.
    pub lvm_local: Vec<OnHost<'c, LvmConf<'c>>>,
    /// The systemd units of each host, with their drop-ins.
    pub units: Vec<Unit<'c>>,
    /// The drop-ins whose path does not tell their unit.
    pub unnamed_units: Vec<FileId>,
    /// The states of unit files.
    pub unit_states: Vec<OnHost<'c, UnitState<'c>>>,
    /// The first syntax error of each file that cannot be read.
    pub malformed: Vec<InFile<SyntaxError>>,
    /// The templates with conditions, loops or placeholders for statements, which are not read.
    pub templates: Vec<FileId>,
    /// The host of each file.
    hosts: Vec<(FileId, &'c str)>,
    pub(crate) guests: Vec<GuestDisks>,
    pub(crate) running_votes: Option<OnHost<'c, RunningVotes>>,
}

/// Returns the name of the folder or archive with the files of the host that has this file.
pub fn host_folder<'c>(files: &HostFiles<'c>, file: FileId) -> Option<&'c str> {
    let (_, host) = files.hosts.iter().find(|(own, _)| *own == file)?;
    host.rsplit(['/', '\\', '!']).find(|name| !name.is_empty())
}

/// A parsed value, together with the file and the host that it came from. Dereferences to the value.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct OnHost<'c, T> {
    /// The file.
    pub file: FileId,
    /// The folder or archive that contains the files of the host. It is not a host name.
    pub host: &'c str,
    pub(crate) it: T,
}

impl<T> Deref for OnHost<'_, T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.it
    }
}

/// A systemd unit on one host.
#[derive(Debug)]
#[non_exhaustive]
pub struct Unit<'c> {
    /// The name, such as `sbd.service`.
    pub name: String,
    /// The host, as in [`OnHost::host`].
    pub host: &'c str,
    /// The unit file and the drop-ins, in the order in which systemd reads them.
    pub files: Vec<OnHost<'c, UnitFile<'c>>>,
}

/// A DRBD resource with the `common` sections that apply to it.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct DrbdResource<'h, 'c> {
    /// The file that defines the resource.
    pub file: FileId,
    /// The host, as in [`OnHost::host`].
    pub host: &'c str,
    /// The `resource` section.
    pub section: &'h Statement<'c>,
    /// The `common` section, if one of the files has it.
    pub common: Option<(FileId, &'h Statement<'c>)>,
    /// The `connection` or `connection-mesh` whose options apply too. See [`connections`](Self::connections).
    pub connection: Option<&'h Statement<'c>>,
}

impl<'c> HostFiles<'c> {
    /// No files.
    pub const NONE: &'static HostFiles<'static> = &HostFiles {
        sbd: Vec::new(),
        sbd_headers: Vec::new(),
        drbd: Vec::new(),
        mounts: Vec::new(),
        lvm: Vec::new(),
        lvm_local: Vec::new(),
        units: Vec::new(),
        unnamed_units: Vec::new(),
        unit_states: Vec::new(),
        malformed: Vec::new(),
        templates: Vec::new(),
        hosts: Vec::new(),
        guests: Vec::new(),
        running_votes: None,
    };

    /// Parses the host files among `sources`, and skips all other files.
    pub fn read(sources: &'c [SourceFile]) -> Self {
        let mut files = Self::default();
        let mut units = Vec::new();
        for (at, source) in sources.iter().enumerate() {
            let other = FileKind::of(source);
            if other == Some(FileKind::Domain) {
                files.guests.extend(GuestDisks::parse(source));
            }
            let Some(kind) = HostFileKind::of(source).filter(|_| other.is_none()) else {
                continue;
            };

            let origin = OnHost {
                file: FileId::Companion(at),
                host: host_of(source.name()),
                it: source,
            };
            files.hosts.push((origin.file, origin.host));
            if has_control_tags(source.content()) || has_open_statement(kind, source.content()) {
                files.templates.push(origin.file);
            } else if let Err(error) = files.add(kind, origin, &mut units) {
                files.malformed.push(InFile::new(origin.file, error));
            }
        }

        files.add_units(units);
        files
    }

    fn add(
        &mut self,
        kind: HostFileKind,
        origin: OnHost<'c, &'c SourceFile>,
        units: &mut Vec<OnHost<'c, UnitFile<'c>>>,
    ) -> Result<(), SyntaxError> {
        let source = origin.it;
        if source.content().len() > limits::HOST_FILE {
            return Err(SyntaxError::new(
                Span::new(0, 0),
                format!(
                    "the file is larger than {} MiB, the limit for a node file",
                    limits::HOST_FILE >> 20
                ),
                "remove the parts that do not concern the cluster",
            ));
        }

        match kind {
            HostFileKind::SbdConfig | HostFileKind::SbdDump => {
                if kind == HostFileKind::SbdConfig {
                    self.sbd.push(origin.with(SbdConfig::parse(source)));
                }
                // Support cases often have the headers below the settings.
                self.sbd_headers
                    .extend(origin.with_each(SbdHeader::parse_all(source)));
            }
            HostFileKind::Drbd => self.drbd.push(origin.with(DrbdConf::parse(source)?)),
            HostFileKind::Fstab => self
                .mounts
                .extend(origin.with_each(Mount::parse_all(source))),
            HostFileKind::Lvm if source.name().contains("lvmlocal") => {
                self.lvm_local.push(origin.with(LvmConf::parse(source)?));
            }
            HostFileKind::Lvm => self.lvm.push(origin.with(LvmConf::parse(source)?)),
            HostFileKind::Unit => units.extend(origin.with_each(UnitFile::parse_all(source))),
            HostFileKind::UnitStates => self
                .unit_states
                .extend(origin.with_each(UnitState::parse_all(source))),
            HostFileKind::RunningVotes => {
                let running = RunningVotes::parse(source).ok_or_else(|| {
                    let help = "save the whole output of `corosync-quorumtool -s`";
                    SyntaxError::new(
                        Span::new(0, 0),
                        "the votes or the members are missing",
                        help,
                    )
                })?;
                self.running_votes = Some(origin.with(running));
            }
        }
        Ok(())
    }

    fn add_units(&mut self, files: Vec<OnHost<'c, UnitFile<'c>>>) {
        let mut units: HashMap<_, Vec<_>> = HashMap::default();
        for file in files {
            match file.unit() {
                Some(name) => units.entry((name, file.host)).or_default().push(file),
                None => self.unnamed_units.push(file.file),
            }
        }

        for ((name, host), own) in in_key_order(&units) {
            let template = template_of(name).and_then(|it| units.get(&(it, *host)));
            let mut files: Vec<_> = own
                .iter()
                .chain(template.into_iter().flatten())
                .cloned()
                .collect();
            // A file in `/etc` replaces the packaged file of the same name.
            files.stable_sort_by_key(|file| (file.drop_in(), !file.path.contains("etc/systemd")));
            files.dedup_by_key(|file| file.drop_in());
            self.units.push(Unit {
                name: name.clone(),
                host,
                files,
            });
        }
    }

    /// Returns whether there are no host files that a rule can check.
    pub fn is_empty(&self) -> bool {
        let has_sbd = !self.sbd.is_empty() || !self.sbd_headers.is_empty();
        let has_storage = !self.drbd.is_empty() || !self.mounts.is_empty() || !self.lvm.is_empty();
        let has_units = !self.units.is_empty() || !self.unit_states.is_empty();
        let has_votes = self.running_votes.is_some();
        !has_sbd && !has_storage && !has_units && !has_votes && self.malformed.is_empty()
    }

    /// Iterates over the copies of a unit, one for each host. An instance without files of its own is its template.
    pub fn units_named(&self, name: &str) -> impl Iterator<Item = &Unit<'c>> {
        let named = |name: &str| {
            let start = self.units.partition_point(|it| it.name.as_str() < name);
            &self.units[start..self.units.partition_point(|it| it.name.as_str() <= name)]
        };
        let own = named(name);
        let templates = template_of(name).map_or(&[][..], |it| named(&it)).iter();
        own.iter()
            .chain(templates.filter(|it| own.iter().all(|own| own.host != it.host)))
    }

    /// Returns the effective LVM setting on the host of `conf`, with its file.
    pub fn lvm_setting<'h>(
        &'h self,
        conf: &'h OnHost<'c, LvmConf<'c>>,
        section: &str,
        key: &str,
    ) -> Option<(FileId, &'h LvmSetting<'c>)> {
        let local = self.lvm_local.iter().filter(|it| it.host == conf.host);
        local
            .chain([conf])
            .find_map(|it| Some((it.file, it.get(section, key)?)))
    }

    /// Returns the DRBD resources of all files. A resource appears once for each copy.
    pub fn drbd_resources(&self) -> Vec<DrbdResource<'_, 'c>> {
        let commons: Vec<_> = self
            .drbd
            .iter()
            .filter_map(|conf| Some((conf, conf.sections("common").next()?)))
            .collect();
        let resources = self.drbd.iter().flat_map(|conf| {
            let closest = commons
                .iter()
                .min_by_key(|(it, _)| (it.file != conf.file, it.host != conf.host));
            let common = closest.map(|(it, section)| (it.file, *section));
            let sections = conf.sections("resource");
            sections.map(move |section| DrbdResource {
                file: conf.file,
                host: conf.host,
                section,
                common,
                connection: None,
            })
        });
        resources.collect()
    }

    /// Returns the votes of the running corosync, if it was asked.
    #[doc(hidden)]
    pub fn running_votes(&self) -> Option<&OnHost<'c, RunningVotes>> {
        self.running_votes.as_ref()
    }
}

impl<'c> OnHost<'c, &'c SourceFile> {
    fn with<T>(self, value: T) -> OnHost<'c, T> {
        OnHost {
            file: self.file,
            host: self.host,
            it: value,
        }
    }

    fn with_each<T>(self, all: Vec<T>) -> impl Iterator<Item = OnHost<'c, T>> {
        all.into_iter().map(move |it| self.with(it))
    }
}

impl<'c> Unit<'c> {
    /// Iterates over the settings with one of these keys in a section, in the order in which systemd reads them.
    pub fn settings(
        &self,
        section: &'static str,
        keys: &'static [&'static str],
    ) -> impl DoubleEndedIterator<Item = (&OnHost<'c, UnitFile<'c>>, &UnitSetting<'c>)> {
        let all = self
            .files
            .iter()
            .flat_map(|file| file.settings.iter().map(move |it| (file, it)));
        all.filter(move |(_, it)| it.section == section && keys.contains(&it.key.text))
    }

    /// Returns the start timeout, if the files set one.
    pub fn start_timeout(&self) -> Option<(UnitTimeout, FileId, &UnitSetting<'c>)> {
        self.timeout("[Service]", &["TimeoutStartSec", "TimeoutSec"])
    }

    /// Returns the stop timeout, if the files set one.
    pub fn stop_timeout(&self) -> Option<(UnitTimeout, FileId, &UnitSetting<'c>)> {
        self.timeout("[Service]", &["TimeoutStopSec", "TimeoutSec"])
    }

    /// Returns the last valid timeout with one of these keys.
    pub(crate) fn timeout(
        &self,
        section: &'static str,
        keys: &'static [&'static str],
    ) -> Option<(UnitTimeout, FileId, &UnitSetting<'c>)> {
        let mut settings = self.settings(section, keys).rev();
        settings.find_map(|(file, it)| Some((it.timeout()?, file.file, it)))
    }
}

impl<'h, 'c> DrbdResource<'h, 'c> {
    /// Returns the name of the resource.
    pub fn name(&self) -> &'c str {
        self.section.text()
    }

    /// Returns the effective option with this keyword, and its file.
    pub fn option(&self, keyword: &str) -> Option<(FileId, &'h Statement<'c>)> {
        let own = self.connection.into_iter().chain([self.section]);
        let mut sections = own.map(|it| (self.file, it)).chain(self.common);
        sections.find_map(|(file, section)| Some((file, section.find(keyword)?)))
    }

    /// Returns the option `allow-two-primaries` if it is on: for this connection, or for any one of a whole resource.
    ///
    /// ```
    /// use cib_model::{SourceFile, input::HostFiles};
    ///
    /// let text = "resource r { connection { host a; host b; net { allow-two-primaries yes; } } }";
    /// let files = [SourceFile::new("r.res", text)];
    /// assert!(HostFiles::read(&files).drbd_resources()[0].allows_two_primaries().is_some());
    /// ```
    pub fn allows_two_primaries(&self) -> Option<(FileId, &'h Statement<'c>)> {
        let if_on = |view: Self| {
            view.option("allow-two-primaries")
                .filter(|(_, option)| option.text() != "no")
        };
        match self.connection {
            Some(_) => if_on(*self),
            None => self.connections().find_map(if_on),
        }
    }

    /// Iterates over the resource as each of its connections sees it. Without any, DRBD connects two hosts implicitly.
    pub fn connections(self) -> impl Iterator<Item = Self> {
        let mut sections = self.section.children().filter(|it| it.is_connection());
        let all = std::iter::once(sections.next()).chain(sections.map(Some));
        all.map(move |connection| Self { connection, ..self })
    }
}

/// Returns the part of a path that identifies the host: the folder of the file, without the usual folders of a Linux system.
fn host_of(path: &str) -> &str {
    const SYSTEM_FOLDERS: [&str; 10] = [
        "default",
        "etc",
        "lib",
        "lvm",
        "run",
        "sos_commands",
        "sysconfig",
        "system",
        "systemd",
        "usr",
    ];
    let mut rest = path.split("sos_commands/").next().unwrap_or(path);
    rest = rest.rsplit_once(['/', '\\', '!']).unwrap_or_default().0;

    while !rest.is_empty() {
        let (parent, name) = rest.rsplit_once(['/', '\\', '!']).unwrap_or(("", rest));
        if !SYSTEM_FOLDERS.contains(&name) && name != "." && name.strip_suffix(".d").is_none() {
            break;
        }
        rest = parent;
    }
    rest
}

/// Returns whether a DRBD file has a placeholder such as `<HOSTS>` where a statement starts.
fn has_open_statement(kind: HostFileKind, text: &str) -> bool {
    let lines = text
        .lines()
        .map(|line| line.split('#').next().unwrap_or_default());
    let mut ends = lines.map(|line| line.rsplit([';', '}']).next().unwrap_or_default().trim());
    kind == HostFileKind::Drbd
        && ends.any(|end| !end.contains([' ', '\t', '{']) && placeholder::is_unknown(end))
}

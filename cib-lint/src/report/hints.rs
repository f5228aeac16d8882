//! The names of flags that messages mention. All texts take the names from here.

/// The flag that applies safe fixes to files.
pub(crate) const FIX: &str = "fix";
/// The flag that also allows unsafe fixes.
#[cfg(feature = "html")]
pub(crate) const UNSAFE_FIXES: &str = "unsafe-fixes";
/// The flag that shows the fixes as a diff.
#[cfg(feature = "cli")]
pub(crate) const DIFF: &str = "diff";
/// The flag that shows every finding in full.
#[cfg(feature = "cli")]
pub(crate) const VERBOSE: &str = "verbose";
/// The flag that queries installed agents for their metadata.
#[cfg(feature = "settings")]
pub(crate) const INSTALLED_AGENTS: &str = "installed-agents";

/// The flag that limits the unpacked size of an archive.
#[cfg(feature = "archives")]
pub(crate) const UNPACK_LIMIT: &str = "unpack-limit";

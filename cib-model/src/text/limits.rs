//! Size limits for input. They are far above any real cluster, and prevent a wrong file from exhausting time or memory.
//!
//! ```
//! use cib_model::text::limits;
//!
//! assert!(limits::UNPACKED < limits::TEXT);
//! ```

/// The maximum size of a text, in bytes. 100,000 resources with their status need a fifth of it.
pub const TEXT: usize = 512 << 20;

/// The maximum size of crm or pcs text, a script, a playbook or a guide, in bytes. 1,000 resources need a tenth of it.
/// Reading such a text can take several hundred times its size in memory.
pub const COMMANDS: usize = 2 << 20;

/// The maximum size of decompressed text, in bytes. This guards against decompression bombs.
pub const UNPACKED: usize = 128 << 20;

/// The maximum size of a host file such as `fstab`, in bytes. `lvm.conf` with all its comments needs a tenth of it.
pub const HOST_FILE: usize = 2 << 20;

/// The maximum memory for decompressing an xz file, in KiB. `xz -9` needs half of it.
pub const XZ_MEMORY: u32 = 128 << 10;

/// The maximum number of XML namespace declarations. A CIB has none, and the parse time for nested elements is cubic in
/// their number.
pub const NAMESPACES: usize = 500;

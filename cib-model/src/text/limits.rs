//! Size limits for input. They are far above any real cluster, and keep a wrong file from using all time or memory.
//!
//! ```
//! use cib_model::text::limits;
//!
//! assert!(limits::UNPACKED < limits::TEXT);
//! ```

/// The largest text, in bytes. 100,000 resources with their status take a fifth of it.
pub const TEXT: usize = 512 << 20;

/// The largest text that is unpacked, in bytes: a few packed ones can stand for as many as somebody likes.
pub const UNPACKED: usize = 128 << 20;

/// The most memory that an xz file may ask for, in KiB: `xz -9` needs half of it.
pub const XZ_MEMORY: u32 = 128 << 10;

/// The most XML namespaces that a text may declare. A configuration has none, and the time to parse elements within each
/// other grows with the cube of those that they declare.
pub const NAMESPACES: usize = 500;

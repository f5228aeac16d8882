//! A hash that is the same in every version and on every machine, for fingerprints that users store.

/// Hashes a list of texts. The result is the same in every release.
pub(crate) fn hash<'t>(parts: impl Iterator<Item = &'t str>) -> u64 {
    parts.fold(OFFSET_BASIS, |hash, part| {
        fnv1a(fnv1a(hash, part.as_bytes()), b"\0")
    })
}

const OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;

const PRIME: u64 = 0x0100_0000_01b3;

/// Continues an FNV-1a hash. The standard library's hasher is not stable across releases.
pub(crate) fn fnv1a(start: u64, bytes: &[u8]) -> u64 {
    bytes.iter().fold(start, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(PRIME)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_hash_is_fnv_1a() {
        // From the reference's test vectors.
        assert_eq!(fnv1a(OFFSET_BASIS, b""), 0xcbf2_9ce4_8422_2325);
        assert_eq!(fnv1a(OFFSET_BASIS, b"foobar"), 0x8594_4171_f739_67e8);
    }
}

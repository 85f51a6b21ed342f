//! A small seeded random number generator.

/// SplitMix64 (Steele et al., "Fast Splittable Pseudorandom Number Generators", OOPSLA'14).
#[derive(Default)]
pub struct SplitMix64(pub u64);

impl SplitMix64 {
    /// A number in `0..bound`. Panics when `bound` is 0.
    pub fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (z ^ (z >> 31)) % bound
    }

    /// A number in `0..length`, for collections. Panics when `length` is 0.
    pub fn index(&mut self, length: usize) -> usize {
        self.below(length as u64) as usize
    }
}

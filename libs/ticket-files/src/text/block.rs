//! Text in the largest size that fits into a place.

use std::sync::LazyLock;

use bounded_cache::Cache;

use super::clean;
use super::face::Weight;
use super::line::Line;
use super::wrap::{Lines, Wrapping};

#[derive(Clone, Copy)]
pub(crate) struct Style {
    pub weight: Weight,
    /// In points.
    pub size: f32,
    /// The size is reduced down to this one if the text is long.
    pub smallest: f32,
    /// Distance of lines in parts of the size. Lines with high letters take more.
    pub leading: f32,
}

/// What a size is multiplied by if it is too large.
const STEP: f32 = 0.92;

/// A block takes about 60 bytes for each letter. Longer texts are not cached.
const CACHED_BYTES_MAX: usize = 600;

/// A block's weight, the bits of its style and place, and its text.
type Key = (Weight, [u32; 5], String);

/// Most texts are the same on all tickets of an event.
static BLOCKS: LazyLock<Cache<Key, Block>> = LazyLock::new(|| Cache::new(512));

/// Lines of text in one size.
#[derive(Clone)]
pub(crate) struct Block {
    pub text: String,
    pub weight: Weight,
    pub size: f32,
    lines: Vec<Line>,
    leading: f32,
    /// Whether the text was longer than the place for it.
    pub is_cut: bool,
    /// All of a text that is cut; otherwise empty.
    pub whole: String,
}

impl Style {
    /// Writes a text into a place of this width and height, in points. Only in the smallest size is a word divided, and
    /// what does not fit left out.
    pub(crate) fn fit(self, whole: &str, width: f32, height: f32) -> Block {
        if whole.len() > CACHED_BYTES_MAX {
            return self.fit_uncached(whole, width, height);
        }
        let lengths = [self.size, self.smallest, self.leading, width, height].map(f32::to_bits);
        let key = (self.weight, lengths, whole.to_owned());
        BLOCKS.get_or_insert_with(&key, || self.fit_uncached(whole, width, height))
    }

    fn fit_uncached(self, whole: &str, width: f32, height: f32) -> Block {
        let mut text = clean(whole);
        // No letter takes less than a fifth of a square, so the rest of a long text need not be measured.
        let letters_max = 5.0 * width * height.max(self.smallest) / self.smallest.powi(2);
        let end = text.char_indices().nth(letters_max as usize);
        let is_longer = end.is_some();
        text.truncate(end.map_or(text.len(), |(at, _)| at));
        let wrapping = Wrapping::new(&text, self.weight);
        let mut size = if is_longer { self.smallest } else { self.size };
        loop {
            // One line more than there is room for tells that the size is too large.
            let lines_max = (height / size / self.leading) as usize;
            let lines = wrapping.lines(width / size, lines_max.saturating_add(2));
            let is_smallest = size <= self.smallest;
            let is_divided = lines.has_broken_word && !is_smallest;
            let ends = lines.ends.clone();
            let block = self.block(text.clone(), lines, size);
            // A single letter can be wider than the place.
            let fits = block.height() <= height && block.width() <= width && !is_longer;
            if block.is_empty() || fits && !is_divided {
                return block;
            }
            if is_smallest {
                let count = block.lines_within(height).max(1);
                return Block {
                    whole: whole.to_owned(),
                    ..self.cut(&text[..ends[count - 1]], count, width)
                };
            }
            size = (size * STEP).max(self.smallest);
        }
    }

    /// The whole text in its usual size.
    pub(crate) fn column(self, text: &str, width: f32) -> Block {
        let text = clean(text);
        let lines = Wrapping::new(&text, self.weight).lines(width / self.size, usize::MAX);
        self.block(text, lines, self.size)
    }

    /// The text in the smallest size with a sign that more of it exists.
    fn cut(self, text: &str, lines_max: usize, width: f32) -> Block {
        let mut end = text.trim_end();
        loop {
            let shorter = format!("{end}…");
            let lines = Wrapping::new(&shorter, self.weight).lines(width / self.smallest, lines_max + 1);
            if lines.lines.len() <= lines_max || end.is_empty() {
                let mut block = self.block(shorter, lines, self.smallest);
                block.is_cut = true;
                return block;
            }
            let last = super::wrap::clusters(end).collect::<Vec<_>>();
            end = end[..last.iter().rev().nth(1).copied().unwrap_or(0)].trim_end();
        }
    }

    fn block(self, text: String, lines: Lines, size: f32) -> Block {
        Block {
            text,
            size,
            weight: self.weight,
            lines: lines.lines,
            leading: self.leading,
            is_cut: false,
            whole: String::new(),
        }
    }
}

impl Block {
    /// The lines with the distance of each baseline from the top, in points.
    pub(crate) fn lines(&self) -> impl Iterator<Item = (&Line, f32)> {
        let (mut baseline, mut below) = (0.0f32, None);
        self.lines.iter().map(move |line| {
            baseline += match below {
                None => line.extent[0],
                Some(below) => self.leading.max(below + line.extent[0]),
            };
            below = Some(line.extent[1]);
            (line, baseline * self.size)
        })
    }

    pub(crate) fn width(&self) -> f32 {
        self.lines.iter().fold(0.0, |width, line| line.width.max(width)) * self.size
    }

    pub(crate) fn height(&self) -> f32 {
        let last = self.lines().last();
        last.map_or(0.0, |(line, baseline)| baseline + line.extent[1] * self.size)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    pub(crate) fn first_baseline(&self) -> f32 {
        self.lines().next().map_or(0.0, |(_, baseline)| baseline)
    }

    /// The highest and the lowest point of its letters below the top, in points.
    pub(crate) fn ink(&self) -> [f32; 2] {
        let mut ink = [f32::INFINITY, f32::NEG_INFINITY];
        for (line, baseline) in self.lines() {
            let [above, below] = line.ink;
            ink[0] = ink[0].min(baseline - above * self.size);
            ink[1] = ink[1].max(baseline + below * self.size);
        }
        if ink[0] <= ink[1] { ink } else { [0.0; 2] }
    }

    /// How many lines fit into a place of this height.
    pub(crate) fn lines_within(&self, height: f32) -> usize {
        let fits = |(line, baseline): &(&Line, f32)| baseline + line.extent[1] * self.size <= height;
        self.lines().take_while(fits).count()
    }

    /// Takes the lines from `at` on into a block of their own.
    pub(crate) fn split_off(&mut self, at: usize) -> Self {
        Self {
            text: self.text.clone(),
            whole: self.whole.clone(),
            lines: self.lines.split_off(at),
            ..*self
        }
    }
}

//! The glyphs of a line, from left to right.

use std::ops::Range;

use any_ascii::any_ascii_char;
use krilla::text::{GlyphId, KrillaGlyph};
use unicode_bidi::{BidiInfo, ParagraphInfo};
use unicode_normalization::char::is_combining_mark;

use super::face::{FaceNo, Weight, is_ignorable};
use super::wrap::clusters;

/// What a line takes above and below its baseline if no letter needs more.
const USUAL: [f32; 2] = [0.72, 0.22];

/// The longest spelling of a letter. Longer ones are the names of symbols, which cannot be divided between lines.
const SPELLING_BYTES_MAX: usize = 8;

/// Glyphs of one font.
#[derive(Clone)]
pub(crate) struct Run {
    pub face: FaceNo,
    /// Their texts are parts of the whole text, not of the line.
    pub glyphs: Vec<KrillaGlyph>,
    /// From the beginning of the line.
    pub left: f32,
}

#[derive(Clone)]
pub(crate) struct Line {
    pub runs: Vec<Run>,
    pub width: f32,
    /// What the line takes above and below its baseline.
    pub extent: [f32; 2],
    /// How far its letters reach above and below the baseline.
    pub ink: [f32; 2],
    /// Whether its paragraph is read from right to left.
    pub is_rtl: bool,
}

impl Line {
    /// A part of a paragraph.
    pub(super) fn new(bidi: &BidiInfo<'_>, paragraph: &ParagraphInfo, range: Range<usize>, weight: Weight) -> Self {
        let visible = bidi.text[range.clone()].trim_end().len();
        let mut line = Self {
            runs: Vec::new(),
            width: 0.0,
            extent: USUAL,
            ink: [0.0; 2],
            is_rtl: paragraph.level.is_rtl(),
        };
        if visible > 0 {
            let (levels, runs) = bidi.visual_runs(paragraph, range.start..range.start + visible);
            for run in runs {
                let is_rtl = levels[run.start].is_rtl();
                let mut pieces = pieces(bidi.text, run, weight);
                if is_rtl {
                    pieces.reverse();
                }
                for (range, face) in pieces {
                    line.push(bidi.text, range, face, weight, is_rtl);
                }
            }
        }
        line
    }

    fn push(&mut self, text: &str, range: Range<usize>, face: Option<FaceNo>, weight: Weight, is_rtl: bool) {
        let glyphs = match face {
            Some(face) => shaped(text, range, face, is_rtl),
            None => spelled(text, range, weight),
        };
        let face = face.unwrap_or(FaceNo::latin(weight));
        let metrics = &face.face().metrics;
        let left = self.width;
        for glyph in &glyphs {
            self.width += glyph.x_advance;
            if let Some(ink) = metrics.bounds(glyph.glyph_id.to_u32().into()) {
                let [above, below] = &mut self.ink;
                *above = above.max(ink.y_max + glyph.y_offset);
                *below = below.max(-ink.y_min - glyph.y_offset);
            }
        }
        self.extent = [0, 1].map(|side| self.ink[side].max(self.extent[side]));
        if !glyphs.is_empty() {
            self.runs.push(Run { face, glyphs, left });
        }
    }
}

/// Parts of a text with the font of each; `None` if no font has it. A word stays in one font if there is one for it.
fn pieces(text: &str, range: Range<usize>, weight: Weight) -> Vec<(Range<usize>, Option<FaceNo>)> {
    let mut pieces: Vec<(Range<usize>, Option<FaceNo>)> = Vec::new();
    let mut push = |piece: Range<usize>, face: Option<FaceNo>| match pieces.last_mut() {
        Some((last, of_last)) if *of_last == face => last.end = piece.end,
        _ => pieces.push((piece, face)),
    };
    let mut at = range.start;
    let mut last = None;
    for word in text[range].split_inclusive(char::is_whitespace) {
        let letters = word.trim_end();
        let whole = FaceNo::of(letters, weight).filter(|_| !letters.is_empty());
        let mut start = at;
        for end in clusters(word).map(|end| at + end) {
            let cluster = &text[start..end];
            let is_mark = !cluster.chars().any(char::is_alphanumeric);
            // Spaces and punctuation stay in the font of the word before them, so that fewer runs are needed.
            let same = last.filter(|last: &FaceNo| is_mark && last.face().has_all(cluster));
            let whole = whole.filter(|_| start < at + letters.len());
            let face = whole.or(same).or_else(|| FaceNo::of(cluster, weight));
            if face.is_some() {
                push(start..end, face);
            } else {
                for (letter_at, letter) in cluster.char_indices() {
                    let letter_at = start + letter_at..start + letter_at + letter.len_utf8();
                    push(letter_at.clone(), FaceNo::of(&text[letter_at], weight));
                }
            }
            last = face.or(last);
            start = end;
        }
        at += word.len();
    }
    pieces
}

fn shaped(text: &str, range: Range<usize>, face: FaceNo, is_rtl: bool) -> Vec<KrillaGlyph> {
    let face = face.face();
    let shaped = face.shape(&text[range.clone()], is_rtl);
    let mut starts: Vec<u32> = shaped.glyph_infos().iter().map(|glyph| glyph.cluster).collect();
    starts.sort_unstable();
    let length = |units: i32| units as f32 / face.units_per_em();
    let glyphs = shaped.glyph_infos().iter().zip(shaped.glyph_positions());
    let glyph = |(glyph, position): (&harfrust::GlyphInfo, &harfrust::GlyphPosition)| {
        let next = starts.partition_point(|start| *start <= glyph.cluster);
        let end = starts.get(next).map_or(range.end, |end| range.start + *end as usize);
        KrillaGlyph {
            glyph_id: GlyphId::new(glyph.glyph_id),
            text_range: range.start + glyph.cluster as usize..end,
            x_advance: length(position.x_advance),
            x_offset: length(position.x_offset),
            y_offset: length(position.y_offset),
            y_advance: length(position.y_advance),
            location: None,
        }
    };
    glyphs.map(glyph).collect()
}

/// Latin letters for those that no font has. The letters themselves stay in the file, for programs that copy or read
/// the text.
fn spelled(text: &str, range: Range<usize>, weight: Weight) -> Vec<KrillaGlyph> {
    let face = FaceNo::latin(weight).face();
    let mut glyphs = Vec::new();
    for (at, letter) in text[range.clone()].char_indices() {
        let at = range.start + at;
        let ids = spelling(letter).chars().filter_map(|it| face.glyph(it));
        glyphs.extend(ids.map(|id| KrillaGlyph {
            glyph_id: GlyphId::new(id.to_u32()),
            text_range: at..at + letter.len_utf8(),
            x_advance: face.metrics.advance_width(id).unwrap_or(1.0),
            x_offset: 0.0,
            y_offset: 0.0,
            y_advance: 0.0,
            location: None,
        }));
    }
    glyphs
}

fn spelling(letter: char) -> &'static str {
    match any_ascii_char(letter) {
        _ if is_ignorable(letter) => "",
        "" if is_combining_mark(letter) => "",
        latin if latin.is_empty() || latin.len() > SPELLING_BYTES_MAX => "?",
        latin => latin,
    }
}

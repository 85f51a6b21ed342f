//! Line breaking (UAX #14). Thai and other scripts without spaces break between words too.

use std::sync::LazyLock;

use icu_segmenter::options::LineBreakOptions;
use icu_segmenter::{GraphemeClusterSegmenter, LineSegmenter, LineSegmenterBorrowed};
use unicode_bidi::{BidiInfo, ParagraphInfo};

use super::face::Weight;
use super::line::Line;

static BREAKS: LazyLock<LineSegmenterBorrowed<'static>> =
    LazyLock::new(|| LineSegmenter::new_lstm(LineBreakOptions::default()));

/// The ends of what people see as letters.
pub(super) fn clusters(text: &str) -> impl Iterator<Item = usize> {
    GraphemeClusterSegmenter::new().segment_str(text).skip(1)
}

fn is_hangul(letter: char) -> bool {
    ('가'..='힣').contains(&letter)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Break {
    Forbidden,
    Allowed,
    Required,
}

/// A letter as people see it.
struct Cluster {
    end: usize,
    width: f32,
    is_space: bool,
    after: Break,
}

pub(super) struct Wrapping<'a> {
    bidi: BidiInfo<'a>,
    weight: Weight,
    /// Each paragraph as a single line, which most texts are.
    unwrapped: Vec<Line>,
    clusters: Vec<Cluster>,
}

pub(super) struct Lines {
    pub lines: Vec<Line>,
    /// Where each line ends in the text.
    pub ends: Vec<usize>,
    /// Whether a word is longer than a line.
    pub has_broken_word: bool,
}

impl<'a> Wrapping<'a> {
    pub(super) fn new(text: &'a str, weight: Weight) -> Self {
        let bidi = BidiInfo::new(text, None);
        let mut widths = vec![0.0; text.len()];
        let whole = |it: &ParagraphInfo| Line::new(&bidi, it, it.range.clone(), weight);
        let unwrapped: Vec<Line> = bidi.paragraphs.iter().map(whole).collect();
        let runs = unwrapped.iter().flat_map(|line| &line.runs);
        for glyph in runs.flat_map(|run| &run.glyphs) {
            widths[glyph.text_range.start] += glyph.x_advance;
        }
        let mut breaks = BREAKS.segment_str(text).skip(1).peekable();
        let mut start = 0;
        let cluster = |end| {
            let letters = &text[start..end];
            let width = widths[start..end].iter().sum();
            start = end;
            while breaks.next_if(|at| *at < end).is_some() {}
            Cluster {
                end,
                width,
                is_space: letters.trim().is_empty(),
                after: match breaks.peek() {
                    _ if letters.ends_with('\n') => Break::Required,
                    // UAX #14 allows a break between the syllables of a Korean word.
                    _ if letters.ends_with(is_hangul) && text[end..].starts_with(is_hangul) => Break::Forbidden,
                    Some(at) if *at == end => Break::Allowed,
                    _ => Break::Forbidden,
                },
            }
        };
        let clusters = clusters(text).map(cluster).collect();
        Self {
            bidi,
            weight,
            unwrapped,
            clusters,
        }
    }

    /// The text in lines of at most `width`, or the first `lines_max` of them.
    pub(super) fn lines(&self, width: f32, lines_max: usize) -> Lines {
        let mut lines = Lines {
            lines: Vec::new(),
            ends: Vec::new(),
            has_broken_word: false,
        };
        let (mut start, mut start_at) = (0, 0);
        while start < self.clusters.len() && lines.lines.len() < lines_max {
            let mut end = self.end(start, width);
            let (line, end_at) = loop {
                let end_at = self.clusters[end - 1].end;
                let line = self.line(start_at, end_at);
                // Letters at the end of a line may be wider than within it.
                match self.earlier(start, end).filter(|_| line.width > width) {
                    Some(earlier) => end = earlier,
                    None => break (line, end_at),
                }
            };
            lines.has_broken_word |= end < self.clusters.len() && self.clusters[end - 1].after == Break::Forbidden;
            lines.lines.push(line);
            lines.ends.push(end_at);
            (start, start_at) = (end, end_at);
        }
        lines
    }

    fn line(&self, start: usize, end: usize) -> Line {
        let paragraphs = &self.bidi.paragraphs;
        let paragraph = paragraphs.partition_point(|paragraph| paragraph.range.end <= start);
        if paragraphs[paragraph].range == (start..end) {
            self.unwrapped[paragraph].clone()
        } else {
            Line::new(&self.bidi, &paragraphs[paragraph], start..end, self.weight)
        }
    }

    /// After which cluster the line that begins at `start` ends.
    fn end(&self, start: usize, width: f32) -> usize {
        let (mut taken, mut last_break) = (0.0, None);
        for (number, cluster) in self.clusters.iter().enumerate().skip(start) {
            taken += cluster.width;
            if taken > width && !cluster.is_space {
                return last_break.unwrap_or(number.max(start + 1));
            }
            match cluster.after {
                Break::Required => return number + 1,
                Break::Allowed => last_break = Some(number + 1),
                Break::Forbidden => {}
            }
        }
        self.clusters.len()
    }

    /// A place for the end of the line before `end`; `None` if only one letter is left.
    fn earlier(&self, start: usize, end: usize) -> Option<usize> {
        let mut earlier = (start + 1..end).rev();
        let allowed = earlier
            .clone()
            .find(|at| self.clusters[*at - 1].after != Break::Forbidden);
        allowed.or_else(|| earlier.next())
    }
}

//! The fonts, and which of them has a letter.
//!
//! A text uses the first font of the list that has its letters: Archivo, the shop's font, then one for each script. `fonts/README.md`
//! says where they come from.

use std::sync::{LazyLock, OnceLock};

use harfrust::{
    BufferFlags, Direction, GlyphBuffer, ShapeOptions, ShapePlan, ShaperData, UnicodeBuffer, script,
};
use krilla::text::Font;
use skrifa::charmap::Charmap;
use skrifa::instance::{LocationRef, Size};
use skrifa::metrics::GlyphMetrics;
use skrifa::{FontRef, GlyphId, MetadataProvider};

/// What follows a digit to make it a key, the only emoji that begin with an ASCII letter.
const KEYCAP: char = '\u{20e3}';

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Weight {
    Regular,
    /// Narrow and heavy, as the seat's label in the shop.
    Bold,
}

pub(crate) struct Face {
    font: Font,
    file: FontRef<'static>,
    letters: Charmap<'static>,
    /// Sizes of the glyphs in parts of the font size.
    pub metrics: GlyphMetrics<'static>,
    shaper: ShaperData,
    /// For Latin text from left to right. Making a plan takes longer than shaping a line.
    latin: OnceLock<ShapePlan>,
    /// A bit for each ASCII letter that the font has.
    ascii: u128,
    is_emoji: bool,
}

type Faces = [LazyLock<Face>; 10];

macro_rules! faces {
    ($($file:literal)*) => {
        [$(LazyLock::new(|| Face::new(include_bytes!(concat!("../../fonts/", $file, ".ttf"))))),*]
    };
}

static REGULAR: Faces = faces!(
    "archivo-regular" "noto-sans-regular" "noto-sans-hebrew-regular" "noto-sans-arabic-regular" "noto-sans-thai-regular"
    "noto-sans-devanagari-regular" "noto-sans-armenian-regular" "noto-sans-georgian-regular" "wqy-micro-hei" "noto-emoji"
);
static BOLD: Faces = faces!(
    "archivo-bold" "noto-sans-bold" "noto-sans-hebrew-bold" "noto-sans-arabic-bold" "noto-sans-thai-bold"
    "noto-sans-devanagari-bold" "noto-sans-armenian-bold" "noto-sans-georgian-bold" "wqy-micro-hei" "noto-emoji"
);
/// Has a single weight.
const CHINESE: usize = 8;

/// Number of a face in the list of its weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FaceNo(usize);

impl FaceNo {
    /// The font with [`MISSING`].
    pub(crate) const SYMBOLS: Self = Self(CHINESE);

    pub(crate) fn face(self, weight: Weight) -> &'static Face {
        &list(weight)[self.0]
    }

    /// Whether a bold text in this font needs outlines to be bold.
    pub(crate) fn is_too_light(self, weight: Weight) -> bool {
        weight == Weight::Bold && self.0 == CHINESE
    }

    /// The first font that has all letters of a text.
    pub(crate) fn of(text: &str, weight: Weight) -> Option<Self> {
        let has_all = |face: &LazyLock<Face>| face.has_all(text);
        list(weight).iter().position(has_all).map(Self)
    }
}

fn list(weight: Weight) -> &'static Faces {
    match weight {
        Weight::Regular => &REGULAR,
        Weight::Bold => &BOLD,
    }
}

/// Drawn for a letter that no font has.
pub(crate) const MISSING: char = '□';

impl Face {
    fn new(bytes: &'static [u8]) -> Self {
        let file = FontRef::new(bytes).expect("the embedded file is a font");
        Self {
            font: Font::new(bytes.into(), 0).expect("the embedded file is a font"),
            shaper: ShaperData::new(&file),
            metrics: file.glyph_metrics(Size::new(1.0), LocationRef::default()),
            latin: OnceLock::new(),
            ascii: (0..128_u8)
                .filter(|letter| file.charmap().map(*letter).is_some())
                .fold(0, |bits, letter| bits | 1 << letter),
            is_emoji: file.charmap().map('🎭').is_some(),
            letters: file.charmap(),
            file,
        }
    }

    pub(crate) fn font(&self) -> Font {
        self.font.clone()
    }

    pub(crate) fn has_all(&self, text: &str) -> bool {
        let is_plain =
            self.is_emoji && !text.contains(KEYCAP) && text.contains(|at: char| at.is_ascii());
        let has = |letter: char| match letter.is_ascii() {
            true => self.ascii >> u32::from(letter) & 1 == 1,
            false => is_ignorable(letter) || self.letters.map(letter).is_some(),
        };
        !is_plain && text.chars().all(has)
    }

    pub(crate) fn glyph(&self, letter: char) -> Option<GlyphId> {
        self.letters.map(letter)
    }

    /// Units of the positions in [`Face::shape`].
    pub(crate) fn units_per_em(&self) -> f32 {
        self.font.units_per_em()
    }

    /// Chooses and places the glyphs of a text in one direction, from left to right as they are seen.
    pub(crate) fn shape(&self, text: &str, is_rtl: bool) -> GlyphBuffer {
        let mut buffer = UnicodeBuffer::new();
        buffer.push_str(text);
        buffer.set_direction(match is_rtl {
            true => Direction::RightToLeft,
            false => Direction::LeftToRight,
        });
        buffer.guess_segment_properties();
        buffer.set_flags(BufferFlags::REMOVE_DEFAULT_IGNORABLES);
        let shaper = self.shaper.shaper(&self.file).build();
        let latin = || {
            ShapePlan::new(
                &shaper,
                Direction::LeftToRight,
                Some(script::LATIN),
                None,
                &[],
            )
        };
        let is_latin = !is_rtl && buffer.script() == script::LATIN;
        let plan = is_latin.then(|| self.latin.get_or_init(latin));
        shaper.shape(buffer, ShapeOptions::new().plan(plan))
    }
}

/// Whether a letter is invisible by itself and only changes others (`Default_Ignorable_Code_Point` of Unicode).
pub(crate) fn is_ignorable(letter: char) -> bool {
    matches!(letter,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}'..='\u{1160}' | '\u{17b4}'..='\u{17b5}' | '\u{180b}'..='\u{180f}'
        | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{3164}'
        | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' | '\u{ffa0}' | '\u{fff0}'..='\u{fff8}' | '\u{1bca0}'..='\u{1bca3}'
        | '\u{1d173}'..='\u{1d17a}' | '\u{e0000}'..='\u{e0fff}')
}

//! The fonts, and which of them has a letter.
//!
//! A text uses the first font of the list that has its letters: Archivo, the shop's font, then one for each script.
//! They cover the recommended scripts of Unicode (UAX #31, table 5), and some more. `fonts/README.md` says where they
//! come from.

use std::sync::{LazyLock, OnceLock};

use harfrust::{BufferFlags, Direction, GlyphBuffer, ShapeOptions, ShapePlan, ShaperData, UnicodeBuffer, script};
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

macro_rules! faces {
    ($($file:literal)*) => {
        [$(LazyLock::new(|| Face::new(include_bytes!(concat!("../../fonts/", $file))))),*]
    };
}

/// The bold fonts come first. A bold text continues with the regular ones, and a regular text begins there.
static FACES: [LazyLock<Face>; 41] = faces!(
    "archivo-bold.ttf" "noto-sans-bold.ttf" "noto-sans-hebrew-bold.ttf" "noto-sans-arabic-bold.ttf" "noto-sans-thai-bold.ttf"
    "noto-sans-devanagari-bold.ttf" "noto-sans-armenian-bold.ttf" "noto-sans-georgian-bold.ttf"

    "archivo-regular.ttf" "noto-sans-regular.ttf" "noto-sans-hebrew-regular.ttf" "noto-sans-arabic-regular.ttf" "noto-sans-thai-regular.ttf"
    "noto-sans-devanagari-regular.ttf" "noto-sans-armenian-regular.ttf" "noto-sans-georgian-regular.ttf" "wqy-micro-hei.ttf" "noto-emoji.ttf"
    "noto-sans-bengali-regular.ttf" "noto-sans-gurmukhi-regular.ttf" "noto-sans-gujarati-regular.ttf" "noto-sans-oriya-regular.ttf"
    "noto-sans-tamil-regular.ttf" "noto-sans-telugu-regular.ttf" "noto-sans-kannada-regular.ttf" "noto-sans-malayalam-regular.ttf"
    "noto-sans-sinhala-regular.ttf" "noto-sans-thaana-regular.ttf" "noto-sans-lao-regular.ttf" "noto-sans-khmer-regular.ttf"
    "noto-sans-myanmar-regular.ttf" "noto-sans-ethiopic-regular.ttf" "noto-serif-tibetan-regular.ttf" "noto-sans-cjk-names.otf"
    "noto-sans-ol-chiki-regular.ttf" "noto-sans-meetei-mayek-regular.ttf" "noto-sans-tifinagh-regular.ttf" "noto-sans-nko-regular.ttf"
    "noto-sans-adlam-regular.ttf" "noto-sans-syriac-regular.ttf" "noto-sans-canadian-aboriginal-regular.ttf"
);
const BOLD_COUNT: usize = 8;

/// Index of a face in [`FACES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FaceNo(usize);

impl FaceNo {
    /// Archivo, the first font of a weight.
    pub(crate) fn latin(weight: Weight) -> Self {
        match weight {
            Weight::Bold => Self(0),
            Weight::Regular => Self(BOLD_COUNT),
        }
    }

    pub(crate) fn face(self) -> &'static Face {
        &FACES[self.0]
    }

    /// Whether a bold text in this font needs outlines to be bold.
    pub(crate) fn is_too_light(self, weight: Weight) -> bool {
        weight == Weight::Bold && self.0 >= BOLD_COUNT && !self.face().is_emoji
    }

    /// The first font that has all letters of a text.
    pub(crate) fn of(text: &str, weight: Weight) -> Option<Self> {
        let mut faces = (Self::latin(weight).0..FACES.len()).map(Self);
        faces.find(|number| number.face().has_all(text))
    }
}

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
        let is_plain = self.is_emoji && !text.contains(KEYCAP) && text.contains(|at: char| at.is_ascii());
        let has = |letter: char| {
            if letter.is_ascii() {
                self.ascii >> u32::from(letter) & 1 == 1
            } else {
                is_ignorable(letter) || self.letters.map(letter).is_some()
            }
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
        buffer.set_direction(if is_rtl {
            Direction::RightToLeft
        } else {
            Direction::LeftToRight
        });
        buffer.guess_segment_properties();
        buffer.set_flags(BufferFlags::REMOVE_DEFAULT_IGNORABLES);
        let shaper = self.shaper.shaper(&self.file).build();
        let latin = || ShapePlan::new(&shaper, Direction::LeftToRight, Some(script::LATIN), None, &[]);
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

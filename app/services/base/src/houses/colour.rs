//! The colour of a house. It fills surfaces with text on them, and never colours text or a button, so that no colour
//! can make a page unreadable, in light or dark.

use std::fmt;

/// Red, green and blue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Colour(pub [u8; 3]);

impl Colour {
    const BLACK: Self = Self([0; 3]);

    pub const WHITE: Self = Self([0xff; 3]);

    /// The background of wallet passes whose house has no colour.
    pub const DARK: Self = Self([0x14, 0x17, 0x1c]);

    /// The header of pages whose house has no colour: `--accent` in `shop.css`.
    pub const HEADER: Self = Self([0xf4, 0xb3, 0xc2]);

    /// Below this contrast a logo is hard to see. Many colours of logos, such as orange on white, miss the 3 that WCAG
    /// asks of icons.
    const LOGO_CONTRAST_MIN: f64 = 2.0;

    /// Reads `#1b5e7a`, also with capital letters, without `#`, or as short as `#1be`.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let digits = text.strip_prefix('#').unwrap_or(text);
        let digits: Option<Vec<u8>> = digits
            .chars()
            .map(|digit| digit.to_digit(16).map(|digit| digit as u8))
            .collect();
        match digits?.as_slice() {
            [r, g, b] => Some(Self([r * 17, g * 17, b * 17])),
            [r1, r2, g1, g2, b1, b2] => Some(Self([r1 * 16 + r2, g1 * 16 + g2, b1 * 16 + b2])),
            _ => None,
        }
    }

    /// Black or white, whichever is read more easily on this colour. One of them always has a contrast of 4.58 or more.
    #[must_use]
    pub fn text(self) -> Self {
        if self.contrast(Self::WHITE) > self.contrast(Self::BLACK) {
            Self::WHITE
        } else {
            Self::BLACK
        }
    }

    /// The black or white backing that a logo of this colour needs on `ground`; `None` if it is visible there.
    pub fn backing_on(self, ground: Self) -> Option<Self> {
        (self.contrast(ground) < Self::LOGO_CONTRAST_MIN).then(|| self.text())
    }

    /// From 1 to 21 (WCAG 2.2, "contrast ratio").
    #[doc(hidden)]
    pub fn contrast(self, other: Self) -> f64 {
        let (one, other) = (self.luminance() + 0.05, other.luminance() + 0.05);
        one.max(other) / one.min(other)
    }

    /// WCAG 2.2, "relative luminance".
    pub(super) fn luminance(self) -> f64 {
        let linear = |part: u8| match f64::from(part) / 255.0 {
            part if part <= 0.04045 => part / 12.92,
            part => ((part + 0.055) / 1.055).powf(2.4),
        };
        let [red, green, blue] = self.0.map(linear);
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }
}

impl fmt::Display for Colour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [red, green, blue] = self.0;
        write!(f, "#{red:02x}{green:02x}{blue:02x}")
    }
}

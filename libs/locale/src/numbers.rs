//! Separators and groups of digits, from CLDR (ADR 0104). Digits are always 0 to 9, and thousands are always separated.

use icu_decimal::DecimalFormatter;
use icu_decimal::input::Decimal;
use icu_locale_core::Locale;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NumberFormat {
    pub group: String,
    pub decimal: String,
    /// Whether the groups before the last one have two digits, as in `12,34,567`.
    pub has_lakhs: bool,
}

impl NumberFormat {
    /// The format of a language tag; that of English for a tag that CLDR does not have.
    pub fn of_tag(tag: &str) -> Self {
        let sample = match sample(tag) {
            latin if latin.starts_with('1') => latin,
            _ => sample(&format!("{tag}-u-nu-latn")),
        };
        // Many fonts lack the narrow space.
        let sample = sample.replace('\u{202f}', "\u{a0}");
        let parts = sample.split(|letter: char| letter.is_ascii_digit());
        let separators: Vec<&str> = parts.filter(|part| !part.is_empty()).collect();
        let (decimal, groups) = separators.split_last().expect("the sample has decimals");
        Self {
            group: groups.first().copied().unwrap_or_default().to_owned(),
            decimal: (*decimal).to_owned(),
            has_lakhs: !groups.is_empty() && sample.starts_with("12"),
        }
    }

    /// Whether the readers of one format understand the other. A different separator of groups alone misleads nobody,
    /// and in Austria prices have another one than other numbers.
    pub fn reads_like(&self, other: &Self) -> bool {
        (&self.decimal, self.has_lakhs) == (&other.decimal, other.has_lakhs)
    }

    pub fn whole(&self, value: u64) -> String {
        let digits = value.to_string();
        let size = if self.has_lakhs { 2 } else { 3 };
        let mut text = String::with_capacity(digits.len() * 2);
        for (at, digit) in digits.chars().enumerate() {
            let before_last_group = (digits.len() - at).checked_sub(3);
            if at > 0 && before_last_group.is_some_and(|count| count.is_multiple_of(size)) {
                text.push_str(&self.group);
            }
            text.push(digit);
        }
        text
    }
}

/// 1234567.8 as a locale writes it. ICU4X has no stable access to the separators themselves, which browsers need.
fn sample(tag: &str) -> String {
    let locale = Locale::try_from_str(tag).unwrap_or(Locale::UNKNOWN);
    let formatter = DecimalFormatter::try_new(locale.into(), Default::default());
    let formatter = formatter.expect("the compiled data falls back to the root locale");
    let mut number = Decimal::from(12_345_678_u32);
    number.multiply_pow10(-1);
    formatter.format(&number).to_string()
}

/// A region in which a language's numbers would be misread.
pub(crate) struct Region {
    /// With the language: `es-MX`.
    pub tag: String,
    pub format: NumberFormat,
}

/// The regions of the language `code` whose numbers differ from its own.
pub(crate) fn regions(code: &str) -> Vec<Region> {
    let Ok(mut locale) = Locale::try_from_str(code) else {
        return Vec::new();
    };
    let own = NumberFormat::of_tag(code);
    let letters = || 'A'..='Z';
    let countries = letters().flat_map(|one| letters().map(move |two| format!("{one}{two}")));
    // The world, Europe and Latin America.
    let all = countries.chain(["001", "150", "419"].map(str::to_owned));
    let differing = all.filter_map(|region| {
        locale.id.region = region.parse().ok();
        let tag = locale.to_string();
        let format = NumberFormat::of_tag(&tag);
        (!format.reads_like(&own)).then_some(Region { tag, format })
    });
    differing.collect()
}

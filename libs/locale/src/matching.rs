//! Language matching by CLDR's likely scripts and parent locales: `zh-TW` is a kind of `zh-Hant`, and not of `zh-Hans`.

use icu_locale_core::{DataLocale, Locale};
use icu_locale_fallback::{LocaleFallbackConfig, LocaleFallbacker};

/// A tag and its parents, the most specific first: `es-MX`, `es-419`, `es`. Empty for a malformed tag.
///
/// A script that the rest of a tag implies is left out, so `zh-Hans` equals `zh`.
pub(crate) fn ancestors(tag: &str) -> Vec<DataLocale> {
    let Ok(locale) = Locale::try_from_str(tag) else {
        return Vec::new();
    };
    let fallbacker = LocaleFallbacker::new().for_config(LocaleFallbackConfig::default());
    let (mut steps, mut all) = (fallbacker.fallback_for(locale.id.into()), Vec::new());
    while !steps.get().language.is_unknown() {
        all.push(*steps.get());
        steps.step();
    }
    all
}

/// The positions of the known languages that are among these ancestors, the nearest first. `known` has the ancestors of
/// each.
pub(crate) fn among<'a>(ancestors: &'a [DataLocale], known: &'a [Vec<DataLocale>]) -> impl Iterator<Item = usize> + 'a {
    let position = |ancestor| known.iter().position(|it| it.first() == Some(ancestor));
    ancestors.iter().filter_map(position)
}

/// The position of the closest known language: the nearest ancestor, or else the one that shares the nearest ancestor.
pub(crate) fn closest(ancestors: &[DataLocale], known: &[Vec<DataLocale>]) -> Option<usize> {
    let sharing = |ancestor| known.iter().position(|it| it.contains(ancestor));
    let nearest = among(ancestors, known).next();
    nearest.or_else(|| ancestors.iter().find_map(sharing))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_closest_language_has_the_script_and_the_nearest_parent_of_the_tag() {
        for (offered, tag, expected) in [
            ("zh-Hans zh-Hant", "zh-TW", Some("zh-Hant")),
            ("zh-Hans zh-Hant", "zh-HK", Some("zh-Hant")),
            ("zh-Hant zh-Hans", "zh", Some("zh-Hans")),
            ("zh-Hant zh-Hans", "zh-SG", Some("zh-Hans")),
            ("zh-Hant zh-Hans", "zh-Hans-HK", Some("zh-Hans")),
            ("zh-CN zh-TW", "zh-HK", Some("zh-TW")),
            ("zh-CN zh-TW", "zh-Hant", Some("zh-TW")),
            ("zh-Hans", "zh-TW", None),
            ("sr-Cyrl sr-Latn", "sr-ME", Some("sr-Latn")),
            ("sr-Latn sr-Cyrl", "sr-RS", Some("sr-Cyrl")),
            ("pt-BR pt-PT", "pt-AO", Some("pt-PT")),
            ("pt-BR", "pt", Some("pt-BR")),
            ("es es-419", "es-AR", Some("es-419")),
            ("en nb", "no", Some("nb")),
            ("en-US en", "en-GB", Some("en")),
            ("en fr", "frr", None),
            ("en", "*", None),
        ] {
            let offered: Vec<&str> = offered.split(' ').collect();
            let known: Vec<_> = offered.iter().map(|code| ancestors(code)).collect();
            let found = closest(&ancestors(tag), &known).map(|at| offered[at]);
            assert_eq!(found, expected, "{tag} among {offered:?}");
        }
    }
}

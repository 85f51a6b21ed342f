//! Goal: names of all widely used scripts have their own letters, and no word is divided that a smaller size keeps
//! whole.

use super::face::FaceNo;
use super::{Block, Style, Weight};

pub(crate) const NAMES: [&str; 25] = [
    "কমল বসু",
    "ਗੁਰਪ੍ਰੀਤ ਸਿੰਘ",
    "પ્રિયા પટેલ",
    "ସୁବ୍ରତ ମହାନ୍ତି",
    "கார்த்திக் சுப்பிரமணியன்",
    "శ్రీనివాస్ రెడ్డి",
    "ಲಕ್ಷ್ಮಿ ಗೌಡ",
    "ഉണ്ണികൃഷ്ണൻ നായർ",
    "ශ්\u{200d}රියානි පෙරේරා",
    "މުޙައްމަދު ނަޝީދު",
    "ສົມສັກ ວົງສາ",
    "សុខ ស្រីពៅ",
    "အောင်ကျော်မိုး",
    "ሰላም ተስፋዬ",
    "བསྟན་འཛིན་སྒྲོལ་མ",
    "𠮷田 𠀋",
    "刘䶮",
    "ᱥᱟᱱᱛᱟᱲᱤ",
    "ꯇꯣꯝꯕꯥ",
    "ⵎⴰⵙⵉⵏ",
    "ߛߎߟߊߡߊߣߊ",
    "𞤀𞤤𞤭",
    "ܝܘܚܢܢ",
    "ᐃᓄᒃ",
    "عائشہ چوہدری",
];

fn fit(text: &str, weight: Weight) -> Block {
    let style = Style {
        weight,
        size: 196.0,
        smallest: 12.0,
        leading: 1.08,
    };
    style.fit(text, 280.0, 160.0)
}

#[test]
fn names_of_all_scripts_have_a_font() {
    for word in NAMES.iter().flat_map(|name| name.split(' ')) {
        for weight in [Weight::Regular, Weight::Bold] {
            let has_font = |letter: char| FaceNo::of(&letter.to_string(), weight).is_some();
            assert!(word.chars().all(has_font), "{word}");
        }
    }
}

#[test]
fn a_letter_that_no_font_has_is_spelled_in_latin_letters() {
    let glyphs = |text: &str| {
        let block = fit(text, Weight::Regular);
        let runs = block.lines().flat_map(|(line, _)| &line.runs);
        let glyphs = runs.flat_map(|run| run.glyphs.iter().map(|it| (run.face, it.glyph_id)));
        glyphs.collect::<Vec<_>>()
    };
    for (text, latin) in [("𝓐𝓷𝓷𝓪", "Anna"), ("ᏣᎳᎩ", "TsaLaGi"), ("\u{e000}", "?")] {
        assert_eq!(glyphs(text), glyphs(latin), "{text}");
    }
}

#[test]
fn a_word_is_divided_only_in_the_smallest_size() {
    for word in ["Camping", "Backstage", "Rollstuhlfahrerplätze", "백스테이지"] {
        assert_eq!(fit(word, Weight::Bold).lines().count(), 1, "{word}");
    }
    let endless = fit(&"Backstage".repeat(20), Weight::Bold);
    assert!(endless.lines().count() > 1 && !endless.is_cut);
}

//! Default weights of signals, and the limits on changing them.

use api_types::review::ReviewSignPoints;
use back_office::parts::{SCORE_MAX, defaults};
use back_office::review::rules::changed;

#[test]
fn the_signs_against_a_buyer_add_up_to_the_highest_score() {
    let rules = defaults();
    let against = rules.weights.iter();
    let against = against.filter(|weight| !weight.sign.speaks_for_buyer());
    assert_eq!(against.map(|weight| weight.points).sum::<u8>(), SCORE_MAX);
}

#[test]
fn the_signs_of_a_reseller_never_exceed_the_highest_score() {
    let points = |sign: &str, points| ReviewSignPoints {
        sign: sign.to_owned(),
        points,
    };
    let known = defaults();
    let same = changed(&known, None, &[]).expect("valid rules");
    assert_eq!(same, known);
    let refused = |signs: &[ReviewSignPoints]| changed(&known, None, signs).is_err();
    assert!(refused(&[points("fast", 9)]));
    assert!(refused(&[points("slow", 1)]));
    assert!(!refused(&[points("fast", 9), points("at_once", 9)]));
    assert!(!refused(&[points("regular", 100)]));
    assert!(changed(&known, Some(0), &[]).is_err());
    assert!(changed(&known, Some(101), &[]).is_err());
}

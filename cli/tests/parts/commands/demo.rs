//! Default sizes of `usher demo` in a debug build.

use clap::{Args as _, FromArgMatches as _};
use cli::demo::Args;

const DEBUG_SEATS: u32 = 3_000;
const DEBUG_BUYERS: u32 = 200;

#[test]
fn a_debug_build_shrinks_only_the_sizes_that_were_not_given_and_its_help_names_them() {
    let command = Args::augment_args(clap::Command::new("demo"));
    let size = |words: &str| {
        let parsed = command.clone().get_matches_from(words.split(' '));
        let mut args = Args::from_arg_matches(&parsed).unwrap();
        args.shrink_defaults(&parsed);
        (args.seats, args.buyers)
    };
    assert_eq!(size("demo"), (DEBUG_SEATS, DEBUG_BUYERS));
    assert_eq!(size("demo --seats 70000"), (70_000, DEBUG_BUYERS));
    assert_eq!(size("demo --buyers 2000"), (DEBUG_SEATS, 2_000));
    assert_eq!(size("demo --festival").0, DEBUG_SEATS);
    let festival = command.clone().get_matches_from(["demo", "--festival"]);
    assert_eq!(festival.get_one("seats"), Some(&60_000_u32));
    for (option, size) in [("seats", DEBUG_SEATS), ("buyers", DEBUG_BUYERS)] {
        let argument = command.get_arguments().find(|it| it.get_id() == option);
        let help = argument.unwrap().get_help().unwrap().to_string();
        assert!(help.contains(&format!("takes {size} instead")), "{help}");
    }
}

//! Unit tests of scripts and pictures.

use base::halls::Picture;
use web::for_tests::{FILES, JS, Poster, SIZE, draw, is_shown, without_comments};

#[test]
fn only_comment_lines_and_indentation_are_left_out() {
    let script =
        "// One\n/**\n * Two\n */\nconst a = 1; // three\n  /** four */\n  b(\"//x\");\n/* x */ c();\n\nd();\n";
    let code = "const a = 1; // three\nb(\"//x\");\n/* x */ c();\nd();\n";
    assert_eq!(without_comments(script.as_bytes()), code.as_bytes());
}

#[test]
fn no_text_in_a_script_has_several_lines() {
    for (name, _, bytes) in FILES.iter().filter(|(_, kind, _)| *kind == JS) {
        let text = std::str::from_utf8(bytes).expect("scripts are UTF-8");
        let mut lines = text.lines().filter(|line| !line.trim().starts_with("//"));
        let is_open = |line: &&str| line.matches('`').count() % 2 == 1;
        assert_eq!(lines.find(is_open), None, "{name}");
    }
}

#[test]
fn pictures_that_some_messenger_refuses_are_not_offered() {
    let photo = Picture {
        kind: "image/jpeg",
        width: 1_200,
        height: 630,
        bytes: 600_000,
    };
    assert!(is_shown(&photo));
    for refused in [
        Picture {
            kind: "image/webp",
            ..photo
        },
        Picture {
            bytes: 600_001,
            ..photo
        },
        Picture { width: 299, ..photo },
        Picture { height: 199, ..photo },
        Picture { height: 299, ..photo },
    ] {
        assert!(!is_shown(&refused), "{refused:?}");
    }
}

#[test]
fn a_picture_depends_on_the_id_alone_and_is_small() {
    let drawn = |id| draw(&Poster::new(id, SIZE));
    for id in 0..200u128 {
        let svg = drawn(id << 64);
        assert_eq!(svg, drawn(id << 64));
        assert!((1_000..12_000).contains(&svg.len()), "{id}: {}", svg.len());
    }
    assert_ne!(drawn(1), drawn(2));
}

//! Values that plans hardly ever have, and the time of a long run.

/// Texts for any place, by number.
pub fn text(choice: u32) -> String {
    let number = (choice / 16) as usize;
    match choice % 16 {
        0 => String::new(),
        1 => "x".repeat(number % 300),
        2 => "ö".repeat(1 << (number % 20)),
        3 => "%s".repeat(number % 200),
        4 => "&amp;&lt;\u{1}\"',;\n".to_owned(),
        5 => "NaN".to_owned(),
        6 => "-inf".to_owned(),
        7 => "1e308".to_owned(),
        8 => "-1e-320".to_owned(),
        9 => i64::MIN.to_string(),
        10 => u64::MAX.to_string(),
        11 => "wheelchair ".repeat(number % 100),
        12 => "scale(1e200) rotate(1e300) matrix(0 0 0 0 0 0)".to_owned(),
        13 => "A".to_owned(),
        _ => number.to_string(),
    }
}

/// Numbers for any place.
pub fn number(choice: u32) -> i64 {
    let edges = [
        0,
        1,
        -1,
        2_000,
        2_001,
        65_535,
        65_536,
        200_000,
        1_000_000,
        i32::MAX as i64,
        i32::MIN as i64,
        i64::MAX,
    ];
    match edges.get(choice as usize % 20) {
        Some(edge) => *edge,
        None => i64::from(choice / 20 % 3_000),
    }
}

/// True until so many seconds have passed.
#[allow(clippy::disallowed_methods, reason = "a long run ends by the clock")]
pub fn within(seconds: u64) -> impl FnMut(&u64) -> bool {
    let start = std::time::Instant::now();
    move |_| start.elapsed().as_secs() < seconds
}

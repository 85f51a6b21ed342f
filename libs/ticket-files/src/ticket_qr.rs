//! A fast encoder for the QR codes of tickets (ISO/IEC 18004), whose modules equal those of `fast_qr`.
//!
//! Nearly all the time of encoding goes into rating the eight masks. Here a line of modules is one integer, so that
//! each operation rates all lines at once. Error correction and masks are linear, so a code is that of any other text,
//! with those modules inverted in which the codewords of the two texts differ. `fast_qr` supplies that other code, with
//! its fixed patterns and masks.

use std::ops::RangeInclusive;
use std::sync::OnceLock;

use fast_qr::{ECL, Mask, ModuleType, QRBuilder, QRCode, Version};

/// The letters of the alphanumeric mode, in the order of their values.
const ALPHABET: &[u8; 45] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";
/// The text from whose code the others are derived.
const REFERENCE: &str = "A";

const MASKS: [Mask; 8] = [
    Mask::Checkerboard,
    Mask::HorizontalLines,
    Mask::VerticalLines,
    Mask::DiagonalLines,
    Mask::LargeCheckerboard,
    Mask::Fields,
    Mask::Diamonds,
    Mask::Meadow,
];

/// A size of code. Its blocks all have the same length.
struct Format {
    /// The lengths of the texts that get it.
    letters: RangeInclusive<usize>,
    version: Version,
    level: ECL,
    blocks: usize,
    /// Codewords of each block.
    data_len: usize,
    correction_len: usize,
    template: OnceLock<Template>,
}

/// The formats that `code::encode` chooses for a ticket's code after the addresses of shops.
static FORMATS: [Format; 4] = [
    Format::new(123..=154, Version::V06, ECL::M, [4, 27, 16]),
    Format::new(155..=178, Version::V07, ECL::M, [4, 31, 18]),
    Format::new(179..=195, Version::V06, ECL::L, [2, 68, 18]),
    Format::new(196..=224, Version::V07, ECL::L, [2, 78, 20]),
];

/// A set of modules, twice: as rows with a bit for each column, and as columns with a bit for each row.
type Modules = [Vec<u64>; 2];

/// The codes of [`REFERENCE`] in one format.
struct Template {
    codewords: Vec<u8>,
    /// The dark modules with each mask.
    masked: [Modules; 8],
    /// Row and column of each bit of the codewords.
    positions: Vec<[usize; 2]>,
}

/// The rows of a code, with a bit for each dark module and the first column in the lowest bit. `None` unless the text
/// has the letters and the length of a ticket's code.
pub(crate) fn rows(text: &str) -> Option<Vec<u64>> {
    let format = FORMATS.iter().find(|it| it.letters.contains(&text.len()))?;
    // Digits alone have a shorter mode.
    if text.bytes().all(|letter| letter.is_ascii_digit()) {
        return None;
    }
    let codewords = format.codewords(text)?;
    let template = format.template.get_or_init(|| Template::new(format));
    let mut inverted = empty(template.masked[0][0].len());
    let differences = codewords.iter().zip(&template.codewords).map(|(a, b)| a ^ b);
    for (difference, positions) in differences.zip(template.positions.chunks(8)) {
        for (bit, &[row, column]) in positions.iter().enumerate() {
            set(&mut inverted, row, column, difference & (0x80 >> bit) != 0);
        }
    }
    let with_mask = |masked: &Modules| [0, 1].map(|side| combine(&masked[side], &inverted[side], |a, b| a ^ b));
    let codes = template.masked.iter().map(with_mask);
    let [rows, _] = codes.min_by_key(penalty)?;
    Some(rows)
}

impl Format {
    const fn new(
        letters: RangeInclusive<usize>,
        version: Version,
        level: ECL,
        [blocks, data_len, correction_len]: [usize; 3],
    ) -> Self {
        Self {
            letters,
            version,
            level,
            blocks,
            data_len,
            correction_len,
            template: OnceLock::new(),
        }
    }

    /// The interleaved codewords of data and of error correction (§7.4 to §7.6).
    fn codewords(&self, text: &str) -> Option<Vec<u8>> {
        let value = |letter: &u8| ALPHABET.iter().position(|known| known == letter);
        let mut bits = Vec::new();
        let mut push = |value: usize, count: usize| bits.extend((0..count).rev().map(|bit| (value >> bit) as u8 & 1));
        push(0b0010, 4);
        push(text.len(), 9);
        for pair in text.as_bytes().chunks(2) {
            match pair.get(1) {
                Some(second) => push(value(&pair[0])? * ALPHABET.len() + value(second)?, 11),
                None => push(value(&pair[0])?, 6),
            }
        }
        // The terminator is cut off where the code is full.
        bits.resize((bits.len() + 4).next_multiple_of(8), 0);
        let bytes = bits
            .chunks(8)
            .map(|bits| bits.iter().fold(0, |byte, bit| (byte << 1) | bit));
        let padded = bytes.chain([0xec, 0x11].into_iter().cycle());
        let data: Vec<u8> = padded.take(self.blocks * self.data_len).collect();
        let generator = generator(self.correction_len);
        let with_correction = |data: &[u8]| [data, &remainder(data, &generator)].concat();
        let blocks: Vec<Vec<u8>> = data.chunks(self.data_len).map(with_correction).collect();
        let places = 0..self.data_len + self.correction_len;
        Some(
            places
                .flat_map(|at| blocks.iter().map(move |block| block[at]))
                .collect(),
        )
    }
}

impl Template {
    fn new(format: &Format) -> Self {
        let build = |mask| {
            let code = QRBuilder::new(REFERENCE)
                .version(format.version)
                .ecl(format.level)
                .mask(mask)
                .build();
            code.expect("one letter fits every format")
        };
        let code = build(MASKS[0]);
        // Upwards and downwards in turn, in pairs of columns from the right, without that of the timing pattern
        // (§7.7.3).
        let mut positions = Vec::new();
        let pairs = (0..6).chain(7..code.size).rev().step_by(2);
        for (number, right) in pairs.enumerate() {
            for step in 0..code.size {
                let row = [code.size - 1 - step, step][number % 2];
                positions.extend([[row, right], [row, right - 1]]);
            }
        }
        positions.retain(|&[row, column]| code[row][column].module_type() == ModuleType::Data);
        let dark = |code: QRCode| select(code.size, |[row, column]| code[row][column].value());
        Self {
            codewords: format.codewords(REFERENCE).expect("it is alphanumeric"),
            masked: MASKS.map(|mask| dark(build(mask))),
            positions,
        }
    }
}

/// The penalty for patterns that hinder scanners (§7.8.3).
fn penalty([rows, columns]: &Modules) -> u32 {
    let squares = rows
        .iter()
        .zip(equal_to_next(rows))
        .map(|(row, equal)| (equal & (equal >> 1) & !(row ^ (row >> 1))).count_ones());
    let dark: u32 = rows.iter().map(|row| row.count_ones()).sum();
    let percent = dark * 100 / (rows.len() as u32).pow(2);
    let imbalance = percent.abs_diff(49).min(percent.abs_diff(50)) / 5;
    penalty_across(rows) + penalty_across(columns) + 3 * squares.sum::<u32>() + 10 * imbalance
}

/// For each line but the last, the modules that have the same colour in the next line.
fn equal_to_next(lines: &[u64]) -> impl Iterator<Item = u64> {
    let all = (1_u64 << lines.len()) - 1;
    lines.array_windows().map(move |[line, next]| !(line ^ next) & all)
}

/// The penalty for long runs and for imitations of a finder pattern, in the direction from one line to the next.
fn penalty_across(lines: &[u64]) -> u32 {
    let equal: Vec<u64> = equal_to_next(lines).collect();
    let (mut penalty, mut before) = (0, 0_u64);
    for steps in equal.windows(4) {
        // A run of five modules costs 3, and each further module 1.
        let runs = steps[0] & steps[1] & steps[2] & steps[3];
        penalty += runs.count_ones() + 2 * (runs & !before).count_ones();
        before = runs;
    }
    let with_margin = [&[0; 4], lines, &[0; 4]].concat();
    for it in with_margin.windows(15) {
        let finder = it[4] & !it[5] & it[6] & it[7] & it[8] & !it[9] & it[10];
        for side in [&it[..4], &it[11..]] {
            penalty += 40 * (finder & !(side[0] | side[1] | side[2] | side[3])).count_ones();
        }
    }
    penalty
}

fn empty(size: usize) -> Modules {
    [vec![0; size], vec![0; size]]
}

fn set([rows, columns]: &mut Modules, row: usize, column: usize, is_set: bool) {
    rows[row] |= u64::from(is_set) << column;
    columns[column] |= u64::from(is_set) << row;
}

fn select(size: usize, is_selected: impl Fn([usize; 2]) -> bool) -> Modules {
    let mut modules = empty(size);
    for row in 0..size {
        (0..size).for_each(|column| set(&mut modules, row, column, is_selected([row, column])));
    }
    modules
}

fn combine(a: &[u64], b: &[u64], operation: impl Fn(u64, u64) -> u64) -> Vec<u64> {
    a.iter().zip(b).map(|(a, b)| operation(*a, *b)).collect()
}

/// The product in GF(256) with the polynomial of §7.5.2.
fn times(mut a: u8, b: u8) -> u8 {
    let mut product = 0;
    for bit in 0..8 {
        product ^= a * ((b >> bit) & 1);
        a = (a << 1) ^ ((a >> 7) * 0x1d);
    }
    product
}

/// The coefficients of the Reed-Solomon generator polynomial, from the highest power on and without its leading 1.
fn generator(degree: usize) -> Vec<u8> {
    let (mut coefficients, mut root) = (vec![1], 1);
    for _ in 0..degree {
        coefficients.push(0);
        for at in (1..coefficients.len()).rev() {
            coefficients[at] ^= times(coefficients[at - 1], root);
        }
        root = times(root, 2);
    }
    coefficients.split_off(1)
}

fn remainder(data: &[u8], generator: &[u8]) -> Vec<u8> {
    let mut rest = [data, &vec![0; generator.len()]].concat();
    for at in 0..data.len() {
        let factor = rest[at];
        for (byte, coefficient) in rest[at + 1..].iter_mut().zip(generator) {
            *byte ^= times(*coefficient, factor);
        }
    }
    rest.split_off(data.len())
}

//! Backing and print size of logos.

use std::io::Cursor;

use base::houses::colour::Colour;
use base::houses::logo::{for_paper, measure};
use base::parts::Paper;
use image::{ImageFormat, Rgba, RgbaImage};

const CLEAR: [u8; 4] = [0; 4];
const WHITE: [u8; 4] = [255; 4];
const BLACK: [u8; 4] = [0, 0, 0, 255];

fn png([width, height]: [u32; 2], pixel: impl Fn(u32, u32) -> [u8; 4]) -> Vec<u8> {
    let mut file = Cursor::new(Vec::new());
    let image = RgbaImage::from_fn(width, height, |x, y| Rgba(pixel(x, y)));
    image.write_to(&mut file, ImageFormat::Png).expect("written");
    file.into_inner()
}

fn lettering(ink: [u8; 4], ground: [u8; 4]) -> Vec<u8> {
    png([120, 30], |x, _| if x % 12 < 4 { ink } else { ground })
}

#[test]
fn a_logo_gets_a_backing_only_where_its_outline_is_hard_to_see() {
    let card = png([120, 30], |x, y| match (x, y) {
        (..4, ..4) => CLEAR,
        (40..60, 10..20) => BLACK,
        _ => WHITE,
    });
    let (black, white) = (Some(Colour([0; 3])), Some(Colour::WHITE));
    for (name, logo, on_light_and_dark) in [
        ("white", lettering(WHITE, CLEAR), [black, None]),
        ("black", lettering(BLACK, CLEAR), [None, white]),
        ("orange", lettering([255, 136, 0, 255], CLEAR), [None, None]),
        ("opaque", lettering(BLACK, WHITE), [None, None]),
        ("card", card, [None, None]),
    ] {
        let colour = measure(&logo).expect("a picture");
        let backings = [Colour::WHITE, Colour::DARK].map(|it| colour?.backing_on(it));
        assert_eq!(backings, on_light_and_dark, "{name}");
    }
    let paper = for_paper(&lettering(WHITE, CLEAR), Paper::Ticket).expect("a picture");
    assert_eq!((paper.width, paper.height), (122, 40));
    assert_eq!(paper.rgba[..4], BLACK);
    assert!(paper.rgba.chunks(4).any(|pixel| pixel == WHITE));
    let issued = for_paper(&lettering(WHITE, CLEAR), Paper::Receipt).expect("a picture");
    assert_eq!((issued.width, issued.height), (112, 30));
    assert_eq!(issued.rgba[16..20], CLEAR);
}

#[test]
fn a_wide_logo_keeps_its_shape_and_its_holes() {
    let logo = for_paper(&png([2_000, 200], |_, _| [200, 0, 0, 0]), Paper::Ticket).expect("a picture");
    assert_eq!((logo.width, logo.height), (480, 48));
    assert_eq!(logo.rgba.len(), 480 * 48 * 4);
    assert_eq!(logo.rgba[3], 0, "it is transparent");
    assert!(for_paper(b"no picture", Paper::Ticket).is_err());
}

//! Downscaling of uploaded pictures.

use std::io::Cursor;

use back_office::parts::prepare_picture;
use base::halls::image::recognise;
use bytes::Bytes;
use image::ImageFormat;

const SCALED_BYTES: usize = 600_000;

fn photo(width: u32, height: u32, format: ImageFormat) -> Bytes {
    // Noise, which no format makes small.
    let mut state = 1u32;
    let image = image::RgbImage::from_fn(width, height, |x, y| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        let noise = (state >> 28) as u8;
        image::Rgb([(x / 16) as u8 ^ noise, (y / 16) as u8, noise])
    });
    let mut file = Cursor::new(Vec::new());
    image.write_to(&mut file, format).expect("written");
    file.into_inner().into()
}

#[test]
fn a_photograph_of_a_phone_is_made_smaller() {
    for format in [ImageFormat::Jpeg, ImageFormat::Png] {
        let photo = photo(4_032, 504, format);
        let stored = prepare_picture(photo).expect("a photograph");
        let known = recognise(&stored).expect("a picture");
        assert_eq!((known.kind, known.width / known.height), ("image/jpeg", 8));
        assert!(known.width <= 1_600 && stored.len() <= SCALED_BYTES);
    }
}

#[test]
fn small_pictures_stay_as_they_are_and_broken_ones_are_refused() {
    let small = photo(40, 30, ImageFormat::Png);
    assert_eq!(prepare_picture(small.clone()), Ok(small.clone()));
    let mut without_width = small.to_vec();
    without_width[16..20].fill(0);
    for broken in [
        small.slice(..24),
        small.slice(..small.len() / 2),
        without_width.into(),
    ] {
        assert!(prepare_picture(broken).is_err_and(|why| why.contains("damaged")));
    }
}

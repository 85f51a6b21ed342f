//! Downscaling of uploaded pictures, and their reduced copies.

use std::io::Cursor;

use api_types::halls::PictureSize;
use back_office::parts::{prepare_picture, reduce_picture};
use base::halls::image::recognise;
use base::halls::without_metadata;
use base::houses::logo::{for_paper, for_wallet};
use base::parts::Paper;
use bytes::Bytes;
use image::codecs::jpeg::JpegEncoder;
use image::codecs::webp::WebPEncoder;
use image::{DynamicImage, ImageEncoder, ImageFormat, Rgb, RgbImage, Rgba, RgbaImage};

const SCALED_BYTES: usize = 600_000;

fn photo(width: u32, height: u32, format: ImageFormat) -> Bytes {
    // Noise, which no format makes small.
    let mut state = 1u32;
    let image = RgbImage::from_fn(width, height, |x, y| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        let noise = (state >> 28) as u8;
        Rgb([(x / 16) as u8 ^ noise, (y / 16) as u8, noise])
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
        assert_eq!(known.width / known.height, 8);
        assert!(known.width <= 1_600 && stored.len() <= SCALED_BYTES);
    }
}

#[test]
fn a_large_logo_keeps_its_transparency_and_the_colour_of_its_edges() {
    let stripe = |x: u32, _| Rgba(if x % 14 < 7 { [255; 4] } else { [0; 4] });
    let lettering = DynamicImage::from(RgbaImage::from_fn(4_167, 12, stripe));
    for logo in [lettering.to_luma_alpha16().into(), lettering] {
        let stored = prepare_picture(png(&logo).into()).expect("a logo");
        let stored = image::load_from_memory(&stored).expect("a picture");
        let stored = stored.into_rgba8();
        assert_eq!(stored.width(), 1_600);
        assert!(stored.pixels().any(|it| it[3] == 0));
        assert!(stored.pixels().all(|it| it[3] == 0 || it[0] > 250));
    }
}

#[test]
fn small_pictures_stay_as_they_are_and_broken_ones_are_refused() {
    let small = photo(40, 30, ImageFormat::Png);
    assert_eq!(prepare_picture(small.clone()), Ok(small.clone()));
    let mut without_width = small.to_vec();
    without_width[16..20].fill(0);
    for broken in [small.slice(..24), small.slice(..small.len() / 2), without_width.into()] {
        assert!(prepare_picture(broken).is_err_and(|why| why.contains("damaged")));
    }
}

fn copy(picture: &[u8], size: PictureSize) -> (&'static str, DynamicImage) {
    let known = recognise(picture).expect("a picture");
    let (kind, file) = reduce_picture(picture, &known, size).expect("a whole picture");
    assert!(file.len() <= size.bytes_max(), "{} bytes", file.len());
    assert_eq!(recognise(&file).map(|it| it.kind), Ok(kind));
    (kind, image::load_from_memory(&file).expect("a whole copy"))
}

fn random(state: &mut u32) -> [u8; 3] {
    *state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
    let [red, green, blue, _] = state.to_be_bytes();
    [red, green, blue]
}

fn png(image: &DynamicImage) -> Vec<u8> {
    let mut file = Cursor::new(Vec::new());
    image.write_to(&mut file, ImageFormat::Png).expect("written");
    file.into_inner()
}

#[test]
fn a_copy_of_noise_loses_pixels_until_it_fits_and_keeps_its_shape() {
    let mut state = 1;
    let noise = RgbImage::from_fn(320, 160, |_, _| Rgb(random(&mut state)));
    let (kind, small) = copy(&png(&noise.into()), PictureSize::Small);
    assert_eq!(kind, "image/jpeg");
    assert!((100..320).contains(&small.width()), "{}", small.width());
    assert!(small.width().abs_diff(2 * small.height()) <= 2);
}

#[test]
fn a_copy_and_an_upload_are_upright_and_have_no_exif() {
    // The left half is white, and Exif's orientation 6 turns it to the top.
    let image = RgbImage::from_fn(800, 40, |x, _| Rgb([if x < 400 { 255 } else { 0 }; 3]));
    let exif = b"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
    let mut file = Vec::new();
    let mut encoder = JpegEncoder::new(&mut file);
    encoder.set_exif_metadata(exif.to_vec()).expect("JPEG has Exif");
    image.write_with_encoder(encoder).expect("written");
    let small = copy(&file, PictureSize::Small).1.into_rgb8();
    assert_eq!(small.dimensions(), (32, 640));
    assert!(small[(16, 10)][0] > 240 && small[(16, 630)][0] < 15);

    // The picture already fits this size.
    let known = recognise(&file).expect("a picture");
    let (_, large) = reduce_picture(&file, &known, PictureSize::Large).expect("a copy");
    let has_exif = |file: &[u8]| file.windows(exif.len()).any(|it| it == exif);
    assert!(has_exif(&file) && !has_exif(&large));

    // An earlier release has stored the file, with more Exif data than the orientation.
    let mut located = file.clone();
    let header = file.windows(6).position(|it| it == b"Exif\0\0").expect("a segment");
    located[header - 1] += 3;
    located.splice(header + 6 + exif.len()..header + 6 + exif.len(), *b"53N");
    assert_eq!(without_metadata(located.into()), file);

    // Some programs write the header of JPEG's segment into WebP's chunk.
    let webp = |chunk: Vec<u8>| {
        let mut file = Vec::new();
        let mut encoder = WebPEncoder::new_lossless(&mut file);
        encoder.set_exif_metadata(chunk).expect("WebP has Exif");
        image.write_with_encoder(encoder).expect("written");
        file
    };
    for file in [file, webp(exif.to_vec()), webp([&b"Exif\0\0"[..], &exif[..]].concat())] {
        let stored = prepare_picture(file.into()).expect("a photograph");
        let size = recognise(&stored).map(|it| (it.width, it.height));
        assert_eq!((size, has_exif(&stored)), (Ok((40, 800)), false));
    }
}

#[test]
fn a_small_picture_loses_its_location_wherever_it_is_and_nothing_else() {
    const PLACE: &[u8; 12] = b"53,32.7411N ";
    let [jpeg, png, webp] = [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::WebP].map(|it| photo(40, 30, it));
    let insert = |file: &Bytes, at: usize, part: &[&[u8]]| [&file[..at], &part.concat()[..], &file[at..]].concat();
    let mut with_chunk = insert(&webp, webp.len(), &[b"XMP \x0c\0\0\0", PLACE]);
    let size = with_chunk.len() as u32 - 8;
    with_chunk[4..8].copy_from_slice(&size.to_le_bytes());
    for (original, located) in [
        (&jpeg, insert(&jpeg, 2, &[b"\xff\xe1\0\x0e", PLACE])),
        (&jpeg, insert(&jpeg, jpeg.len() - 2, &[b"\xff\xfe\0\x0e", PLACE])),
        (&jpeg, insert(&jpeg, jpeg.len(), &[PLACE])),
        (
            &png,
            insert(&png, png.len() - 12, &[b"\0\0\0\x0ceXIf", PLACE, b"\xfd\x8b\x20\xb1"]),
        ),
        (&webp, with_chunk),
    ] {
        assert_eq!(prepare_picture(located.clone().into()).as_ref(), Ok(original));
        for length in 0..located.len().min(100) {
            let truncated = Bytes::copy_from_slice(&located[..length]);
            assert!(without_metadata(truncated).len() <= length);
        }
    }
}

#[test]
fn a_copy_keeps_transparency_and_the_colour_of_its_edges() {
    let stripe = |x: u32, _| Rgba(if x % 14 < 7 { [255; 4] } else { [0; 4] });
    let lettering = RgbaImage::from_fn(900, 30, stripe);
    let (kind, logo) = copy(&png(&lettering.into()), PictureSize::Logo);
    assert_eq!((kind, logo.width()), ("image/png", 640));
    let logo = logo.into_rgba8();
    assert!(logo.pixels().any(|it| it[3] == 0));
    assert!(logo.pixels().all(|it| it[3] == 0 || it[0] == 255));

    // Too many colours for a lossless copy.
    let mut state = 1;
    let cut_out = RgbaImage::from_fn(240, 120, |x, _| {
        let [red, green, blue] = random(&mut state);
        Rgba([red, green, blue, if (60..120).contains(&x) { 0 } else { 255 }])
    });
    let logo = copy(&png(&cut_out.into()), PictureSize::Logo).1.into_rgba8();
    let hole = logo.width() * 3 / 8;
    assert_eq!([hole, 0].map(|x| logo[(x, 5)][3] / 200), [0, 1]);
    assert_eq!(logo[(hole, 5)][3], 0);
}

#[test]
fn a_logo_loses_transparent_and_white_margins_and_nothing_else() {
    let (clear, white, blue) = ([0; 4], [255; 4], [32, 48, 96, 255]);
    for (name, ink, ground, expected) in [
        ("transparent", blue, clear, (70, 16)),
        ("white lettering", white, clear, (70, 16)),
        ("on white", blue, white, (74, 20)),
        ("on a colour", white, blue, (100, 100)),
        ("a white frame", clear, white, (100, 100)),
        ("empty", clear, clear, (100, 100)),
    ] {
        let is_ink = |x: u32, y: u32| (10..80).contains(&x) && (40..56).contains(&y);
        let logo = RgbaImage::from_fn(100, 100, |x, y| Rgba(if is_ink(x, y) { ink } else { ground }));
        let file = png(&logo.into());
        let paper = for_paper(&file, Paper::Receipt).expect("a picture");
        let wallet = for_wallet(&file).expect("a picture");
        let sizes = [
            copy(&file, PictureSize::Logo).1.into_rgba8().dimensions(),
            (paper.width, paper.height),
            (wallet.width(), wallet.height()),
        ];
        assert_eq!(sizes, [expected; 3], "{name}");
        assert_eq!(copy(&file, PictureSize::Small).1.height(), 100, "{name}");
    }
}

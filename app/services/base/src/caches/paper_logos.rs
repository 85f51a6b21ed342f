//! Logos of houses as printed tickets and receipts need them, prepared once for each house.

use std::collections::HashMap;
use std::io::Cursor;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;
use catalogue::DocumentId;
use image::imageops::FilterType;
use image::{DynamicImage, ImageReader};
use ticket_files::Logo;

/// They take 300 kB each.
const LOGOS_MAX: usize = 100;

/// Pixels for a print with 230 dots an inch.
const SIZE_MAX: [u32; 2] = [480, 128];

/// `None` for a picture that cannot be read.
type LogosById = HashMap<DocumentId, Option<Arc<Logo>>>;

#[derive(Default)]
pub struct PaperLogos(Mutex<LogosById>);

impl PaperLogos {
    pub fn get(
        &self,
        id: DocumentId,
        read: impl FnOnce(DocumentId) -> Option<Bytes>,
    ) -> Option<Arc<Logo>> {
        if let Some(known) = self.lock().get(&id) {
            return known.clone();
        }
        // It may not have been replicated to this node yet.
        let picture = read(id)?;
        let logo = prepare(&picture).map(Arc::new);
        let logo = logo.inspect_err(|error| tracing::warn!(%error, "tickets have no logo"));
        let logo = logo.ok();
        let mut known = self.lock();
        if known.len() >= LOGOS_MAX {
            known.clear();
        }
        known.insert(id, logo.clone());
        logo
    }

    fn lock(&self) -> MutexGuard<'_, LogosById> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn prepare(picture: &[u8]) -> Result<Logo, image::ImageError> {
    let reader = ImageReader::new(Cursor::new(picture)).with_guessed_format()?;
    let mut image: DynamicImage = reader.decode()?;
    let [width, height] = SIZE_MAX;
    if image.width() > width || image.height() > height {
        image = image.resize(width, height, FilterType::CatmullRom);
    }
    let image = image.into_rgba8();
    Ok(Logo {
        width: image.width(),
        height: image.height(),
        rgba: image.into_raw(),
    })
}

#[cfg(test)]
mod tests {
    use image::{ImageFormat, Rgba, RgbaImage};

    use super::*;

    #[test]
    fn a_wide_logo_keeps_its_shape_and_its_holes() {
        let mut file = Cursor::new(Vec::new());
        let wide = RgbaImage::from_pixel(2_000, 200, Rgba([200, 0, 0, 0]));
        wide.write_to(&mut file, ImageFormat::Png).expect("written");
        let logo = prepare(file.get_ref()).expect("a picture");
        assert_eq!((logo.width, logo.height), (480, 48));
        assert_eq!(logo.rgba.len(), 480 * 48 * 4);
        assert_eq!(logo.rgba[3], 0, "it is transparent");
        assert!(prepare(b"no picture").is_err());
    }
}

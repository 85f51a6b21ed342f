//! Detection of a picture's format and size from its header. Nothing is decoded here.

use catalogue::{DocumentFile, DocumentFormat};
use imagesize::ImageType;

/// Width and height in pixels.
const SIDE_MAX: usize = 4_000;

const MEDIA_TYPES: [(DocumentFormat, &str); 3] = [
    (DocumentFormat::Jpeg, "image/jpeg"),
    (DocumentFormat::Png, "image/png"),
    (DocumentFormat::Webp, "image/webp"),
];

/// The metadata of a picture that can be read without decoding it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Picture {
    /// Media type.
    pub kind: &'static str,
    /// In pixels.
    pub width: usize,
    pub height: usize,
    pub bytes: usize,
}

/// Recognises a picture that browsers can show.
///
/// # Errors
/// Why the bytes are not accepted as a picture.
pub fn recognise(picture: &[u8]) -> Result<Picture, String> {
    let kind = match imagesize::image_type(picture) {
        Ok(ImageType::Jpeg) => "image/jpeg",
        Ok(ImageType::Png) => "image/png",
        Ok(ImageType::Webp) => "image/webp",
        _ => return Err("no picture in the format JPEG, PNG or WebP".to_owned()),
    };
    let size = imagesize::blob_size(picture).map_err(|_| "the picture is damaged".to_owned())?;
    if size.width.min(size.height) > 0 {
        Ok(Picture {
            kind,
            width: size.width,
            height: size.height,
            bytes: picture.len(),
        })
    } else {
        Err("the picture is damaged: it has no width or no height".to_owned())
    }
}

impl Picture {
    /// `None` if the file is no picture.
    pub(super) fn of_file(file: &DocumentFile) -> Option<Self> {
        let (_, kind) = MEDIA_TYPES.into_iter().find(|(format, _)| *format == file.format)?;
        Some(Self {
            kind,
            width: file.width as usize,
            height: file.height as usize,
            bytes: file.size as usize,
        })
    }

    pub fn format(&self) -> DocumentFormat {
        let known = MEDIA_TYPES.into_iter().find(|(_, kind)| *kind == self.kind);
        known.map_or(DocumentFormat::Unknown, |(format, _)| format)
    }

    /// Whether browsers on phones can show it as it is.
    pub fn fits(&self) -> bool {
        self.width.max(self.height) <= SIDE_MAX
    }
}

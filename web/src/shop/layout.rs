//! The parts of the layout that are the same for all pages.
//!
//! askama copies a template into each one that extends it, and about a hundred pages extend the layout. These parts are
//! templates of their own, so that their code exists once.

use std::fmt::Display;

use askama::Template;

use super::frame::Frame;

macro_rules! layout_parts {
    ($($method:ident: $block:literal,)+) => {
        impl Frame {
            $(
                #[doc = concat!("The HTML of the block `", $block, "` in `layout-parts.html`.")]
                pub fn $method(&self) -> impl Display {
                    #[derive(Template)]
                    #[template(path = "shop/layout-parts.html", block = $block)]
                    struct Part<'a> {
                        frame: &'a Frame,
                    }
                    Part { frame: self }
                }
            )+
        }
    };
}

layout_parts! {
    layout_start: "start",
    layout_assets: "assets",
    layout_header: "header",
    layout_navigation: "navigation",
    layout_footer: "footer",
}

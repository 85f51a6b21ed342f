//! The page on which visitors choose quantities: of tickets without numbered seats, or of extras.

use api_types::events::{Audience, EventView, SeatMap};
use askama::Template;
use axum::response::Response;

use super::SeatsRequest;
use super::page::{Heading, Selection, limit_to_share};
use super::products::{Listing, Products};
use crate::shop::Frame;
use crate::shop::pages::code::Offer;
use crate::shop::render::fresh_html;
use crate::shop::texts::ProblemText;
use crate::texts::{PageTexts, ProductTexts};

#[derive(Template)]
#[template(path = "shop/quantities.html")]
struct QuantitiesPage<'a> {
    frame: Frame,
    event: &'a EventView,
    heading: Heading,
    key: String,
    form: QuantitiesForm,
}

pub struct QuantitiesForm {
    pub title: &'static str,
    pub products: Products,
    /// Hidden fields.
    pub fields: Vec<(String, String)>,
    /// Value and text of the button.
    pub button: (&'static str, &'static str),
    /// Path and text of a link below the form.
    pub link: Option<(String, &'static str)>,
}

impl SeatsRequest<'_> {
    /// The list of quantities. Without a turn in the waiting `room`, it has only the areas that the visitor's promo code unlocks.
    pub(super) fn tickets_page(
        &self,
        selection: Selection,
        mut heading: Heading,
        room: Option<String>,
    ) -> Response {
        let language = self.visitor.language;
        let (t, p) = (PageTexts::of(language), ProductTexts::of(language));
        let Selection {
            mut event,
            choice,
            offer,
            order,
            ceiling_percent,
        } = selection;
        if let Some(percent) = ceiling_percent {
            limit_to_share(&mut event, &mut SeatMap::default(), percent, order.as_ref());
        }
        if let Some(offer) = &offer {
            offer.apply_to(&mut event);
        }
        let page = format!("/e/{}/seats", self.event);
        let listing = Listing {
            language,
            event: &event,
            unlocked: Offer::names(offer.as_ref()),
            choice: Some(&choice),
            held: order.as_ref(),
            page: &page,
        };
        let products = match room {
            Some(_) => listing.areas(|it| !it.is_extra() && it.audience == Audience::Code),
            None => listing.tickets(),
        };
        let is_empty = !products.has_quantities();
        if is_empty && heading.message.is_none() {
            heading.message = Some(ProblemText::new(t.none_free, ""));
        }
        let form = QuantitiesForm {
            title: t.how_many,
            products,
            fields: Vec::new(),
            button: ("take", t.continue_order),
            link: match room {
                Some(room) => Some((room, p.other_tickets)),
                None => is_empty.then_some((page, t.look_again)),
            },
        };
        self.quantities_page(&event, heading, form)
    }

    pub(super) fn quantities_page(
        &self,
        event: &EventView,
        heading: Heading,
        form: QuantitiesForm,
    ) -> Response {
        let shop = &self.visitor.shop;
        fresh_html(&QuantitiesPage {
            frame: self.visitor.frame(&event.name).of_event(shop, event),
            event,
            heading: heading.with_prices_of(self.visitor.language, &form.products),
            key: shop.new_key(),
            form,
        })
    }
}

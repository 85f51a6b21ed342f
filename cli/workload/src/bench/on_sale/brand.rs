//! The organizer's logo, colour and photograph, and the texts of the event.

use std::net::SocketAddr;

use api_types::client::calls;
use api_types::events::About;
use api_types::houses::{Face, HouseChange};
use http_client::bearer;

use super::pictures;
use crate::bench::harness::Error;
use crate::client::ClusterClient;
use crate::client::open_event::{ORGANIZER, send, token};

const DESCRIPTION: &str = "\
The band returns to its home town for one night, with the songs of the new album and the best of twenty years on the road.

The show lasts about **two and a half hours**, without an interval. A support act plays for 40 minutes before it.

## Before you come

- Your ticket is valid on all buses and trams of the city, from four hours before the show until the end of service.
- Bags must not be larger than a sheet of A4 paper. Bottles, umbrellas and cameras with interchangeable lenses are not allowed.
- Children under 14 need an accompanying adult. We recommend ear protection.

The venue's [guide for visitors](https://example.org/visit) describes step-free entrances and parking.";

/// Gives the organizer a brand, and returns the details of an event with a photograph that is `picture_width` pixels
/// wide.
pub async fn set_up(cores: &[SocketAddr], picture_width: u32) -> Result<About, Error> {
    let client = ClusterClient::new(cores, 1);
    let organizer = bearer(&token(&client, ORGANIZER, "organizer").await?);
    let call = calls::picture_create(pictures::photograph(picture_width));
    let photograph = send(&client, &call, &organizer, 201, "a photograph").await?;
    let call = calls::picture_create(pictures::logo(picture_width / 2));
    let logo = send(&client, &call, &organizer, 201, "a logo").await?;
    let house = send(&client, &calls::house_show(), &organizer, 200, "the house").await?;
    let call = calls::house_change(&HouseChange {
        revision: house.revision,
        face: Face {
            name: Some("Harbour Concerts".to_owned()),
            logo: Some(logo.picture_id),
            colour: Some("#1b5e7a".to_owned()),
            ..Face::default()
        },
        tax: None,
    });
    send(&client, &call, &organizer, 200, "a brand").await?;
    Ok(About {
        picture: Some(photograph.picture_id),
        description: Some(DESCRIPTION.to_owned()),
        ..About::default()
    })
}

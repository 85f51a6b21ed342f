//! Unsubscribe links, which revoke a consent or stop the emails with settlements, without a sign-in.
//!
//! A token contains the house, the person and a signature of both. It depends on no stored record, so a link in an old
//! newsletter still works after a restore, and after the person has agreed again. It grants nothing but the revocation.

use api_types::news::UnsubscribeView;
use api_types::problem::{Code, Problem};
use base::Context;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::text;
use ledger::BuyerId;
use people::HouseId;
use subtle::ConstantTimeEq;

use super::consent::{is_given, revoke_of};
use crate::accounts::settlement_mails;

/// The path of the shop's page, without the token. Sent newsletters contain it, so it never changes.
pub const PATH: &str = "/unsubscribe/";

/// The link of a person, at the house's domain if it has one.
pub fn url(context: &Context, house: HouseId, person: BuyerId) -> String {
    let signature = context.config.people.unsubscribe_signature(house, person);
    signed_url(context, house, person, signature)
}

/// The link in the emails with a house's settlements.
pub fn settlements_url(context: &Context, house: HouseId, person: BuyerId) -> String {
    let signature = context.config.people.settlement_stop_signature(house, person);
    signed_url(context, house, person, signature)
}

fn signed_url(context: &Context, house: HouseId, person: BuyerId, signature: [u8; 16]) -> String {
    let token = [house.0.to_be_bytes(), person.0.to_be_bytes(), signature];
    let shop = context.config.shop.url_of(house.0).unwrap_or_default();
    format!("{shop}{PATH}{}", URL_SAFE_NO_PAD.encode(token.as_flattened()))
}

/// The state behind a link. It changes nothing, because mail scanners open every link.
pub async fn show(context: &Context, domain: Option<HouseId>, token: &str) -> Result<UnsubscribeView, Problem> {
    let (house, person, is_settlement) = verify(context, domain, token)?;
    let subscribed = if is_settlement {
        let lists = settlement_mails::lists_of(context, Some(house), person).await?;
        !lists.is_empty()
    } else {
        is_given(context, house, person).await?
    };
    Ok(view(context, house, subscribed, is_settlement))
}

/// Revokes the consent behind a link, or stops the settlements.
pub async fn unsubscribe(context: &Context, domain: Option<HouseId>, token: &str) -> Result<UnsubscribeView, Problem> {
    let (house, person, is_settlement) = verify(context, domain, token)?;
    if is_settlement {
        settlement_mails::stop(context, Some(house), person).await?;
    } else {
        revoke_of(context, house, person).await?;
    }
    Ok(view(context, house, false, is_settlement))
}

fn view(context: &Context, house: HouseId, subscribed: bool, is_settlement: bool) -> UnsubscribeView {
    UnsubscribeView {
        house_id: text::id(house.0),
        house_name: context.seller_of_house(house.0),
        subscribed,
        is_settlement,
    }
}

/// Returns the house, the person, and whether the link is for settlements. A house's domain accepts only the links of
/// that house.
fn verify(context: &Context, domain: Option<HouseId>, token: &str) -> Result<(HouseId, BuyerId, bool), Problem> {
    let unknown = || Problem::new(Code::PERSON_UNKNOWN, "this is not an unsubscribe link");
    let bytes = URL_SAFE_NO_PAD.decode(token).map_err(|_| unknown())?;
    let ([house, person, signature], []) = bytes.as_chunks::<16>() else {
        return Err(unknown());
    };
    let house = HouseId(u128::from_be_bytes(*house));
    let person = BuyerId(u128::from_be_bytes(*person));
    let secrets = &context.config.people;
    let is_signed = |expected: [u8; 16]| bool::from(expected[..].ct_eq(&signature[..]));
    let is_settlement = is_signed(secrets.settlement_stop_signature(house, person));
    let is_news = is_signed(secrets.unsubscribe_signature(house, person));
    if (is_news || is_settlement) && domain.is_none_or(|own| own == house) {
        Ok((house, person, is_settlement))
    } else {
        Err(unknown())
    }
}

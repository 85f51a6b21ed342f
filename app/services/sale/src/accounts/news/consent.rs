//! Request, storage and revocation of a person's consent to the news of a house.
//!
//! The cluster writes and signs the wording, and the client returns both. The stored text is therefore the one that was
//! shown, even if the house was renamed in between, and no caller can store a text of their own.

use api_types::news::{ConsentList, ConsentRequest, ConsentView, NewsOffer, NewsOfferQuery};
use api_types::problem::{Code, Problem};
use base::events::parse_event_id;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use ledger::{BuyerId, Timestamp};
use locale::format::{fill, known};
use people::{Consent, HouseId, PeopleCommand, PeopleOutcome};
use subtle::ConstantTimeEq;

use crate::texts::NewsTexts;

/// The request for consent that the caller should see at an event or a sale phase. It reads only the local replica.
pub async fn offer(
    context: &Context,
    caller: Caller,
    event_id: &str,
    query: NewsOfferQuery,
) -> Result<NewsOffer, Problem> {
    let record = context.event_or_phase(parse_event_id(event_id)?)?;
    let (house, person) = (HouseId(record.organizer), caller.person);
    let stored = stored(context, house, person);
    if !is_verified(&caller) || stored.as_ref().is_some_and(Consent::is_given) {
        return Ok(NewsOffer { request: None });
    }
    let language = query.language;
    let language = language.unwrap_or_else(|| context.language_of(person));
    let name = context.house_of(&record).and_then(|it| known(&it.name));
    let name = name.unwrap_or_else(|| context.seller(&record));
    let wording = fill(NewsTexts::of(language).wording, &[&name]);
    let revoked_at = stored.and_then(|it| it.revoked_at());
    let signature = sign(context, (house, person), revoked_at, &wording);
    let request = Some(ConsentRequest { wording, signature });
    Ok(NewsOffer { request })
}

/// Stores the caller's consent to a request from [`offer`].
///
/// # Errors
/// `FIELD_INVALID` if the request was not written for this caller and house, or the caller has revoked a consent or was
/// erased since.
pub async fn give(context: &Context, caller: Caller, event_id: &str, request: ConsentRequest) -> Result<(), Problem> {
    require_current(context, &caller).await?;
    let record = context.event_or_phase(parse_event_id(event_id)?)?;
    let key = (HouseId(record.organizer), caller.person);
    match check(context, key, &request)? {
        Checked::Given => Ok(()),
        Checked::New { revoked_at } => {
            let outcome = store(context, key, request.wording, revoked_at).await?;
            let refused = |why| rejections::people(why, context.backend.now());
            outcome.map(drop).map_err(refused)
        }
    }
}

/// A valid agreement to a request.
pub(crate) enum Checked {
    /// The person's consent is in force already.
    Given,
    /// With the revocation that it follows.
    New { revoked_at: Option<Timestamp> },
}

/// Refuses callers who cannot agree, and brings the local replica up to date for [`check`].
pub(crate) async fn require_current(context: &Context, caller: &Caller) -> Result<(), Problem> {
    if !is_verified(caller) {
        let detail = "consent needs a session with a verified email address";
        return Err(Problem::new(Code::FORBIDDEN, detail));
    }
    catch_up(context).await
}

pub(crate) fn check(
    context: &Context,
    (house, person): (HouseId, BuyerId),
    request: &ConsentRequest,
) -> Result<Checked, Problem> {
    let revoked_at = match stored(context, house, person) {
        Some(given) if given.is_given() => return Ok(Checked::Given),
        stored => stored.and_then(|it| it.revoked_at()),
    };
    let expected = sign(context, (house, person), revoked_at, &request.wording);
    if !bool::from(expected.as_bytes().ct_eq(request.signature.as_bytes())) {
        let detail = "the signature of this wording; request a new one after a revocation";
        return Err(Problem::field("signature", detail));
    }
    Ok(Checked::New { revoked_at })
}

/// Puts a checked consent into force.
pub(crate) async fn store(
    context: &Context,
    (house, person): (HouseId, BuyerId),
    wording: String,
    revoked_at: Option<Timestamp>,
) -> Result<PeopleOutcome, Problem> {
    let command = PeopleCommand::GiveConsent {
        house,
        person,
        wording,
        revoked_at,
    };
    Ok(Box::pin(context.propose_for(Some(house), None, command)).await?)
}

/// The caller's consents. A session at a house's domain gets only the one for that house.
pub async fn list(context: &Context, caller: Caller) -> Result<ConsentList, Problem> {
    caller.require_all_events()?;
    let stored: Vec<Consent> = read_people(&*context.backend, |people, _| {
        let all = people.consents_of(caller.person);
        let shown = all.filter(|it| caller.house.is_none_or(|house| house == it.house));
        shown.cloned().collect()
    });
    let consents = stored.into_iter().map(|consent| ConsentView {
        house_id: text::id(consent.house.0),
        house_name: context.seller_of_house(consent.house.0),
        agreed_at: consent.is_given().then(|| text::time(consent.at)),
        revoked_at: consent.revoked_at().map(text::time),
        wording: consent.is_given().then_some(consent.wording),
    });
    Ok(ConsentList {
        consents: consents.collect(),
    })
}

/// Revokes the caller's consent to the news of a house.
pub async fn revoke(context: &Context, caller: Caller, house_id: &str) -> Result<(), Problem> {
    caller.require_all_events()?;
    let house = text::parse_id(house_id).map(HouseId);
    let house = house.filter(|house| caller.house.is_none_or(|own| own == *house));
    let house = house.ok_or_else(|| Problem::new(Code::NOT_FOUND, "no such house"))?;
    revoke_of(context, house, caller.person).await
}

/// Proposes nothing without a consent, so repeated requests do not fill the log.
pub(super) async fn revoke_of(context: &Context, house: HouseId, person: BuyerId) -> Result<(), Problem> {
    if is_given(context, house, person).await? {
        let command = PeopleCommand::RevokeConsent { house, person };
        context.propose_people(command).await?;
        // The next page reads the local replica.
        catch_up(context).await?;
    }
    Ok(())
}

/// Whether a consent is in force, including all acknowledged changes.
pub(super) async fn is_given(context: &Context, house: HouseId, person: BuyerId) -> Result<bool, Problem> {
    catch_up(context).await?;
    Ok(stored(context, house, person).is_some_and(|it| it.is_given()))
}

/// An erasure deletes the person's revocations, so it invalidates earlier requests itself.
fn sign(
    context: &Context,
    (house, person): (HouseId, BuyerId),
    revoked_at: Option<Timestamp>,
    wording: &str,
) -> String {
    let erased_at = read_people(&*context.backend, |people, _| people.erased_at(person));
    let (secrets, withdrawn_at) = (&context.config.people, revoked_at.or(erased_at));
    text::hex(&secrets.wording_signature((house, person), withdrawn_at, wording))
}

/// Every session begins with a verified email address. Keys and the tokens of other issuers have none.
fn is_verified(caller: &Caller) -> bool {
    caller.session.is_some()
}

fn stored(context: &Context, house: HouseId, person: BuyerId) -> Option<Consent> {
    read_people(&*context.backend, |people, _| people.consent(house, person).cloned())
}

async fn catch_up(context: &Context) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(())
}

//! Reading and changing the caller's house.

use after_sale::admin_mail::{SensitiveChange, announce};
use api_types::houses::{Face, HouseChange, HouseSummary, HouseView, ShowQuery};
use api_types::problem::{Code, Problem};
use api_types::receipts::Tax;
use base::auth::rights::role_name;
use base::auth::{AuditContext, ChosenHouse, Rights, Task};
use base::houses::logo::measure;
use base::identity::{Caller, Role};
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{CatalogueCommand, CatalogueRejection, DocumentId, EarlierLogo, HOUSE_BYTES_MAX, House, text};
use people::limits::HOUSES_PER_FOUNDER_MAX;
use people::{HouseId, HouseRole};

use super::profile::apply_change;
use super::seller::renew_events;
use crate::tax::read_house_tax;

/// Texts with many ends of lines and quotation marks are longer in JSON.
pub const REQUEST_BYTES_MAX: usize = 2 * HOUSE_BYTES_MAX;

/// The caller's house, and what the caller may do there.
pub async fn show(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    query: ShowQuery,
) -> Result<HouseView, Problem> {
    let rights = context.rights(&caller);
    let house = match query.event_id {
        None => {
            caller.require_all_events()?;
            rights.house_of_member(chosen, Task::Figures)?
        }
        Some(id) => {
            let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id");
            let event = text::parse_event(&id).ok_or_else(unknown)?;
            let record = context.event_to_change(event).await?;
            rights.require(Task::Figures, &record)?;
            HouseId(record.organizer)
        }
    };
    Ok(house_view(context, &rights, house))
}

/// Changes what the house says about itself.
pub async fn change(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    request: HouseChange,
) -> Result<HouseView, Problem> {
    caller.require_all_events()?;
    let rights = context.rights(&caller);
    let house = rights.house(chosen, Task::House)?;
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let known = context.backend.house(house);
    let known = known.map_or(House::default(), |known| (*known).clone());
    if known.name.is_empty() {
        check_houses_founded(context, &caller, house)?;
    }
    let mut content = known.clone();
    apply_change(&request.face, context, &mut content)?;
    if let Some(tax) = &request.tax {
        content.tax = read_house_tax(tax)?;
        let version = catalogue::backend::read_catalogue(&*context.backend, |it| it.version());
        content.declines_tax = content.tax.is_none() && version >= catalogue::version::TAX_DECLINED;
    }
    if content.logo != known.logo || content.logo_colour.is_empty() {
        match logo_colour(context, content.logo).await {
            Ok(colour) => content.logo_colour = colour,
            // A lost file must not block other changes. The next one tries again.
            Err(problem) if content.logo == known.logo => {
                tracing::warn!(code = problem.code().error, "a logo is not measured");
            }
            Err(problem) => return Err(problem),
        }
    }
    if content == known && request.revision == known.revision {
        // An earlier request can have failed after it had saved the house.
        Box::pin(renew_events(context, &audit, house)).await?;
        return Ok(house_view(context, &rights, house));
    }
    if let Some(account) = new_bank_account(&known, &content) {
        // A later revision could become the present one before the command is applied, without a notice.
        if request.revision != known.revision {
            let revision = known.revision;
            return Err(rejections::catalogue(CatalogueRejection::HouseConflict { revision }));
        }
        let change = SensitiveChange::BankAccount(account);
        announce(context, &caller, house, change).await?;
    }
    if content.logo != known.logo && keeps_logos_of(context, house) {
        let (until, logo) = (context.finish_second().await, known.logo);
        content.earlier_logos.push(EarlierLogo { until, logo });
    }
    content.revision = request.revision.saturating_add(1);
    let about = format!("{} {:?}", text::id(house.0), content.name);
    let entry = audit.entry(context, "house.change", about);
    let content = Box::new(content);
    let command = CatalogueCommand::SaveHouse { house, content };
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    // The answer is read from this node's replica.
    context.backend.catch_up(SYSTEM, deadline).await?;
    Box::pin(renew_events(context, &audit, house)).await?;
    Ok(house_view(context, &rights, house))
}

/// The IBAN and the text about the bank account, as far as a change sets new ones.
fn new_bank_account(known: &House, changed: &House) -> Option<String> {
    let iban = |house: &House| house.bank_account.as_ref().map(|it| it.iban.clone());
    let details = |house: &House| locale::format::known(&house.bank_details);
    let new_iban = iban(changed).filter(|_| iban(changed) != iban(known));
    let new_details = details(changed).filter(|_| details(changed) != details(known));
    let parts = Vec::from_iter(new_iban.into_iter().chain(new_details));
    (!parts.is_empty()).then(|| parts.join(", ").replace('\n', ", "))
}

/// The value of [`House::logo_colour`].
async fn logo_colour(context: &Context, logo: Option<DocumentId>) -> Result<String, Problem> {
    let file = match logo {
        Some(id) => context.load_document(id).await?,
        None => None,
    };
    let Some(file) = file.map(|it| it.bytes()) else {
        return Ok(String::new());
    };
    let permit = context.admit_upload(None).await?;
    let measured = permit.read(move || measure(&file)).await?;
    // Browsers show some pictures that the decoder refuses.
    let measured = measured.inspect_err(|error| tracing::warn!(%error, "a logo is not measured"));
    Ok(measured.ok().flatten().map_or(String::new(), |it| it.to_string()))
}

/// Whether a replaced logo is kept for issued documents. A house without events has none.
fn keeps_logos_of(context: &Context, house: HouseId) -> bool {
    let is_own = |_, organizer| organizer == house.0;
    !context.any_events(is_own).is_empty()
}

/// Limits the houses that an organizer gets by leaving them. A house without a name cannot invite, so its founder
/// cannot leave it. Operators can name any house.
fn check_houses_founded(context: &Context, caller: &Caller, house: HouseId) -> Result<(), Problem> {
    let (own, number) = read_people(&*context.backend, |people, _| {
        people.own_house_with_number(caller.person)
    });
    if caller.role == Role::Organizer && own == house && number > HOUSES_PER_FOUNDER_MAX {
        let detail =
            format!("an organizer can found {HOUSES_PER_FOUNDER_MAX} houses; an operator can give this one its name");
        return Err(Problem::new(Code::HOUSES_MAX, detail));
    }
    Ok(())
}

pub(super) fn house_view(context: &Context, rights: &Rights, house: HouseId) -> HouseView {
    let tasks = Task::ALL.into_iter();
    let tasks = tasks.filter(|task| rights.role_includes(*task, house));
    let mut houses = rights.houses().iter();
    let role = houses.find_map(|(known, role)| (*known == house).then_some(*role));
    let known = context.backend.house(house);
    HouseView {
        house_id: text::id(house.0),
        // Operators are no members.
        role: role_name(role.unwrap_or(HouseRole::Everything)).to_owned(),
        may: tasks.map(|task| task.name().to_owned()).collect(),
        limited: rights.is_limited(house),
        revision: known.as_ref().map_or(0, |known| known.revision),
        tax: known.as_ref().and_then(|known| known.tax.as_ref()).map(Tax::of),
        declines_tax: known.as_ref().is_some_and(|known| known.declines_tax),
        tracking_links: known
            .as_ref()
            .map(|known| known.tracking_links.clone())
            .unwrap_or_default(),
        logo_colour: known.as_ref().and_then(|it| locale::format::known(&it.logo_colour)),
        face: known.map_or(Face::default(), |known| Face::of(&known)),
        houses: rights
            .houses()
            .iter()
            .map(|(house, role)| HouseSummary {
                house_id: text::id(house.0),
                name: house_name(context, *house),
                role: role_name(*role).to_owned(),
            })
            .collect(),
    }
}

/// `None` while the house has no name.
pub(super) fn house_name(context: &Context, house: HouseId) -> Option<String> {
    let known = context.backend.house(house)?;
    Some(known.name.clone()).filter(|name| !name.is_empty())
}

//! Tracking links of a house: the names of the sources that are always counted separately.

use api_types::houses::{HouseView, TrackingLinksChange};
use api_types::problem::Problem;
use base::auth::{AuditContext, ChosenHouse, Task};
use base::identity::Caller;
use base::sources::{NAME_PART_BYTES_MAX, SourceName};
use base::{Context, rejections};
use catalogue::backend::SYSTEM;
use catalogue::{CatalogueCommand, CatalogueRejection, House, text};

use super::own::house_view;

pub const TRACKING_LINKS_MAX: usize = 200;
/// While other members change the house.
const TRIES_MAX: u32 = 3;

/// Adds or removes a link. Repeating it changes nothing.
pub async fn change(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    request: TrackingLinksChange,
) -> Result<HouseView, Problem> {
    let rights = context.rights(&caller);
    let house = rights.house(chosen, Task::Sale)?;
    let (deadline, mut tries) = (context.config.limits.deadline, 0);
    loop {
        context.backend.catch_up(SYSTEM, deadline).await?;
        let known = context.backend.house(house);
        let known = known.map_or(House::default(), |known| (*known).clone());
        let tracking_links = changed(known.tracking_links.clone(), &request)?;
        if tracking_links == known.tracking_links {
            return Ok(house_view(context, &rights, house));
        }
        let content = Box::new(House {
            revision: known.revision + 1,
            tracking_links,
            ..known
        });
        let entry = audit.entry(context, "house.tracking_links", text::id(house.0));
        let command = CatalogueCommand::SaveHouse { house, content };
        let committed = context.backend.propose_catalogue(entry, command, deadline);
        tries += 1;
        match committed.await?.outcome {
            Err(CatalogueRejection::HouseConflict { .. }) if tries < TRIES_MAX => {}
            Err(why) => return Err(rejections::catalogue(why)),
            Ok(_) => break,
        }
    }
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(house_view(context, &rights, house))
}

fn changed(mut links: Vec<String>, request: &TrackingLinksChange) -> Result<Vec<String>, Problem> {
    if let Some(name) = request.remove.as_deref().and_then(SourceName::of_link) {
        links.retain(|link| link != name.as_str());
    }
    let Some(text) = &request.add else {
        return Ok(links);
    };
    let name = SourceName::of_link(text).ok_or_else(|| {
        let detail = format!(
            "a name other than `other`, of up to three parts between slashes, each with 1 to {NAME_PART_BYTES_MAX} bytes, \
             at most 8 digits and no @"
        );
        Problem::field("add", detail)
    })?;
    if let Err(at) = links.binary_search_by(|link| link.as_str().cmp(name.as_str())) {
        if links.len() >= TRACKING_LINKS_MAX {
            let detail = format!("a house can have {TRACKING_LINKS_MAX} tracking links; remove one");
            return Err(Problem::field("add", detail).with("max", TRACKING_LINKS_MAX));
        }
        links.insert(at, name.as_str().to_owned());
    }
    Ok(links)
}

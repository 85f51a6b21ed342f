//! Generator of changes of slugs.

use catalogue::{Catalogue, CatalogueCommand, ChangeDetails};

use super::generator::Generator;

/// With few slugs, so that events compete for them, and rarely with an invalid one. `None` without events.
pub fn command(generator: &mut Generator, catalogue: &Catalogue) -> Option<CatalogueCommand> {
    let events: Vec<_> = catalogue.events().collect();
    let known = generator.pick(Some(&events).filter(|it| !it.is_empty())?);
    let mut details = known.details.clone();
    details.is_unlisted = generator.pick(&[false, true]);
    let slug = generator.pick(&["hamlet", "medea", "faust-2"]);
    match generator.mostly(slug, &["", "No slug"]) {
        "" => details.slugs.clear(),
        slug => details.slugs.push(slug.to_owned()),
    }
    Some(CatalogueCommand::ChangeDetails(Box::new(ChangeDetails {
        event: known.plan.event,
        expected: generator.near(known.plan.version),
        name: known.name.clone(),
        venue: known.venue.clone(),
        details,
        is_announced: false,
    })))
}

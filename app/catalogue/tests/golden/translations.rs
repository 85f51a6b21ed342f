//! Examples of an event and a house with translations.

use catalogue::{CatalogueCommand, House, TranslatedText, Translation};
use ledger::EventId;
use ledger::events::Sale;
use people::HouseId;

#[test]
fn translations_wait_for_nodes_that_store_them() {
    for command in commands() {
        assert_eq!(command.min_version(), catalogue::version::TRANSLATIONS);
    }
}

pub fn commands() -> [CatalogueCommand; 2] {
    let translations = vec![TranslatedText {
        original: "Reduced".to_owned(),
        translations: vec![Translation {
            language: "fr".to_owned(),
            text: "Tarif réduit".to_owned(),
        }],
    }];
    let mut record = super::catalogue::record(EventId(16), Sale::Scheduled);
    record.details.translations.clone_from(&translations);
    let content = Box::new(House {
        revision: 1,
        translations,
        ..House::default()
    });
    [
        CatalogueCommand::CreateEvent(Box::new(record)),
        CatalogueCommand::SaveHouse {
            house: HouseId(17),
            content,
        },
    ]
}

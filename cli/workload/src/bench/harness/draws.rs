//! Checks of a waiting room's draw, with the code of `usher verify-draw`.

use api_types::client::calls;
use api_types::queue::ProofDocument;
use http_client::Connection;
use ops::draw::DrawFile;

use super::{Error, send};

/// Repeats the draw from its published file, which must list this number of people.
pub async fn verify_file(connection: &mut Connection, event: &str, people: u64) -> Result<DrawFile, Error> {
    let file = send(connection, &calls::queue_draw(event), "", "the draw's file").await?;
    let file = DrawFile::verify(&*file)?;
    match file.draw.people {
        drawn if drawn == people => Ok(file),
        drawn => Err(Error::Failed(format!(
            "{people} people have joined, and {drawn} were drawn"
        ))),
    }
}

/// Checks that the file gives the person with this proof the position that they were told, counted from 0.
pub fn check_position(file: &DrawFile, proof: &ProofDocument, told: u64) -> Result<(), Error> {
    let drawn = match proof {
        ProofDocument::Beacon(it) => file.person(&it.proof.pseudonym),
        ProofDocument::Secret(_) => None,
    };
    if drawn.map(|it| it.position) == Some(told) {
        Ok(())
    } else {
        Err(Error::Failed(format!(
            "a person was told position {told}, and the draw has {drawn:?}"
        )))
    }
}

//! The file with the generated codes of a phase.

use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::clients::Client;
use base::identity::Caller;
use catalogue::PhaseAccess;
use sale::vouchers::text::generated_code;

use super::tour::Tour;

/// CSV with one column. The codes keep their order when more are generated.
pub async fn file(
    context: &Context,
    caller: Caller,
    Client(client): Client,
    event_id: &str,
    number: &str,
) -> Result<String, Problem> {
    let tour = Tour::authorized(context, &caller, Task::Sale, event_id).await?;
    let Some(PhaseAccess::GeneratedCodes { key, count }) = tour.phase(number)?.details.access else {
        return Err(Problem::new(Code::NOT_FOUND, "this phase has no generated codes"));
    };
    let write = move || {
        let codes = (1..=count).map(|number| generated_code(&key, number));
        codes.fold("code\r\n".to_owned(), |file, code| file + &code + "\r\n")
    };
    context.calculations.run(client, write).await
}

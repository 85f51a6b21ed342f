//! The list of the shop's problems, for its own admins.

use api_types::alarms::{ShopProblemList, ShopProblemsQuery};
use api_types::problem::{Code, Problem};
use base::Context;
use base::identity::Caller;
use locale::Language;
use locale::format::known;

use crate::home::most_common_zone;
use crate::restored::require_shop_admin;

pub async fn list(context: &Context, caller: Caller, query: ShopProblemsQuery) -> Result<ShopProblemList, Problem> {
    require_shop_admin(context, &caller)?;
    let language = parse_language(query.language)?;
    let alarms = context.shop_alarms();
    let problems = alarms.iter().map(|it| after_sale::alarms::view(it, language));
    Ok(ShopProblemList {
        problems: problems.collect(),
        time_zone: known(most_common_zone(&context.any_events(|_, _| true))),
    })
}

/// Reads the query parameter `language`.
pub(crate) fn parse_language(code: Option<String>) -> Result<Language, Problem> {
    let language = code.map_or(Some(Language::EN), |code| Language::parse(&code));
    let unknown = || Problem::new(Code::QUERY_INVALID, "a language of the shop").at("language");
    language.ok_or_else(unknown)
}

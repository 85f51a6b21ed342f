//! The route table: every route of the public HTTP API, declared once.
//!
//! A row gives a route's name, its load class, its access rule and its handler. Path, method and
//! documentation come from the handler's `#[utoipa::path]`. The router, the access check, load shedding and
//! the OpenAPI document all follow from the row, so a route without an access rule does not compile.

use axum::Router;
use axum::middleware::from_fn_with_state;
use http::Method;
use utoipa::OpenApi;
use utoipa::openapi::SecurityRequirement;
use utoipa_axum::router::{OpenApiRouter, UtoipaMethodRouter, UtoipaMethodRouterExt};
use utoipa_axum::routes;
use utoipa_swagger_ui::SwaggerUi;

use crate::auth::access::{
    Access, BUYERS, DOORS, EVENT_READERS, ORDER_FILES, ORDER_READERS, ORGANIZERS, SIGNED_IN,
    TICKET_READERS,
};
use crate::guard::{self, Guard};
use crate::load_class::LoadClass;
use crate::openapi::{Document, add_idempotency_key, complete_answers};
use crate::problem::Problem;
use crate::state::AppState;
use crate::{
    accounts, after_sale, auth, cors, drafts, events, gate, halls, history, houses, idempotency,
    letters, lists, live, mails, office, orders, probes, queue, receipts, reserve, review, standby,
    tickets, vouchers, wallet, webhook,
};

/// A route of the public HTTP API.
pub struct Route {
    /// Label in metrics, logs and traces, and `operationId` in the OpenAPI document. Unique.
    pub name: &'static str,
    /// `GET` routes answer `HEAD` as well.
    pub method: Method,
    /// With parameters in braces: `/api/v1/events/{id}`.
    pub path: String,
    pub class: LoadClass,
    pub access: Access,
    handler: UtoipaMethodRouter<AppState>,
}

impl Route {
    /// Whether [`idempotency::run`] guards the route: every `POST` with which a signed-in caller changes something.
    fn binds_key(&self) -> bool {
        self.method == Method::POST
            && matches!(self.access, Access::Roles(_))
            && !matches!(self.class, LoadClass::Browse | LoadClass::Poll)
            && !idempotency::CHECKED_BY_LEDGER.contains(&self.name)
    }
}

/// All routes, probes included.
#[rustfmt::skip] // one row a line
pub fn routes() -> Vec<Route> {
    use Access::{DevelopmentOnly, PassToken, Public, QueueToken, WebhookSignature};
    use LoadClass::{Browse, Join, Mail, NeverShed, Pay, Poll, Reserve, Webhook};
    let mut routes = vec![
        row("events_list", Browse, Public, routes!(events::browse::list)),
        row("event_create", Reserve, ORGANIZERS, routes!(events::create::create)),
        row("event_change", NeverShed, ORGANIZERS, routes!(events::change::change)),
        row("event_show", Browse, Public, routes!(events::browse::show)),
        row("event_delete", NeverShed, ORGANIZERS, routes!(events::delete::delete)),
        row("seats", Browse, Public, routes!(events::seats::seats)),
        row("seats_change", NeverShed, ORGANIZERS, routes!(office::blocking::change)),
        row("sale_change", NeverShed, ORGANIZERS, routes!(events::sale::change)),
        row("event_refunds", Browse, EVENT_READERS, routes!(events::refunds::refunds)),
        row("event_live", NeverShed, EVENT_READERS, routes!(live::show)),
        row("event_tax", Browse, EVENT_READERS, routes!(receipts::tax::show)),
        row("feed", Browse, EVENT_READERS, routes!(history::feed::feed)),
        row("vouchers_list", Browse, ORGANIZERS, routes!(vouchers::manage::list)),
        row("voucher_create", Reserve, ORGANIZERS, routes!(vouchers::manage::create)),
        row("voucher_change", NeverShed, ORGANIZERS, routes!(vouchers::manage::change)),
        row("voucher_codes", Browse, ORGANIZERS, routes!(vouchers::codes::list)),
        row("voucher_show", Join, Public, routes!(vouchers::offer::show)),
        row("own_events", Browse, EVENT_READERS, routes!(events::own::list)),
        row("orders_find", Browse, ORGANIZERS, routes!(office::find::find)),
        row("office_reserve", Reserve, ORGANIZERS, routes!(office::counter::reserve)),
        row("office_pay", Pay, ORGANIZERS, routes!(office::pay::pay)),
        row("office_release", NeverShed, ORGANIZERS, routes!(office::release::release)),
        row("order_move", NeverShed, ORGANIZERS, routes!(after_sale::moves::create)),
        row("order_split", NeverShed, ORGANIZERS, routes!(office::split::create)),
        row("order_names", NeverShed, ORGANIZERS, routes!(orders::answers::names::change)),
        row("order_print", NeverShed, ORGANIZERS, routes!(tickets::print::create)),
        row("reseating", Browse, ORGANIZERS, routes!(after_sale::reseating::propose)),
        row("order_history", Browse, ORGANIZERS, routes!(office::history::show)),
        row("order_note", NeverShed, ORGANIZERS, routes!(office::order_file::add_note)),
        row("order_note_delete", NeverShed, ORGANIZERS, routes!(office::order_file::remove_note)),
        row("order_mail_address", NeverShed, ORGANIZERS, routes!(office::order_file::set_mail_to)),
        row("takings", Browse, ORGANIZERS, routes!(office::takings::list)),
        row("closings_list", Browse, ORGANIZERS, routes!(office::closings::list)),
        row("till_close", NeverShed, ORGANIZERS, routes!(office::closings::close)),
        row("lists", Browse, ORGANIZERS, routes!(lists::routes::list)),
        row("letter_create", NeverShed, ORGANIZERS, routes!(letters::routes::create)),
        row("letters_list", Poll, ORGANIZERS, routes!(letters::routes::list)),
        row("review_list", Browse, ORGANIZERS, routes!(review::list::list)),
        row("review_decide", NeverShed, ORGANIZERS, routes!(review::decide::decide)),
        row("review_rules", Browse, ORGANIZERS, routes!(review::rules::show)),
        row("review_rules_change", NeverShed, ORGANIZERS, routes!(review::rules::change)),
        row("review_trial", Browse, ORGANIZERS, routes!(review::trial::run)),
        row("draft_create", Reserve, ORGANIZERS, routes!(drafts::create)),
        row("drafts_list", Browse, ORGANIZERS, routes!(drafts::list)),
        row("draft_show", Browse, ORGANIZERS, routes!(drafts::show)),
        row("draft_save", NeverShed, ORGANIZERS, routes!(drafts::save)),
        row("draft_delete", NeverShed, ORGANIZERS, routes!(drafts::delete)),
        row("house_show", Browse, ORGANIZERS, routes!(houses::own::show)),
        row("house_change", NeverShed, ORGANIZERS, routes!(houses::own::change)),
        row("house_of_event", Browse, Public, routes!(houses::public::show)),
        row("members_list", Browse, ORGANIZERS, routes!(houses::members::list)),
        row("member_invite", Mail, ORGANIZERS, routes!(houses::members::invite)),
        row("member_change", NeverShed, ORGANIZERS, routes!(houses::members::change)),
        row("member_remove", NeverShed, ORGANIZERS, routes!(houses::members::remove)),
        row("chart_create", Reserve, ORGANIZERS, routes!(halls::charts::create)),
        row("charts_list", Browse, EVENT_READERS, routes!(halls::charts::list)),
        row("chart_show", Browse, Public, routes!(halls::show::plan)),
        row("chart_map", Browse, Public, routes!(halls::show::map)),
        row("chart_way", Browse, Public, routes!(halls::show::way)),
        row("chart_delete", NeverShed, ORGANIZERS, routes!(halls::charts::delete)),
        row("picture_create", Reserve, ORGANIZERS, routes!(halls::pictures::create)),
        row("picture_show", Browse, Public, routes!(halls::pictures::show)),
        row("queue_document", Poll, Public, routes!(queue::document::document)),
        row("queue_draw", Browse, Public, routes!(queue::draw_file::download)),
        row("queue_draw_submit", Join, Public, routes!(queue::submit_value::submit)),
        row("queue_join", Join, BUYERS, routes!(queue::join::join)),
        row("queue_status", Poll, QueueToken, routes!(queue::status::status)),
        row("queue_proof", Browse, QueueToken, routes!(queue::proof::proof)),
        row("standby_show", Browse, Public, routes!(standby::join::show)),
        row("standby_join", Join, BUYERS, routes!(standby::join::join)),
        row("standby_leave", NeverShed, BUYERS, routes!(standby::join::leave)),
        row("standby_own", Poll, BUYERS, routes!(standby::join::own)),
        row("standby_figures", Browse, EVENT_READERS, routes!(standby::manage::figures)),
        row("standby_change", NeverShed, ORGANIZERS, routes!(standby::manage::change)),
        row("reserve", Reserve, BUYERS, routes!(reserve::reserve)),
        row("orders_list", Poll, BUYERS, routes!(history::lists::orders)),
        row("order_show", Poll, ORDER_READERS, routes!(orders::show::show)),
        row("order_ticket_types", NeverShed, ORDER_FILES, routes!(orders::ticket_types::set)),
        row("order_voucher", NeverShed, BUYERS, routes!(vouchers::use_code::set)),
        row("order_buyer", Reserve, BUYERS, routes!(reserve::change_buyer::change)),
        row("order_answers", Poll, ORDER_READERS, routes!(orders::answers::show)),
        row("order_answers_change", NeverShed, BUYERS, routes!(orders::answers::change)),
        row("order_pay", Pay, BUYERS, routes!(orders::pay::pay)),
        row("order_pay_resume", Pay, BUYERS, routes!(orders::pay::resume)),
        row("order_pay_abandon", Pay, BUYERS, routes!(orders::pay::abandon)),
        row("order_cancel", NeverShed, BUYERS, routes!(orders::cancel::cancel)),
        row("order_refund", NeverShed, ORGANIZERS, routes!(orders::refund::refund)),
        row("order_tickets_pdf", Browse, ORDER_FILES, routes!(mails::routes::pdf)),
        row("order_calendar", Browse, ORDER_FILES, routes!(mails::routes::calendar)),
        row("order_receipts", Poll, ORDER_READERS, routes!(receipts::routes::list)),
        row("order_receipt_pdf", Browse, ORDER_READERS, routes!(receipts::routes::pdf)),
        row("order_receipt_xml", Browse, ORDER_READERS, routes!(receipts::routes::structured)),
        row("order_invoice_address", NeverShed, ORDER_FILES, routes!(receipts::address::change)),
        row("order_mail", Mail, ORDER_FILES, routes!(mails::routes::send)),
        row("tickets_list", Poll, BUYERS, routes!(history::lists::tickets)),
        row("ticket_show", Poll, TICKET_READERS, routes!(tickets::show::show)),
        row("ticket_qr", Browse, TICKET_READERS, routes!(tickets::show::qr)),
        row("ticket_history", Browse, ORDER_FILES, routes!(tickets::history::show)),
        row("ticket_offers_list", Poll, BUYERS, routes!(after_sale::offers::list)),
        row("ticket_offer_create", Mail, BUYERS, routes!(after_sale::offers::create)),
        row("ticket_offer_withdraw", NeverShed, BUYERS, routes!(after_sale::offers::withdraw)),
        row("ticket_offer_accept", NeverShed, BUYERS, routes!(after_sale::offers::accept)),
        row("credit_list", Poll, BUYERS, routes!(after_sale::credit::list)),
        row("order_credit", NeverShed, BUYERS, routes!(after_sale::credit::spend)),
        row("ticket_return", NeverShed, BUYERS, routes!(after_sale::returns::create)),
        row("ticket_resale_create", NeverShed, BUYERS, routes!(after_sale::resales::create)),
        row("ticket_resale_withdraw", NeverShed, BUYERS, routes!(after_sale::resales::withdraw)),
        row("ticket_apple_wallet", Browse, ORDER_FILES, routes!(wallet::files::apple_ticket)),
        row("ticket_google_wallet", Browse, ORDER_FILES, routes!(wallet::files::google_ticket)),
        row("order_apple_wallet", Browse, ORDER_FILES, routes!(wallet::files::apple_order)),
        row("wallet_pass_show", Poll, PassToken, routes!(wallet::updates::latest)),
        row("wallet_passes_updated", Poll, Public, routes!(wallet::updates::updated)),
        row("wallet_device_add", Poll, PassToken, routes!(wallet::updates::register)),
        row("wallet_device_remove", Poll, PassToken, routes!(wallet::updates::unregister)),
        row("wallet_device_log", Browse, Public, routes!(wallet::updates::log)),
        row("ticket_renew", NeverShed, ORDER_FILES, routes!(tickets::renew::renew)),
        row("gate_setup_create", NeverShed, ORGANIZERS, routes!(gate::setups::create)),
        row("gate_scanners_list", Browse, ORGANIZERS, routes!(gate::scanners::list)),
        row("gate_scanner_revoke", NeverShed, ORGANIZERS, routes!(gate::scanners::revoke)),
        row("gate_old_codes_refuse", NeverShed, ORGANIZERS, routes!(gate::old_codes::refuse)),
        row("gate_device_create", Join, Public, routes!(gate::devices::create)),
        row("gate_event", Poll, DOORS, routes!(gate::event::show)),
        row("gate_tickets", Browse, DOORS, routes!(gate::tickets::list)),
        row("gate_scans", NeverShed, DOORS, routes!(gate::scans::record)),
        row("gate_changes", Poll, DOORS, routes!(gate::changes::list)),
        row("gate_search", Poll, DOORS, routes!(gate::search::find)),
        row("attendance", Browse, EVENT_READERS, routes!(gate::attendance::show)),
        row("attendees", Browse, ORGANIZERS, routes!(gate::attendees::list)),
        row("imported_tickets_create", Reserve, ORGANIZERS, routes!(gate::imported::create)),
        row("imported_tickets_delete", NeverShed, ORGANIZERS, routes!(gate::imported::delete)),
        row("ticket_keys", Browse, Public, routes!(tickets::show::keys)),
        row("webhook", Webhook, WebhookSignature, routes!(webhook::webhook)),
        row("code_request", Join, Public, routes!(accounts::codes::request)),
        row("session_start", Join, Public, routes!(accounts::sessions::start)),
        row("passkey_sign_in_options", Poll, Public, routes!(accounts::passkeys::sign_in_options)),
        row("passkey_sign_in", Join, Public, routes!(accounts::passkeys::sign_in)),
        row("passkey_add_options", Poll, SIGNED_IN, routes!(accounts::passkeys::add_options)),
        row("passkey_add", Poll, SIGNED_IN, routes!(accounts::passkeys::add)),
        row("passkey_remove", NeverShed, SIGNED_IN, routes!(accounts::passkeys::remove)),
        row("session_renew", Poll, Public, routes!(accounts::sessions::renew)),
        row("me_show", Poll, SIGNED_IN, routes!(accounts::me::show)),
        row("me_change", Poll, SIGNED_IN, routes!(accounts::me::change)),
        row("me_data", Browse, SIGNED_IN, routes!(accounts::me::data)),
        row("me_erase", NeverShed, SIGNED_IN, routes!(accounts::me::erase)),
        row("sign_out", NeverShed, SIGNED_IN, routes!(accounts::me::sign_out)),
        row("sign_out_everywhere", NeverShed, SIGNED_IN, routes!(accounts::me::sign_out_everywhere)),
        row("dev_token", Join, DevelopmentOnly, routes!(auth::issue::dev_token)),
        row("dev_mails", Browse, DevelopmentOnly, routes!(accounts::dev_mails::list)),
    ];
    routes.extend(probes());
    routes
}

/// Health probes. The operators' listener serves them as well.
fn probes() -> [Route; 2] {
    let probe = |name, handler| row(name, LoadClass::Probe, Access::Public, handler);
    [
        probe("livez", routes!(probes::livez)),
        probe("readyz", routes!(probes::readyz)),
    ]
}

fn row(
    name: &'static str,
    class: LoadClass,
    access: Access,
    mut handler: UtoipaMethodRouter<AppState>,
) -> Route {
    let (path, item) = handler
        .1
        .paths
        .iter_mut()
        .next()
        .expect("`routes!` documents its handler");
    let operations = [
        (Method::GET, &mut item.get),
        (Method::POST, &mut item.post),
        (Method::PATCH, &mut item.patch),
        (Method::DELETE, &mut item.delete),
    ];
    let (method, operation) = operations
        .into_iter()
        .find_map(|(method, operation)| Some((method, operation.as_mut()?)))
        .expect("every handler has one of these methods");
    operation.operation_id = Some(name.to_owned());
    complete_answers(operation);
    if method == Method::POST && access != Access::WebhookSignature {
        add_idempotency_key(operation);
    }
    // An empty list states that the route is public.
    let schemes = access.security_scheme().into_iter();
    let schemes = schemes.map(|scheme| SecurityRequirement::new(scheme, [""; 0]));
    operation.security = Some(schemes.collect());
    Route {
        name,
        method,
        path: path.clone(),
        class,
        access,
        handler,
    }
}

/// The public HTTP API with its documentation at `/docs` and `/openapi.json`.
pub fn router(state: AppState) -> Router {
    let metrics = state.config.public_metrics;
    let metrics = metrics.then(|| metrics_route(LoadClass::Browse));
    let served = routes()
        .into_iter()
        .filter(|route| state.config.dev || route.access != Access::DevelopmentOnly)
        .chain(metrics);
    let (router, document) = guarded(&state, served).split_for_parts();
    let undocumented = |name| {
        let guard = undocumented(&state, name, LoadClass::Browse);
        from_fn_with_state(guard, guard::run)
    };
    let docs: Router<AppState> = SwaggerUi::new("/docs")
        .url("/openapi.json", document)
        .into();
    let unknown = axum::routing::any(guard::unknown).layer(undocumented("unknown"));
    let router = router
        .merge(docs.layer(undocumented("docs")))
        .fallback_service(unknown.with_state(state.clone()))
        .with_state(state.clone());
    cors::allow(router, &state.config.allowed_origins)
}

/// For connections above a limit of the listener: answers health probes, and everything else with `refusal`.
pub fn refusing_router(state: AppState, refusal: Problem) -> Router {
    let (router, _) = guarded(&state, probes()).split_for_parts();
    let guard = undocumented(&state, "refused", LoadClass::Probe);
    let refuse = axum::routing::any(move || std::future::ready(refusal))
        .layer(from_fn_with_state(guard, guard::run));
    let router = router.fallback_service(refuse).with_state(state.clone());
    cors::allow(router, &state.config.allowed_origins)
}

/// The guard of a route that is not in the OpenAPI document.
fn undocumented(state: &AppState, route: &'static str, class: LoadClass) -> Guard {
    Guard {
        state: state.clone(),
        route,
        method: Method::GET,
        class,
        access: Access::Public,
    }
}

fn metrics_route(class: LoadClass) -> Route {
    let handler = routes!(probes::metrics);
    row("metrics", class, Access::Public, handler)
}

/// Probes and metrics for the operators' listener.
pub fn admin_router(state: AppState) -> Router {
    let metrics = metrics_route(LoadClass::NeverShed);
    let served = probes().into_iter().chain([metrics]);
    let (router, _) = guarded(&state, served).split_for_parts();
    router.with_state(state)
}

fn guarded(state: &AppState, routes: impl IntoIterator<Item = Route>) -> OpenApiRouter<AppState> {
    let router = OpenApiRouter::with_openapi(Document::openapi());
    routes.into_iter().fold(router, |router, route| {
        let binds_key = route.binds_key();
        let guard = Guard {
            state: state.clone(),
            route: route.name,
            method: route.method,
            class: route.class,
            access: route.access,
        };
        let handler = match binds_key {
            true => route
                .handler
                .layer(from_fn_with_state(state.clone(), idempotency::run)),
            false => route.handler,
        };
        router.routes(handler.layer(from_fn_with_state(guard, guard::run)))
    })
}

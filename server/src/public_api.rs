//! The public API's context and router, from a node's settings. They are the same in every role.

use std::sync::Arc;

use api::AppState;
use axum::Router;
use axum::http::HeaderValue;
use base::config::{ApiConfig, Shop};
use base::origin::Origin;
use base::{Context, SaleContext};
use catalogue::backend::{Backend, SaleBackend};

use crate::config::{Config, ConfigError};
use crate::providers::Providers;
use crate::run::RunError;

pub(crate) fn context(config: &Config, backend: Arc<dyn Backend>, providers: &Providers) -> Result<Context, RunError> {
    let config = with_providers(config, providers)?;
    Context::new(backend, config, providers.payments.clone()).map_err(RunError::Failed)
}

pub(crate) fn front_context(
    config: &Config,
    backend: Arc<dyn SaleBackend>,
    providers: &Providers,
) -> Result<SaleContext, RunError> {
    let config = with_providers(config, providers)?;
    SaleContext::of_front(backend, config, providers.payments.clone()).map_err(RunError::Failed)
}

fn with_providers(config: &Config, providers: &Providers) -> Result<ApiConfig, ConfigError> {
    // A front has no mail server of its own, but its pages offer what the core nodes send.
    let sends_mail = providers.mail.is_some() || config.mail.is_some() || config.dev;
    let mut api_config = api_config(config, sends_mail)?;
    api_config.archive.delivers_mail = providers.mail.is_some();
    let limits = config.mail.as_ref().map(|mail| mail.limits());
    api_config.mail_limits = providers.mail.as_ref().map(|_| limits.unwrap_or_default());
    api_config.human_check = providers.human_check.clone();
    api_config.wallets = providers.wallets.clone();
    #[cfg(not(madsim))]
    {
        api_config.old_shop = crate::old_shop::probe(config);
    }
    Ok(api_config)
}

/// The simulator opens no page, so it is built without them.
#[cfg(madsim)]
pub(crate) fn router(api: &AppState, _: &Config) -> Router {
    api::router(api.clone())
}

/// The HTTP API and the pages.
#[cfg(not(madsim))]
pub(crate) fn router(api: &AppState, config: &Config) -> Router {
    let shop = web::shop::ShopConfig {
        public_url: config.public_url.clone(),
        has_tls: config.https.is_some() || config.acme.is_some(),
        name: config.shop_name.as_str().into(),
        // With a mail server, mails are not shown to developers.
        dev_mailbox: config.dev && config.mail.is_none(),
    };
    web_back_office::router(api.clone(), shop)
}

pub(crate) fn api_config(config: &Config, sends_mail: bool) -> Result<ApiConfig, ConfigError> {
    let origin = config.origin_cluster_id().to_string();
    let mut api_config = ApiConfig::from_secret(&origin, &config.root_secret()?, config.dev);
    api_config.present_cluster = config.cluster_id.to_string();
    api_config.shop = Shop {
        name: config.shop_name.clone(),
        // For links in mails. Developers open the shop at the node itself.
        public_url: (config.public_url.is_some() || config.dev).then(|| config.shop_url()),
        domains: config.house_domains()?.into(),
        sends_mail,
        legal: config.legal.checked()?.into(),
    };
    api_config.providers = config.identity_providers()?;
    api_config.client_limits = config.client_limits()?;
    api_config.webhook_destinations = config.webhooks.destinations()?;
    api_config.mail_domains = config.mail_domains.checked()?.into();
    api_config.challenge = config.challenge;
    api_config.archive.after_days = config.archive.after_days;
    let origin = |text: &String| {
        let origin = Origin::parse(text).expect("it was validated");
        HeaderValue::try_from(origin.to_string()).expect("an origin is ASCII")
    };
    api_config.public_metrics = config.public_metrics || config.dev;
    api_config.allowed_origins = config.allowed_origins.iter().map(origin).collect();
    api_config.limits.streams_max = config.listener.streams_max;
    #[cfg(not(madsim))]
    crate::process_limits::fit_limits(&mut api_config, &config.listener);
    Ok(api_config)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::tests::with_lines;

    /// Identity and payment providers know the shop's address as it is written, and browsers leave the default port
    /// out.
    #[test]
    fn a_default_port_stays_in_links_and_is_ignored_where_origins_are_compared() {
        let config = with_lines(
            "public_url = 'https://tickets.example:443'\nallowed_origins = ['https://a.example:443', 'http://b.example:8080']",
        );
        config.validate().expect("valid");
        let api = api_config(&config, false).expect("valid");
        assert_eq!(api.allowed_origins, ["https://a.example", "http://b.example:8080"]);
        assert_eq!(api.shop.public_url.as_deref(), Some("https://tickets.example:443"));
        assert!(config.is_shop_at("https://tickets.example"));
        assert!(!config.is_shop_at("https://tickets.example:8443"));
    }
}

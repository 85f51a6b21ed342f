//! The HTTP connections to Adyen's Checkout API and to its server of reports.

use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use service_client::{Client, Error, Limits, Request, system_trust};

use super::{AdyenRequest, AdyenServer, NAME, connect_adyen};
use crate::settings::Provider;
use crate::{AccountMode, PaymentGateway, ProviderSettings, SettingError};

pub(crate) const PROVIDER: Provider = Provider {
    name: NAME,
    dashboard: Some(("Adyen", "https://ca-live.adyen.com/")),
    open,
};

const TEST_URL: &str = "https://checkout-test.adyen.com";
const CHECKOUT_LIMITS: Limits = Limits {
    deadline: Duration::from_secs(20),
    // All shards that this node leads share this limit.
    calls_max: 256,
    answer_bytes_max: 1 << 20,
};
const REPORT_LIMITS: Limits = Limits {
    deadline: Duration::from_mins(5),
    calls_max: 2,
    // About a million payments.
    answer_bytes_max: 256 << 20,
};

struct Servers {
    checkout: Client,
    /// The path of the setting `payments.url`, which precedes the path of each Checkout API request. It is `/checkout`
    /// for live accounts.
    prefix: String,
    reports: Client,
    mode: AccountMode,
}

fn open(settings: &ProviderSettings) -> Result<Arc<dyn PaymentGateway>, SettingError> {
    let client = |field, url: &str, limits| {
        let wrong = |why: String| SettingError::new(field, why);
        let uri = url.parse::<http::Uri>();
        let uri = uri.map_err(|_| wrong("is not a URL".to_owned()))?;
        let tls = system_trust(None).map_err(wrong)?;
        let client = Client::new(&uri, &tls, limits).map_err(wrong)?;
        Ok::<_, SettingError>((client, uri))
    };
    let url = settings.url.as_deref().unwrap_or(TEST_URL);
    let (checkout, uri) = client("payments.url", url, CHECKOUT_LIMITS)?;
    let is_live = uri.host().is_some_and(|it| it.contains("checkout-live."));
    let prefix = uri.path().trim_end_matches('/');
    if is_live && prefix != "/checkout" {
        let why = "must be https://PREFIX-checkout-live.adyenpayments.com/checkout";
        return Err(SettingError::new("payments.url", why));
    }
    let report_url = match &settings.adyen.report_url {
        Some(url) => url,
        None if is_live => "https://ca-live.adyen.com",
        None if url.starts_with(TEST_URL) => "https://ca-test.adyen.com",
        None => url,
    };
    let servers = Servers {
        checkout,
        prefix: prefix.to_owned(),
        reports: client("payments.report_url", report_url, REPORT_LIMITS)?.0,
        mode: match uri.host() {
            _ if is_live => AccountMode::Live,
            host if host == TEST_URL.strip_prefix("https://") => AccountMode::Test,
            _ => AccountMode::Unstated,
        },
    };
    connect_adyen(settings, Box::new(servers))
}

impl AdyenServer for Servers {
    fn mode(&self) -> AccountMode {
        self.mode
    }

    fn send<'a>(&'a self, request: AdyenRequest<'a>) -> BoxFuture<'a, Option<(u16, Vec<u8>)>> {
        async move {
            let (client, prefix) = if request.is_report {
                (&self.reports, "")
            } else {
                (&self.checkout, &*self.prefix)
            };
            let request = Request {
                method: request.method,
                path: &format!("{prefix}{}", request.path),
                headers: request.headers,
                body: request.body,
            };
            // Adyen may have closed an idle connection. Every call that changes something has an idempotency key.
            let answer = match client.call(&request).await {
                Err(Error::Broken { .. }) => client.call(&request).await,
                answer => answer,
            };
            answer.ok().map(|answer| (answer.status, answer.body))
        }
        .boxed()
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        self.checkout.probe().boxed()
    }
}

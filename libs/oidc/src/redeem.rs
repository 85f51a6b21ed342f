//! The request that exchanges a code for tokens (RFC 6749 §4.1.3).

use std::sync::atomic::Ordering;

use serde::Deserialize;

use crate::client_auth::Method;
use crate::fetch::{ACCEPT_JSON, Configuration};
use crate::{Provider, SignInError};

pub(crate) struct Tokens {
    pub(crate) id_token: String,
    pub(crate) access_token: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Answer {
    id_token: Option<String>,
    access_token: Option<String>,
    error: Option<String>,
    error_description: Option<String>,
}

impl Answer {
    /// The provider has refused the client, before it looked at the code. The code can be sent again.
    fn is_about_the_client(&self, status: u16) -> bool {
        status == 401 || self.error.as_deref() == Some("invalid_client")
    }

    fn refusal(self, status: u16) -> SignInError {
        let error = self.error.unwrap_or_else(|| format!("status {status}"));
        let description = self.error_description.unwrap_or_default();
        let description: String = description.chars().take(300).collect();
        SignInError::Refused(format!("{error} {description:?}"))
    }
}

impl Provider {
    /// `fields` are those of the form, without the client's own.
    pub(crate) async fn redeem(
        &self,
        configuration: &Configuration,
        fields: &[(&str, &str)],
        now_s: u64,
    ) -> Result<Tokens, SignInError> {
        let endpoint = &configuration.token_endpoint;
        let (settings, network) = (&self.settings, &self.network);
        let secret = settings.client_secret.as_ref();
        let secret = secret.map(|secret| secret.at(&settings.client_id, self.issuer.as_str(), now_s));
        let announced = configuration.token_endpoint_auth_methods_supported.as_deref();
        let mut methods = match secret {
            Some(_) => Method::of_provider(announced),
            None => vec![Method::None],
        };
        if network.wants_secret_in_form.load(Ordering::Relaxed) {
            methods.reverse();
        }
        let mut refusal = SignInError::Unavailable(format!(
            "{endpoint}: the provider accepts a client secret neither in a header nor in the form"
        ));
        for method in methods {
            let client_secret = secret.as_deref().unwrap_or_default();
            let (authorization, form) = method.request(&settings.client_id, client_secret, fields);
            let mut headers = vec![ACCEPT_JSON];
            headers.extend(authorization.as_deref().map(|value| ("Authorization", value)));
            let (status, body) = network.exchange(endpoint, Some(&form), &headers).await?;
            let answer: Answer = serde_json::from_slice(&body)
                .map_err(|_| SignInError::Unavailable(format!("{endpoint}: status {status}")))?;
            if let Some(id_token) = answer.id_token {
                let in_form = method == Method::Post;
                network.wants_secret_in_form.store(in_form, Ordering::Relaxed);
                let access_token = answer.access_token;
                return Ok(Tokens { id_token, access_token });
            }
            let is_about_the_client = answer.is_about_the_client(status);
            refusal = answer.refusal(status);
            if !is_about_the_client {
                break;
            }
        }
        Err(refusal)
    }
}

//! The authorization code flow (OpenID Connect Core 1.0 §3.1) with PKCE.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, PercentEncode, utf8_percent_encode};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::claims::Profile;
use crate::client_secret::ClientSecret;
use crate::{Identity, Provider, SignInError, TokenError};

/// What RFC 3986 §2.3 leaves as it is.
const RESERVED: AsciiSet = NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

/// What a browser has to bring back from the provider. It has to be kept secret from others until then.
#[derive(Clone, Serialize, Deserialize)]
pub struct Login {
    /// Returned by the provider in the query. It ties the answer to the browser that began.
    pub state: String,
    nonce: String,
    /// Proves that the one who redeems the code also requested it.
    verifier: String,
}

impl Login {
    /// `random` must come from a cryptographic source.
    pub fn new(random: &[u8; 96]) -> Self {
        let text = |part: &[u8]| URL_SAFE_NO_PAD.encode(part);
        Self {
            state: text(&random[..32]),
            nonce: text(&random[32..64]),
            verifier: text(&random[64..]),
        }
    }
}

impl Provider {
    /// The provider's page to which the browser has to be sent. The provider sends it back to `redirect_uri`.
    pub async fn login_url(&self, login: &Login, redirect_uri: &str) -> Result<String, SignInError> {
        let configuration = self.configuration().await?;
        let endpoint = configuration.authorization_endpoint;
        let challenge = URL_SAFE_NO_PAD.encode(Sha256::digest(&login.verifier));
        // Apple knows no `profile`, and refuses unknown scopes. Lists without the address name special scopes only.
        let known = configuration.scopes_supported.unwrap_or_default();
        let knows = |name: &str| known.iter().any(|scope| scope == name);
        let scope = if knows("email") && !knows("profile") {
            "openid email"
        } else {
            "openid email profile"
        };
        let mut fields = vec![
            ("response_type", "code"),
            ("client_id", &self.settings.client_id),
            ("redirect_uri", redirect_uri),
            ("scope", scope),
            ("state", &login.state),
            ("nonce", &login.nonce),
            ("code_challenge", &challenge),
            // Providers that do not know PKCE ignore it. The nonce protects the code as well.
            ("code_challenge_method", "S256"),
        ];
        if matches!(self.settings.client_secret, Some(ClientSecret::Apple(_))) {
            // Apple demands it of everyone who asks for an address.
            fields.push(("response_mode", "form_post"));
        }
        let query = form(&fields);
        let separator = if endpoint.contains('?') { '&' } else { '?' };
        Ok(format!("{endpoint}{separator}{query}"))
    }

    /// Exchanges the code that the browser has brought back for the person's identity. The caller has compared the
    /// state.
    pub async fn finish(
        &self,
        login: &Login,
        code: &str,
        redirect_uri: &str,
        now_s: u64,
    ) -> Result<Identity, SignInError> {
        let configuration = self.configuration().await?;
        let fields = [
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", redirect_uri),
            ("code_verifier", &login.verifier),
        ];
        let tokens = self.redeem(&configuration, &fields, now_s).await?;
        let token = tokens.id_token;
        let verify = || self.claims(&token, Some(&login.nonce), now_s);
        let claims = match verify() {
            Err(TokenError::KeyUnknown) => {
                self.refresh_keys().await?;
                verify()?
            }
            verified => verified?,
        };
        let mut profile = claims.profile;
        // With an access token, the claims may be at this endpoint only (§5.4). Okta's tokens have the address without
        // `email_verified`.
        let is_incomplete = !profile.has_email() || profile.is_email_verified().is_none() && !self.trust().addresses;
        if is_incomplete
            && let Some(endpoint) = configuration.userinfo_endpoint
            && let Some(access_token) = tokens.access_token
        {
            let info = self.user_info(&endpoint, &access_token, &claims.sub);
            profile = profile.completed_with(info.await?);
        }
        Ok(self.identity(profile, claims.exp.0))
    }

    /// Claims that are not in the token (OpenID Connect Core 1.0 §5.3).
    async fn user_info(&self, endpoint: &str, access_token: &str, subject: &str) -> Result<Profile, SignInError> {
        #[derive(Deserialize)]
        struct UserInfo {
            sub: String,
            #[serde(flatten)]
            profile: Profile,
        }
        let authorization = format!("Bearer {access_token}");
        let headers = [("Authorization", authorization.as_str())];
        let (status, body) = self.network.exchange(endpoint, None, &headers).await?;
        let wrong = |why: String| SignInError::Unavailable(format!("{endpoint}: {why}"));
        let info: UserInfo = serde_json::from_slice(&body).map_err(|_| wrong(format!("status {status}")))?;
        // The answer could be about another person (§5.3.2).
        if info.sub == subject {
            Ok(info.profile)
        } else {
            Err(wrong("the answer is about another subject".to_owned()))
        }
    }
}

/// `application/x-www-form-urlencoded`, which is also valid in a query.
pub(crate) fn form(fields: &[(&str, &str)]) -> String {
    let fields = fields.iter().map(|(name, value)| format!("{name}={}", escape(value)));
    fields.collect::<Vec<_>>().join("&")
}

pub(crate) fn escape(text: &str) -> PercentEncode<'_> {
    utf8_percent_encode(text, &RESERVED)
}

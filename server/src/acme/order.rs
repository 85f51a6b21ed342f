//! One order of a certificate for one host, validated by HTTP-01.

use std::sync::Arc;
use std::time::Duration;

use instant_acme::{
    Account, AuthorizationStatus, ChallengeStatus, ChallengeType, Error, Identifier, Key, NewOrder, Order, OrderStatus,
    Problem, RetryPolicy,
};
use rustls::ClientConfig;
use rustls::pki_types::PrivatePkcs8KeyDer;
use tokio::sync::Mutex;

use super::certificate::{Certificate, new_request};
use super::client::AcmeClient;
use super::failure::Cause;
use super::hosts::{Challenge, Host};
use super::store::Store;
use crate::config::{AcmeSettings, ConfigError, read_optional};

/// For the validation, and again for the issuance.
const POLLING: RetryPolicy = RetryPolicy::new()
    .initial_delay(Duration::from_millis(250))
    .backoff(1.5)
    .timeout(Duration::from_secs(120));

/// The certificate authority of the settings.
pub(super) struct Authority {
    pub(super) settings: AcmeSettings,
    tls: Arc<ClientConfig>,
    /// Locked while the account is looked up, so that concurrent orders create one key and one account.
    store: Mutex<Store>,
}

impl Authority {
    pub(super) fn new(settings: &AcmeSettings, store: Store) -> Result<Self, ConfigError> {
        let field = "acme.ca";
        let ca = read_optional(field, settings.ca.as_deref())?;
        let tls = service_client::system_trust(ca.as_deref());
        Ok(Self {
            settings: settings.clone(),
            tls: tls.map_err(|reason| ConfigError::Field { field, reason })?,
            store: Mutex::new(store),
        })
    }

    pub(super) fn client(&self) -> AcmeClient {
        AcmeClient::new(self.tls.clone())
    }

    /// Orders a certificate with a new key. The caller removes the challenge from the host's state.
    pub(super) async fn order(&self, client: &AcmeClient, host: &Host) -> Result<Certificate, Cause> {
        let cause = |error| cause_of(error, client);
        let account = self.account(client).await?;
        let names = [Identifier::Dns(host.name.clone())];
        let order = account.new_order(&NewOrder::new(&names)).await;
        let mut order = order.map_err(cause)?;
        offer_challenge(&mut order, host).await.map_err(cause)?;
        match order.poll_ready(&POLLING).await {
            Ok(OrderStatus::Ready) => {}
            Ok(_) => {
                let problem = validation_problem(&mut order).await.map_err(cause)?;
                let unexplained = || Cause::Unexpected("the order is invalid".to_owned());
                return Err(problem.map_or_else(unexplained, Cause::Validation));
            }
            // The answer was no refusal, so this is the order's own error.
            Err(Error::Api(problem)) if client.last_status().is_some_and(|it| it.is_success()) => {
                let exact = validation_problem(&mut order).await.map_err(cause)?;
                return Err(Cause::Validation(exact.unwrap_or(problem)));
            }
            Err(error) => return Err(cause(error)),
        }
        let request = new_request(&host.name);
        let (key, request) = request.map_err(|why| Cause::Unexpected(why.to_string()))?;
        order.finalize_csr(request.der()).await.map_err(cause)?;
        let chain = order.poll_certificate(&POLLING).await.map_err(cause)?;
        Certificate::parse(key.serialize_pem() + &chain)
            .map_err(|why| Cause::Unexpected(format!("its certificate cannot be used: {why}")))
    }

    /// The authority returns the account of a key that it has seen before, and otherwise creates one (RFC 8555 §7.3.1).
    /// This accepts its terms of service.
    async fn account(&self, client: &AcmeClient) -> Result<Account, Cause> {
        let cause = |error| cause_of(error, client);
        let store = self.store.lock().await;
        let der = store.account_key();
        let der = PrivatePkcs8KeyDer::from(der.map_err(|why| Cause::File(why.to_string()))?);
        let key = Key::from_pkcs8_der(der.clone_key());
        let key = key.map_err(|why| Cause::File(format!("account.key: {why}")))?;
        let builder = Account::builder_with_http(Box::new(client.clone()));
        let found = builder.create_from_key((key, der.into()), self.settings.directory.clone());
        Ok(found.await.map_err(cause)?.0)
    }
}

/// Publishes the answer to the challenge and asks for its validation, unless an earlier validation still counts.
async fn offer_challenge(order: &mut Order, host: &Host) -> Result<(), Error> {
    let mut authorizations = order.authorizations();
    let authorization = authorizations.next().await;
    let mut authorization = authorization.ok_or("the order's authorization")??;
    if authorization.status != AuthorizationStatus::Pending {
        return Ok(());
    }
    let challenge = authorization.challenge(ChallengeType::Http01);
    let mut challenge = challenge.ok_or(Error::Unsupported("HTTP-01 challenges"))?;
    let offered = Challenge {
        token: challenge.token.clone(),
        answer: challenge.key_authorization().as_str().to_owned(),
    };
    host.update(|state| state.challenge = Some(offered));
    // An authority may return an interrupted order again, whose validation has begun.
    if challenge.status == ChallengeStatus::Pending {
        challenge.set_ready().await?;
    }
    Ok(())
}

/// The reason why the validation of an invalid order has failed, which is recorded at its challenge.
async fn validation_problem(order: &mut Order) -> Result<Option<Problem>, Error> {
    let mut authorizations = order.authorizations();
    let authorization = authorizations.next().await;
    let mut authorization = authorization.ok_or("the order's authorization")??;
    let challenges = &authorization.refresh().await?.challenges;
    Ok(challenges.iter().find_map(|it| it.error.clone()))
}

fn cause_of(error: Error, client: &AcmeClient) -> Cause {
    match (error, client.last_status()) {
        (Error::Api(problem), _) => Cause::of_refusal(problem),
        (Error::Other(why), _) if why.is::<service_client::Error>() => Cause::Unreachable(why.to_string()),
        (Error::Json(_), Some(status)) => Cause::Unexpected(format!("its answer with the status {status} is not ACME")),
        (error, _) => Cause::Unexpected(error.to_string()),
    }
}

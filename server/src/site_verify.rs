//! Services that recognize people and have the interface `siteverify`: Cloudflare Turnstile, hCaptcha, reCAPTCHA.

use std::time::Duration;

use axum::http::Uri;
use base::config::human_check::{Attempt, HumanCheck, Widget};
use futures::future::BoxFuture;
use serde::Deserialize;
use service_client::{Answer, Client, Error, FORM, Limits, Request, system_trust};

use crate::config::{ConfigError, SiteVerifySettings, read_optional};
use crate::sent_answers::{Fate, SentAnswers};

const LIMITS: Limits = Limits {
    calls_max: 64,
    ..Limits::with_deadline(Duration::from_secs(5))
};
/// Errors of an answer that the service has judged before: of Turnstile and reCAPTCHA, and two of hCaptcha.
const USED: [&str; 3] = [
    "timeout-or-duplicate",
    "already-seen-response",
    "invalid-or-already-seen-response",
];

/// Without `Debug`, because it contains a secret.
pub struct SiteVerify {
    widget: Widget,
    secret: String,
    /// Path and query of the interface.
    path: String,
    client: Client,
    sent: SentAnswers,
}

#[derive(Deserialize)]
struct Verdict {
    success: bool,
    #[serde(default, rename = "error-codes")]
    errors: Vec<String>,
}

impl SiteVerify {
    /// # Errors
    /// The secret cannot be read, or an address is not a URL.
    pub fn new(settings: &SiteVerifySettings) -> Result<Self, ConfigError> {
        let error = |reason: String| ConfigError::Field {
            field: "human_check",
            reason,
        };
        let parse = |url: &String| -> Result<Uri, ConfigError> {
            url.parse().map_err(|_| error(format!("{url} is not a URL")))
        };
        let (script, interface) = (parse(&settings.script)?, parse(&settings.verify_url)?);
        let host = script.authority().map_or("", |host| host.as_str());
        let own = format!("{}://{host}", script.scheme_str().unwrap_or("https"));
        let origins: Vec<&str> = std::iter::once(own.as_str())
            .chain(settings.origins.iter().map(String::as_str))
            .collect();
        let tls = system_trust(None).map_err(error)?;
        let client = Client::new(&interface, &tls, LIMITS).map_err(error)?;
        let secret = read_optional("human_check.secret_file", Some(&settings.secret_file))?.unwrap_or_default();
        Ok(Self {
            widget: Widget {
                script: settings.script.clone(),
                class: settings.class.clone(),
                site_key: settings.site_key.clone(),
                origins: origins.join(" "),
            },
            secret: String::from_utf8_lossy(&secret).trim().to_owned(),
            path: interface.path_and_query().map_or("/", |path| path.as_str()).to_owned(),
            client,
            sent: SentAnswers::default(),
        })
    }

    async fn ask(&self, answer: &str, attempt: Attempt) -> Result<bool, String> {
        let mut fate = self.sent.fate(answer, attempt);
        if fate == Some(Fate::Recognized) {
            return Ok(true);
        }
        // Turnstile repeats its verdict for this key. The others do not know it.
        let key = uuid::Builder::from_random_bytes(attempt.0.to_be_bytes()).into_uuid();
        let form = form_urlencoded::Serializer::new(String::new())
            .append_pair("secret", &self.secret)
            .append_pair("response", answer)
            .append_pair("idempotency_key", &key.to_string())
            .finish();
        let request = Request::post(&self.path, form.as_bytes()).with_headers(&[FORM]);
        let mut reply = self.client.call(&request).await;
        // The first connection may have been idle and closed by the service, and the second one may break.
        for _ in 0..2 {
            if let Err(Error::Broken { .. }) = reply {
                self.sent.record(answer, attempt, Fate::Unknown);
                fate = self.sent.fate(answer, attempt);
                reply = self.client.call(&request).await;
            }
        }
        let is_sent = !reply.as_ref().is_err_and(Error::is_unsent);
        let verdict = read(reply).inspect_err(|_| {
            if is_sent {
                self.sent.record(answer, attempt, Fate::Unknown);
            }
        })?;
        let is_used = verdict.errors.iter().any(|error| USED.contains(&&**error));
        let is_recognized = verdict.success || is_used && fate == Some(Fate::Unknown);
        if is_recognized {
            self.sent.record(answer, attempt, Fate::Recognized);
        }
        Ok(is_recognized)
    }
}

/// # Errors
/// The reason why there is no verdict about the visitor.
fn read(reply: Result<Answer, Error>) -> Result<Verdict, String> {
    let reply = reply.map_err(|error| error.to_string())?;
    let verdict: Verdict =
        serde_json::from_slice(&reply.body).map_err(|_| format!("status {} without a verdict", reply.status))?;
    // The others are about the visitor's answer.
    let is_ours =
        |error: &&String| error.contains("secret") || ["internal-error", "bad-request"].contains(&error.as_str());
    match verdict.errors.iter().find(is_ours) {
        Some(error) => Err(error.clone()),
        None => Ok(verdict),
    }
}

impl HumanCheck for SiteVerify {
    fn widget(&self) -> &Widget {
        &self.widget
    }

    fn verify<'a>(&'a self, answer: &'a str, attempt: Attempt) -> BoxFuture<'a, Result<bool, String>> {
        Box::pin(self.ask(answer, attempt))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;
    use std::sync::{Arc, Mutex};

    use super::*;
    use crate::answering_server::{CLOSE, serve};

    const ANN: Attempt = Attempt(1);
    const BOB: Attempt = Attempt(2);

    /// A service that knows the secret `s&cret`, and as people whose answers begin with `person`. It accepts each
    /// answer once. Answers that end in `lost` are judged, and the first verdict does not arrive.
    #[derive(Clone)]
    struct Service {
        /// Whether a verdict is repeated for the same `idempotency_key`, as Turnstile does.
        has_keys: bool,
        /// The error for an answer that was judged before.
        used: &'static str,
        judged: Arc<Mutex<HashMap<String, String>>>,
    }

    impl Service {
        fn new(has_keys: bool, used: &'static str) -> Self {
            Self {
                has_keys,
                used,
                judged: Arc::default(),
            }
        }

        fn answer(&self, request: &str) -> String {
            assert!(request.starts_with("POST /siteverify HTTP/1.1"));
            let form = request.rsplit("\r\n").next().unwrap_or_default();
            let fields = form_urlencoded::parse(form.as_bytes()).into_owned();
            let fields: HashMap<String, String> = fields.collect();
            let refused = |error: &str| format!(r#"{{"success":false,"error-codes":["{error}"]}}"#);
            if fields["secret"] != "s&cret" {
                return refused("invalid-input-secret");
            }
            let (answer, key) = (&fields["response"], &fields["idempotency_key"]);
            assert_eq!(key.len(), 36, "a UUID");
            if !answer.starts_with("person") {
                return refused("invalid-input-response");
            }
            let mut judged = self.judged.lock().expect("no panic");
            match judged.get(answer) {
                None => {
                    judged.insert(answer.clone(), key.clone());
                    if answer.ends_with("lost") {
                        CLOSE.to_owned()
                    } else {
                        r#"{"success":true}"#.to_owned()
                    }
                }
                Some(first) if self.has_keys && first == key => r#"{"success":true}"#.to_owned(),
                Some(_) => refused(self.used),
            }
        }

        async fn client(&self, secret: &str) -> SiteVerify {
            let service = self.clone();
            let url = serve(move |request| service.answer(request)).await;
            let dir = tempfile::tempdir().expect("a directory");
            let secret_file = dir.path().join("secret");
            std::fs::write(&secret_file, secret).expect("it can be written");
            let settings = SiteVerifySettings {
                script: "https://check.example/v1/api.js".to_owned(),
                class: "check".to_owned(),
                site_key: "0x4A".to_owned(),
                secret_file,
                verify_url: url + "/siteverify",
                origins: vec!["https://frames.check.example".to_owned()],
            };
            SiteVerify::new(&settings).expect("valid settings")
        }
    }

    #[tokio::test]
    async fn a_person_is_recognized_a_program_is_not_and_a_wrong_secret_decides_nothing() {
        let service = Service::new(true, "timeout-or-duplicate");
        let right = service.client("s&cret\n").await;
        assert_eq!(
            right.widget().origins,
            "https://check.example https://frames.check.example"
        );
        assert_eq!(right.verify("person", ANN).await, Ok(true));
        assert_eq!(right.verify("robot", ANN).await, Ok(false));
        let wrong = service.client("another").await.verify("person", BOB).await;
        assert_eq!(wrong, Err("invalid-input-secret".to_owned()));
    }

    /// Each service accepts an answer once. The verdict was lost, or the person's join failed after it: both were held
    /// against the person when the answer was sent again.
    #[tokio::test]
    async fn an_answer_counts_once_and_for_each_repetition_by_the_same_person() {
        for (has_keys, used) in [
            (true, "timeout-or-duplicate"),
            (false, "timeout-or-duplicate"),
            (false, "already-seen-response"),
            (false, "invalid-or-already-seen-response"),
        ] {
            let client = Service::new(has_keys, used).client("s&cret").await;
            for answer in ["person", "person whose verdict was lost"] {
                for _ in 0..3 {
                    assert_eq!(client.verify(answer, ANN).await, Ok(true), "{answer}, {used}");
                }
                assert_eq!(client.verify(answer, BOB).await, Ok(false), "{answer}, {used}");
            }
        }
    }

    /// With Turnstile, this holds at all nodes.
    #[tokio::test]
    async fn another_node_repeats_the_same_key() {
        let service = Service::new(true, "timeout-or-duplicate");
        for _node in 0..2 {
            let client = service.client("s&cret").await;
            assert_eq!(client.verify("person", ANN).await, Ok(true));
        }
        let client = service.client("s&cret").await;
        assert_eq!(client.verify("person", BOB).await, Ok(false));
    }
}

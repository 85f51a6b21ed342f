//! Routes, authentication and idempotency of the Checkout API, and the download of reports.

use serde_json::{Value, json};

use crate::Account;
use crate::sessions::{METHODS, Method};

const VERSIONS: [&str; 2] = ["/v71/", "/v72/"];
const KEY_LIFETIME_MS: u64 = 7 * 86_400_000;
const KEY_BYTES_MAX: usize = 64;
const REFERENCE_BYTES_MAX: usize = 80;

/// An error of the API: status, code and message.
pub(crate) struct Refusal(pub(crate) u16, pub(crate) &'static str, pub(crate) &'static str);

const NOT_FOUND: Refusal = Refusal(404, "000", "HTTP Status Response - Not Found");

/// The value and currency of a request.
pub(crate) fn amount_of(body: &Value) -> Result<(u64, &str), Refusal> {
    let amount = &body["amount"];
    let value = amount["value"].as_u64().filter(|value| *value > 0);
    let currency = amount["currency"].as_str().filter(|it| it.len() == 3);
    let value = value.ok_or(Refusal(422, "137", "Invalid amount specified"))?;
    let currency = currency.ok_or(Refusal(422, "138", "Unsupported currency specified"))?;
    Ok((value, currency))
}

/// The merchant reference of a request; empty if it has none.
pub(crate) fn reference_of(body: &Value) -> Result<&str, Refusal> {
    let reference = body["reference"].as_str().unwrap_or_default();
    if reference.len() > REFERENCE_BYTES_MAX {
        Err(Refusal(422, "702", "Field 'reference' is too long."))
    } else {
        Ok(reference)
    }
}

impl Account {
    /// Status and body of the answer. `path` includes the query.
    pub fn answer(&mut self, method: &str, path: &str, headers: &[(&str, &str)], body: &[u8]) -> (u16, Vec<u8>) {
        let header = |name: &str| {
            let found = headers.iter().find(|it| it.0.eq_ignore_ascii_case(name));
            found.map_or("", |it| it.1)
        };
        let answer = match method {
            _ if header("x-api-key") != self.api_key => Err(Refusal(401, "000", "HTTP Status Response - Unauthorized")),
            "GET" => self.get(path).map(|body| (200, body)),
            "POST" => self.post(path, header("idempotency-key"), body),
            _ => Err(NOT_FOUND),
        };
        let (status, body) = answer.unwrap_or_else(|Refusal(status, code, message)| {
            let kind = match status {
                401 | 403 => "security",
                _ => "validation",
            };
            let error = json!({"status": status, "errorCode": code, "message": message, "errorType": kind});
            (status, error.to_string())
        });
        (status, body.into_bytes())
    }

    fn get(&self, path: &str) -> Result<String, Refusal> {
        if let Some(rest) = without_version(path).strip_prefix("sessions/") {
            let (id, query) = rest.split_once('?').unwrap_or((rest, ""));
            return Ok(self.session_result(id, query)?.to_string());
        }
        self.report_at(path).cloned().ok_or(NOT_FOUND)
    }

    fn post(&mut self, path: &str, key: &str, body: &[u8]) -> Result<(u16, String), Refusal> {
        let body = serde_json::from_slice::<Value>(body);
        let body = body.map_err(|_| Refusal(400, "702", "Unexpected input"))?;
        if body["merchantAccount"] != *self.merchant_account {
            return Err(Refusal(403, "901", "Invalid Merchant Account"));
        }
        if key.len() > KEY_BYTES_MAX {
            return Err(Refusal(422, "702", "The idempotency key is too long."));
        }
        // The parameters of a repetition are not compared.
        if let Some((first_ms, answer)) = self.answers.get(key)
            && self.now_ms < first_ms + KEY_LIFETIME_MS
        {
            return Ok((201, answer.clone()));
        }
        let answer = match without_version(path).split('/').collect::<Vec<_>>()[..] {
            ["paymentMethods"] => return Ok((200, payment_methods(&body).to_string())),
            ["sessions"] => self.open_session(&body)?,
            ["payments", payment, kind @ ("captures" | "refunds" | "reversals")] => {
                self.modify(payment, kind, &body)?
            }
            _ => return Err(NOT_FOUND),
        };
        let answer = answer.to_string();
        if !key.is_empty() {
            let stored = (self.now_ms, answer.clone());
            self.answers.insert(key.to_owned(), stored);
        }
        Ok((201, answer))
    }
}

/// A path of the Checkout API after its version; empty for other paths.
fn without_version(path: &str) -> &str {
    let rest = VERSIONS.iter().find_map(|it| path.strip_prefix(it));
    rest.unwrap_or_default()
}

/// The account's methods that a request allows. `countryCode` leaves out the local methods of other countries.
pub(crate) fn allowed_methods(body: &Value) -> Vec<&'static str> {
    let allowed = body["allowedPaymentMethods"].as_array();
    let is_allowed = |name: &&str| allowed.is_none_or(|all| all.iter().any(|it| it == name));
    let country = body["countryCode"].as_str();
    let is_offered = |it: &&Method| it.country.zip(country).is_none_or(|(own, asked)| own == asked);
    let offered = METHODS.iter().filter(is_offered);
    offered.map(|it| it.kind).filter(is_allowed).collect()
}

fn payment_methods(body: &Value) -> Value {
    let methods = allowed_methods(body).into_iter();
    let methods: Vec<Value> = methods.map(|it| json!({"type": it, "name": it})).collect();
    json!({ "paymentMethods": methods })
}

//! An identity provider on this machine that behaves as a document says.

use std::collections::HashMap;
use std::path::Path;
use std::sync::{Arc, Mutex};

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use ring::rand::SystemRandom;
use ring::signature::{KeyPair, RSA_PKCS1_SHA256, RsaKeyPair, RsaPublicKeyComponents};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

pub const NOW_S: u64 = 1_800_000_000;
pub const SECRET: &str = "a secret: with signs & spaces";
const CODE: &str = "code 1+/=";
const ACCESS_TOKEN: &str = "access";
/// Signs all tokens. It was generated for this test and protects nothing.
const KEY: &[u8] = include_bytes!("../providers/key.pk8");

/// `HOST` stands for the provider's address.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Document {
    #[serde(rename = "documentation")]
    _documentation: String,
    /// What operators write into the settings.
    pub configured: String,
    pub secret: Option<String>,
    pub discovery: Map<String, Value>,
    /// Members of the published keys besides the key itself. The last one signs.
    pub keys: Vec<Map<String, Value>>,
    pub token: Map<String, Value>,
    pub userinfo: Option<Value>,
    /// The address that counts as verified.
    pub address: Option<String>,
    /// The same if the operator trusts the provider's addresses; absent if that changes nothing.
    #[serde(default, deserialize_with = "present")]
    pub trusted_address: Option<Option<String>>,
    #[serde(default = "yes")]
    pub grants_roles: bool,
    /// `basic` or `post`, if the provider accepts only one from this client.
    accepted_method: Option<String>,
    /// A client that identifies itself in the header must not be named in the form.
    #[serde(default)]
    refuses_two_credentials: bool,
    /// Whether the parts of the header are decoded, as RFC 6749 demands.
    #[serde(default = "yes")]
    decodes_header: bool,
    refuses_scope: Option<String>,
}

fn yes() -> bool {
    true
}

/// Tells `null` from an absent member.
fn present<'de, D: serde::Deserializer<'de>>(value: D) -> Result<Option<Option<String>>, D::Error> {
    Option::deserialize(value).map(Some)
}

/// The query of the last visit, which the provider remembers with the code.
type Request = HashMap<String, String>;

#[derive(Clone)]
pub struct StandIn {
    pub document: Document,
    request: Arc<Mutex<Request>>,
    /// Answers that replace the document's keys. Each is sent once, and the last one from then on.
    pub key_sets: Arc<Mutex<Vec<Value>>>,
}

fn fields(text: &str) -> Request {
    form_urlencoded::parse(text.as_bytes()).into_owned().collect()
}

impl StandIn {
    pub async fn start(path: &Path) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let host = format!("http://{}", listener.local_addr().expect("it is bound"));
        let text = std::fs::read_to_string(path).expect("the document exists");
        let document = serde_json::from_str(&text.replace("HOST", &host));
        let document = document.unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        let stand_in = Self {
            document,
            request: Arc::default(),
            key_sets: Arc::default(),
        };
        let server = stand_in.clone();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                server.serve(stream).await;
            }
        });
        stand_in
    }

    /// Signs in with a browser. Returns the code that the provider adds to the redirect address.
    pub fn visit(&self, url: &str) -> Result<String, String> {
        let endpoint = self.document.discovery["authorization_endpoint"].as_str();
        let endpoint = endpoint.expect("an address");
        let query = url.strip_prefix(endpoint).ok_or("another page")?;
        let request = fields(query.trim_start_matches(['?', '&']));
        let refused = self.document.refuses_scope.as_deref();
        let mut scopes = request["scope"].split(' ');
        if scopes.any(|scope| Some(scope) == refused) {
            return Err("invalid_scope".to_owned());
        }
        *self.request.lock().expect("no panic") = request;
        Ok(CODE.to_owned())
    }

    fn signer() -> RsaKeyPair {
        RsaKeyPair::from_pkcs8(KEY).expect("a key")
    }

    /// A token for the person who has signed in last.
    pub fn token(&self) -> String {
        let mut claims = self.document.token.clone();
        let nonce = self.request.lock().expect("no panic").get("nonce").cloned();
        claims.insert("nonce".to_owned(), json!(nonce));
        claims.insert("iat".to_owned(), json!(NOW_S));
        claims.insert("exp".to_owned(), json!(NOW_S + 300));
        let key = self.document.keys.last().expect("a key");
        let mut header = json!({"alg": "RS256", "typ": "JWT"});
        if let Some(id) = key.get("kid") {
            header["kid"] = id.clone();
        }
        let part = |value: &Value| URL_SAFE_NO_PAD.encode(value.to_string());
        let message = format!("{}.{}", part(&header), part(&Value::Object(claims)));
        let signer = Self::signer();
        let mut signature = vec![0; signer.public().modulus_len()];
        let random = SystemRandom::new();
        let signed = signer.sign(&RSA_PKCS1_SHA256, &random, message.as_bytes(), &mut signature);
        signed.expect("signed");
        format!("{message}.{}", URL_SAFE_NO_PAD.encode(signature))
    }

    fn keys(&self) -> Value {
        let mut sets = self.key_sets.lock().expect("no panic");
        match sets.len() {
            0 => {}
            1 => return sets[0].clone(),
            _ => return sets.remove(0),
        }
        let public: RsaPublicKeyComponents<Vec<u8>> = Self::signer().public_key().into();
        let count = self.document.keys.len();
        let keys = self.document.keys.iter().enumerate().map(|(index, members)| {
            let mut modulus = public.n.clone();
            if index + 1 < count {
                modulus[7] ^= 1;
            }
            let (n, e) = (URL_SAFE_NO_PAD.encode(modulus), URL_SAFE_NO_PAD.encode(&public.e));
            let mut key = json!({"kty": "RSA", "n": n, "e": e});
            let all = key.as_object_mut().expect("an object");
            all.extend(members.clone());
            key
        });
        json!({"keys": keys.collect::<Vec<_>>()})
    }

    async fn serve(&self, mut stream: TcpStream) {
        let mut request = Vec::new();
        let text = loop {
            let mut part = [0; 4_096];
            let count = stream.read(&mut part).await.unwrap_or(0);
            request.extend_from_slice(&part[..count]);
            let text = String::from_utf8_lossy(&request).into_owned();
            let Some((head, body)) = text.split_once("\r\n\r\n") else {
                assert!(count > 0, "an incomplete request");
                continue;
            };
            let length = header(head, "content-length").map_or(0, |length| length.parse::<usize>().expect("a number"));
            if body.len() >= length {
                break text;
            }
        };
        let (head, body) = text.split_once("\r\n\r\n").expect("a complete request");
        let (status, answer) = self.answer(head, body);
        let answer = answer.to_string();
        let head = format!(
            "HTTP/1.1 {status}\r\ncontent-type: application/json\r\nconnection: close\r\ncontent-length: {}\r\n\r\n",
            answer.len()
        );
        let _ = stream.write_all((head + &answer).as_bytes()).await;
    }

    fn answer(&self, head: &str, body: &str) -> (&'static str, Value) {
        let discovery = &self.document.discovery;
        let path = head.split(' ').nth(1).expect("a path");
        let is_at = |name: &str| {
            let address = discovery.get(name).and_then(Value::as_str);
            address.is_some_and(|address| address.ends_with(path))
        };
        if path.ends_with("/.well-known/openid-configuration") {
            ("200 OK", json!(discovery))
        } else if is_at("jwks_uri") {
            ("200 OK", self.keys())
        } else if is_at("token_endpoint") {
            match self.refusal(head, &fields(body)) {
                Some((status, error)) => (status, json!({"error": error})),
                None => {
                    let token = self.token();
                    (
                        "200 OK",
                        json!({"id_token": token, "access_token": ACCESS_TOKEN, "token_type": "Bearer"}),
                    )
                }
            }
        } else if is_at("userinfo_endpoint") {
            let authorization = header(head, "authorization");
            assert_eq!(authorization, Some(&*format!("Bearer {ACCESS_TOKEN}")));
            let info = self.document.userinfo.clone();
            ("200 OK", info.expect("it is not needed"))
        } else {
            ("404 Not Found", json!({}))
        }
    }

    /// Why the token endpoint refuses a request.
    fn refusal(&self, head: &str, form: &Request) -> Option<(&'static str, &'static str)> {
        let document = &self.document;
        let secret = document.secret.as_deref().unwrap_or(SECRET);
        let (client, method) = match header(head, "authorization") {
            Some(_) if document.refuses_two_credentials && form.contains_key("client_id") => {
                return Some(("400 Bad Request", "invalid_request"));
            }
            Some(authorization) => {
                let pair = authorization.strip_prefix("Basic ").expect("the scheme");
                let pair = String::from_utf8(STANDARD.decode(pair).expect("Base64"));
                let pair = pair.expect("text");
                let (id, secret) = pair.split_once(':').expect("two parts");
                let decode = |part: &str| {
                    if document.decodes_header {
                        fields(&format!("part={part}"))["part"].clone()
                    } else {
                        part.to_owned()
                    }
                };
                ((decode(id), decode(secret)), "basic")
            }
            None => {
                let field = |name: &str| form.get(name).cloned().unwrap_or_default();
                ((field("client_id"), field("client_secret")), "post")
            }
        };
        let announced = document.discovery.get("token_endpoint_auth_methods_supported");
        let is_announced = announced.is_none_or(|methods| {
            let name = json!(format!("client_secret_{method}"));
            methods.as_array().expect("a list").contains(&name)
        });
        let accepted = document.accepted_method.as_deref();
        let is_accepted = is_announced && accepted.is_none_or(|accepted| accepted == method);
        if client != ("usher".to_owned(), secret.to_owned()) || !is_accepted {
            return Some(("401 Unauthorized", "invalid_client"));
        }
        let request = self.request.lock().expect("no panic");
        let verifier = form.get("code_verifier").cloned().unwrap_or_default();
        let verifier = Sha256::digest(verifier);
        let is_right = form["grant_type"] == "authorization_code"
            && form["code"] == CODE
            && form["redirect_uri"] == request["redirect_uri"]
            && URL_SAFE_NO_PAD.encode(verifier) == request["code_challenge"];
        (!is_right).then_some(("400 Bad Request", "invalid_grant"))
    }
}

fn header<'a>(head: &'a str, name: &str) -> Option<&'a str> {
    head.lines().skip(1).find_map(|line| {
        let (found, value) = line.split_once(':')?;
        found.eq_ignore_ascii_case(name).then(|| value.trim())
    })
}

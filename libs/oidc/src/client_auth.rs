//! Client authentication of Usher's requests to the identity provider (RFC 6749 §2.3).

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use crate::flow::{escape, form};

/// Where a request has the secret (RFC 6749 §2.3.1). Never in both places: providers refuse that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Method {
    /// The client has no secret.
    None,
    /// In the header `Authorization`, as `client_secret_basic`.
    Basic,
    /// In the form, as `client_secret_post`.
    Post,
}

impl Method {
    /// The methods to try. Providers announce what they know, but some accept only one of these from each client, and
    /// some read the header without undoing the encoding, which changes secrets with signs such as `+`.
    pub(crate) fn of_provider(announced: Option<&[String]>) -> Vec<Self> {
        let methods = [(Self::Basic, "client_secret_basic"), (Self::Post, "client_secret_post")];
        let is_known = |name: &str| announced.is_none_or(|names| names.iter().any(|known| known == name));
        let known = methods.into_iter().filter(|(_, name)| is_known(name));
        known.map(|(method, _)| method).collect()
    }

    /// Value of the header `Authorization`, if any, and form of a request by the client.
    pub(crate) fn request(
        self,
        client_id: &str,
        client_secret: &str,
        fields: &[(&str, &str)],
    ) -> (Option<String>, String) {
        let mut authorization = None;
        let mut fields = fields.to_vec();
        match self {
            Self::None => fields.push(("client_id", client_id)),
            Self::Post => fields.extend([("client_id", client_id), ("client_secret", client_secret)]),
            // Without `client_id` in the form, which Okta takes for a second way to identify the client. Both parts are
            // encoded, so that they can contain colons.
            Self::Basic => {
                let pair = STANDARD.encode(format!("{}:{}", escape(client_id), escape(client_secret)));
                authorization = Some(format!("Basic {pair}"));
            }
        }
        (authorization, form(&fields))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_announced_is_tried_and_by_default_both() {
        let methods = |names: &[&str]| {
            let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
            Method::of_provider(Some(&names))
        };
        assert_eq!(
            Method::of_provider(None),
            [Method::Basic, Method::Post],
            "the specification's default first"
        );
        assert_eq!(methods(&["client_secret_post", "private_key_jwt"]), [Method::Post]);
        assert_eq!(methods(&["private_key_jwt"]), []);
    }

    /// RFC 6749, appendix B. Providers that do not undo the encoding see the usual signs of ids and secrets unchanged.
    #[test]
    fn only_unusual_signs_are_encoded() {
        let (id, secret) = ("shop-1.apps_x", "gloas-1~:+ &%é");
        let (authorization, form) = Method::Basic.request(id, secret, &[("code", "1")]);
        assert_eq!(form, "code=1", "the client is identified once");
        let authorization = authorization.expect("a header");
        let encoded = authorization.strip_prefix("Basic ").expect("the scheme");
        let pair = STANDARD.decode(encoded).expect("Base64");
        let pair = String::from_utf8(pair).expect("text");
        assert_eq!(pair, "shop-1.apps_x:gloas-1~%3A%2B%20%26%25%C3%A9");
    }
}

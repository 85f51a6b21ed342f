// Adds a passkey on the account's page or the organizer's home page, and signs in with one. The page's form carries the browser's answer to the shop.

const fromText = (text) => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (sign) => sign.charCodeAt(0));

function toText(buffer) {
  const signs = Array.from(new Uint8Array(buffer), (byte) => String.fromCharCode(byte));
  return btoa(signs.join("")).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** What the device answers to the options in the page. */
const asked = {
  async create(options) {
    const credential = await navigator.credentials.create({
      publicKey: {
        challenge: fromText(options.challenge),
        rp: { id: options.rp_id, name: options.rp_name },
        user: { id: fromText(options.user_id), name: options.user_name, displayName: options.user_name },
        pubKeyCredParams: options.algorithms.map((alg) => ({ type: "public-key", alg })),
        excludeCredentials: options.known.map((id) => ({ type: "public-key", id: fromText(id) })),
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
      },
    });
    const { response, rawId } = credential;
    return {
      id: rawId,
      public_key: response.getPublicKey(),
      client_data: response.clientDataJSON,
      authenticator_data: response.getAuthenticatorData(),
    };
  },
  async get(options) {
    const credential = await navigator.credentials.get({
      publicKey: { challenge: fromText(options.challenge), rpId: options.rp_id, userVerification: "required" },
    });
    const { response, rawId } = credential;
    return {
      id: rawId,
      user_id: response.userHandle,
      client_data: response.clientDataJSON,
      authenticator_data: response.authenticatorData,
      signature: response.signature,
    };
  },
};

const form = document.querySelector("form[data-passkey]");
const options = form && JSON.parse(form.dataset.options);
// A browser has passkeys only for the shop's own address.
if (form && window.PublicKeyCredential && location.hostname.endsWith(options.rp_id)) {
  form.hidden = false;
  form.addEventListener("submit", async (event) => {
    if (form.elements.id.value) return;
    event.preventDefault();
    const button = event.submitter;
    try {
      const answer = await asked[form.dataset.passkey](options);
      for (const [name, value] of Object.entries(answer)) form.elements[name].value = toText(value);
    } catch {
      // Cancelled, or the device has no key: the person can try again or sign in with a code.
      form.querySelector("[role=status]").hidden = false;
    }
    // `page.js` lets a form go once, and nothing was sent yet.
    delete form.dataset.sent;
    if (form.elements.id.value) form.requestSubmit(button);
  });
}

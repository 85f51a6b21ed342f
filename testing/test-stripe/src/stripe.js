// A stand-in of Stripe.js for tests in a browser. The form is a text field for a card number or the name of another method.
// The contract test of `payments` checks this file, and so the lists of options, against the types of Stripe.js.
//
// The test provides two functions: `standInToken(method, returnUrl)` makes a ConfirmationToken, `standInBank(secret)` lets
// the bank ask the buyer.

(() => {
  /**
   * @typedef {import("@stripe/stripe-js").StripeConstructor} StripeConstructor
   * @typedef {import("@stripe/stripe-js").Stripe} Stripe
   * @typedef {Extract<import("@stripe/stripe-js").StripeElementsOptionsMode, { mode: "payment" }>} ElementsOptions
   * @typedef {import("@stripe/stripe-js").StripePaymentElementOptions} PaymentElementOptions
   * @typedef {import("@stripe/stripe-js").StripeConstructorOptions} ConstructorOptions
   * @typedef {import("@stripe/stripe-js").CreateConfirmationToken} TokenOptions
   */

  /** @type {Array<keyof ConstructorOptions>} */
  const CONSTRUCTOR = ["stripeAccount", "apiVersion", "locale", "betas", "developerTools"];
  /** @type {Array<keyof ElementsOptions>} */
  const ELEMENTS = [
    "mode", "amount", "currency", "captureMethod", "allowedPaymentMethodTypes", "excludedPaymentMethodTypes",
    "paymentMethodConfiguration", "paymentMethodOptions", "externalPaymentMethodTypes", "setupFutureUsage", "onBehalfOf",
    "fonts", "locale", "appearance", "loader", "customerSessionClientSecret", "customPaymentMethods",
    "syncAddressCheckbox", "paymentMethodCreation",
  ];
  /** @type {Array<keyof PaymentElementOptions>} */
  const PAYMENT_ELEMENT = [
    "defaultValues", "business", "paymentMethodOrder", "fields", "readOnly", "terms", "wallets", "walletOptions", "layout",
    "applePay",
  ];
  /** @type {Array<keyof TokenOptions>} */
  const TOKEN = ["elements", "params"];

  /** @param {string} call @param {object} options @param {string[]} known */
  const check = (call, options, known) => {
    for (const name of Object.keys(options)) {
      if (!known.includes(name)) throw new Error(`IntegrationError: ${call} has no option ${name}`);
    }
  };

  /** @param {string} key @param {ConstructorOptions} options */
  const construct = (key, options = {}) => {
    if (!key.startsWith("pk_")) throw new Error("IntegrationError: this is not a publishable key");
    check("Stripe()", options, CONSTRUCTOR);
    /** @type {HTMLInputElement} */
    let method;
    return {
      /** @param {ElementsOptions} chosen */
      elements: (chosen) => {
        check("elements()", chosen, ELEMENTS);
        if (chosen.currency !== chosen.currency.toLowerCase()) throw new Error("IntegrationError: currency");
        window.standInElements = chosen;
        return {
          /** @param {"payment"} type @param {PaymentElementOptions} more */
          create: (type, more = {}) => {
            if (type !== "payment") throw new Error(`the stand-in has no element ${type}`);
            check("elements.create()", more, PAYMENT_ELEMENT);
            return {
              /** @param {string} event @param {() => void} handler */
              on: (event, handler) => void (event === "ready" && setTimeout(handler)),
              /** @param {HTMLElement} place */
              mount: (place) => {
                method = document.createElement("input");
                method.ariaLabel = "Card number";
                place.append(method);
              },
            };
          },
          submit: async () => (method.value ? {} : { error: { message: "Your card number is incomplete." } }),
        };
      },
      /** @param {TokenOptions} token */
      createConfirmationToken: async (token) => {
        check("createConfirmationToken()", token, TOKEN);
        return { confirmationToken: { id: await window.standInToken(method.value, token.params?.return_url ?? "") } };
      },
      /** @param {{ clientSecret: string }} action */
      handleNextAction: async (action) => {
        check("handleNextAction()", action, ["clientSecret"]);
        await window.standInBank(action.clientSecret);
        return {};
      },
    };
  };
  Object.assign(window, { Stripe: construct });
})();

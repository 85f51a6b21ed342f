// Reads the forms of a ticket code: compact, token (releases up to 0.2), typed, and whatever another system has printed.

import { fromBase64Url, joined, sha256, toBase64Url, toHex, utf8, uuidBytes } from "./bytes.js";

const COMPACT_ALPHABET = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-.+*$";
const COMPACT_LENGTH = 144;
const TYPED_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
export const TYPED_LENGTH = 16;
/** What a typed code contains, and what stands for the codes of other systems. */
const SHORT_BYTES = 10;
/** Tokens are older than the exchange of tickets. */
const FIRST_REVISION = new Uint8Array(2);

/**
 * @typedef {object} TicketCode
 * @property {"compact"|"token"|"typed"|"other"|"found"} form
 * @property {string} text what the server receives
 * @property {Uint8Array} short what a typed code contains; opens the ticket's details
 * @property {string} hash names this code in the loaded list; a ticket that changed hands has several
 * @property {string|null} link finds the row of a signed code that the list has under another hash; null if it is not signed
 * @property {boolean} [isLinked] whether `hash` is that of such a row, whose details this code does not open
 * @property {string|null} event first 8 bytes of the event's id as hexadecimal digits; null if typed or of another system
 * @property {number|null} section
 * @property {string} digits what stands behind a code that changes; empty without
 * @property {object} [details] seat, name, ticket type and section, in search results only
 * @property {string} [label] seat and ticket type as text, in tokens only
 * @property {{message: Uint8Array, signature: Uint8Array, tag?: number, keyId?: string}|null} signed null if typed or of another system
 */

/** Digits behind a code that changes. */
export const DIGITS = 6;
const BEHIND = /\/(\d{6})$/;

/** The text without the digits that change: the ticket stays the same. */
export const withoutDigits = (text) => text.trim().replace(BEHIND, "");

/**
 * Every text can be the code of another system: the list of tickets tells whether it is.
 * @returns {Promise<TicketCode|null>} null if the text is empty
 */
export async function readCode(text) {
  const whole = text.trim();
  const content = lastPart(whole);
  if (!whole) return null;
  return completed(whole, readCompact(content) ?? readToken(content) ?? readTyped(whole) ?? (await readOther(whole)));
}

/**
 * A search result as a code. The phone cannot verify its handle, so it never reads one that was scanned or typed.
 * @returns {TicketCode|null} null if the result has no handle
 */
export function readFound({ code: text, seat, name, ticket_type, section }) {
  const [prefix, hash, number] = text.split(":");
  if (prefix !== "found") return null;
  const details = { seat, name, ticket_type, section };
  return { form: "found", text, hash, section: number ? Number(number) : null, details, link: null, event: null, signed: null, digits: "" };
}

/** Reads a typed code that ends with digits that change. Codes of other systems can be as long. @returns {Promise<TicketCode|null>} */
export async function readTypedWithDigits(text) {
  const characters = typedCharacters(text);
  const [typed, digits] = [characters.slice(0, TYPED_LENGTH), characters.slice(TYPED_LENGTH)];
  const code = /^\d{6}$/.test(digits) && readTyped(typed);
  return code ? completed(text, { ...code, text: characters, digits }) : null;
}

/** The same retail barcode with other numbers of leading zeros: readers convert between UPC-A, EAN-13 and GTIN-14. */
export function otherLengths(text) {
  const digits = text.trim().replace(/[ -]/g, "");
  if (!/^\d{12,14}$/.test(digits)) return [];
  const number = digits.replace(/^0+/, "");
  return [12, 13, 14].filter((length) => length !== digits.length && length >= number.length).map((length) => number.padStart(length, "0"));
}

/** As `readCode`, but a retail barcode gets the length with which `isListed` knows its hash. @returns {Promise<TicketCode|null>} */
export async function readListed(text, isListed) {
  const codes = await Promise.all([text, ...otherLengths(text)].map(readCode));
  return codes.find((code) => code && isListed(code.hash)) ?? codes[0];
}

async function completed(whole, code) {
  const { idAndRevision, ...rest } = code;
  const short = code.short ?? (await sha256(utf8("usher ticket short code 1"), idAndRevision)).subarray(0, SHORT_BYTES);
  const hash = (await sha256(utf8("usher gate hash 1"), short)).subarray(0, 8);
  const link = code.signed && toBase64Url((await sha256(utf8("usher gate link 1"), short)).subarray(0, 8));
  return { text: whole, link, digits: BEHIND.exec(whole)?.[1] ?? "", ...rest, short, hash: toBase64Url(hash) };
}

/** The part after `/T/`, because a later release may add one more part behind it. Otherwise the last part. */
function lastPart(text) {
  const parts = text.split("/");
  const marker = parts.findIndex((part, i) => part.toUpperCase() === "T" && i + 1 < parts.length);
  return marker < 0 ? parts.at(-1) : parts[marker + 1];
}

function readCompact(text) {
  if (text.length !== COMPACT_LENGTH) return null;
  const bytes = new Uint8Array((COMPACT_LENGTH / 3) * 2);
  const values = Array.from(text.toUpperCase(), (character) => COMPACT_ALPHABET.indexOf(character));
  for (let i = 0; i < values.length; i += 3) {
    const pair = values[i] * 1681 + values[i + 1] * 41 + values[i + 2];
    if (values[i] < 0 || values[i + 1] < 0 || values[i + 2] < 0 || pair > 0xffff) return null;
    bytes[(i / 3) * 2] = pair >> 8;
    bytes[(i / 3) * 2 + 1] = pair & 0xff;
  }
  if (bytes[0] !== 2) return null;
  return {
    form: "compact",
    idAndRevision: joined(bytes.subarray(2, 18), bytes.subarray(26, 28)),
    event: toHex(bytes.subarray(18, 26)),
    section: new DataView(bytes.buffer).getUint16(28),
    signed: { message: joined(utf8("usher ticket 2"), bytes.subarray(0, 32)), signature: bytes.subarray(32), tag: bytes[1] },
  };
}

function readToken(text) {
  const [content, signature, more] = text.split(".");
  if (!signature || more !== undefined) return null;
  try {
    const { v, t, e, s, k } = JSON.parse(new TextDecoder().decode(fromBase64Url(content)));
    if (v !== 1) return null;
    return {
      form: "token",
      idAndRevision: joined(uuidBytes(t), FIRST_REVISION),
      event: toHex(uuidBytes(e).subarray(0, 8)),
      section: null,
      label: s,
      signed: { message: utf8(content), signature: fromBase64Url(signature), keyId: k },
    };
  } catch {
    return null;
  }
}

/** The 16 characters without separators, with similar letters read as digits. */
export const typedCharacters = (text) =>
  text.toUpperCase().replace(/[\s\u2010-\u2015-]/g, "").replace(/[IL]/g, "1").replace(/O/g, "0");

function readTyped(text) {
  const characters = typedCharacters(text);
  const values = Array.from(characters, (character) => TYPED_ALPHABET.indexOf(character));
  if (values.length !== TYPED_LENGTH || values.includes(-1)) return null;
  let bits = 0n;
  for (const value of values) bits = (bits << 5n) | BigInt(value);
  const short = Uint8Array.from({ length: SHORT_BYTES }, (_, i) => Number((bits >> BigInt(72 - 8 * i)) & 0xffn));
  return { form: "typed", text: characters, short, event: null, section: null, signed: null };
}

/** Letter case, spaces and dashes do not matter, because people type such codes as well. */
async function readOther(text) {
  const letters = text.replace(/[ \t\r\n-]/g, "").replace(/[a-z]/g, (letter) => letter.toUpperCase());
  const short = (await sha256(utf8("usher other code 1"), utf8(letters))).subarray(0, SHORT_BYTES);
  return { form: "other", short, event: null, section: null, signed: null };
}

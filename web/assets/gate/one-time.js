// Checks the digits behind codes that change (RFC 6238). Servers check alike: `app/services/base/src/keys/one_time.rs`.

import { fromBase64Url, joined, utf8 } from "./bytes.js";

const PERIOD_MS = 30_000;
/** Periods by which the clock of the holder's phone may be wrong: two minutes. */
const TOLERANCE = 4;
const SECRET_LENGTH = 20;

async function hmac(hash, key, message) {
  const imported = await crypto.subtle.importKey("raw", key, { name: "HMAC", hash }, false, ["sign"]);
  return new Uint8Array(await crypto.subtle.sign("HMAC", imported, message));
}

/** RFC 4226, 5.3. */
async function digitsOf(secret, number) {
  const message = new DataView(new ArrayBuffer(8));
  message.setBigUint64(0, BigInt(number));
  const hash = await hmac("SHA-1", secret, message);
  const value = new DataView(hash.buffer).getUint32(hash[19] & 15) & 0x7fff_ffff;
  return String(value % 1_000_000).padStart(6, "0");
}

/**
 * Whether a phone shows these digits now, or has a moment ago, or they stand on paper, which has those of the number 0.
 * @param {import("./codes.js").TicketCode} code
 * @param {string} codeKey of the event
 * @param {number} now in ms
 */
export async function hasCurrentDigits({ short, digits }, codeKey, now) {
  const secret = (await hmac("SHA-256", fromBase64Url(codeKey), joined(utf8("usher changing code 1"), short))).subarray(0, SECRET_LENGTH);
  const period = Math.floor(now / PERIOD_MS);
  const numbers = [0, ...Array.from({ length: 2 * TOLERANCE + 1 }, (_, i) => period - TOLERANCE + i)];
  const accepted = await Promise.all(numbers.map((number) => digitsOf(secret, number)));
  return accepted.includes(digits);
}

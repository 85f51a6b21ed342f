// Issues ticket codes as the manual describes them, for the tests of the gate page. Written without the page's code.

import { createCipheriv, createHash, generateKeyPairSync, randomBytes, randomUUID, sign } from "node:crypto";

const ALPHABET = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-.+*$";
const TYPED = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

const sha256 = (...parts) => createHash("sha256").update(Buffer.concat(parts.map((part) => Buffer.from(part)))).digest();
const idBytes = (uuid) => Buffer.from(uuid.replaceAll("-", ""), "hex");

export function newKey(id = `key-${randomBytes(3).toString("hex")}`) {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  return { id, privateKey, publicText: publicKey.export({ format: "jwk" }).x };
}

export const newTicket = (fields) => ({ id: randomUUID(), revision: 0, section: 0, seatNumber: 1, seat: "", name: "", type: "", ...fields });

export function shortOf({ id, revision }) {
  const revisionBytes = Buffer.alloc(2);
  revisionBytes.writeUInt16BE(revision);
  return sha256("usher ticket short code 1", idBytes(id), revisionBytes).subarray(0, 10);
}
export const hashOf = (ticket) => sha256("usher gate hash 1", shortOf(ticket)).subarray(0, 8);
/** What the search returns in place of a code. */
export const handleOf = (ticket) => `found:${hashOf(ticket).toString("base64url")}:${ticket.section}:claims:tag`;
export const linkOf = (ticket) => sha256("usher gate link 1", shortOf(ticket)).subarray(0, 8);

export function compactCode(ticket, eventId, key, host = "TICKETS.EXAMPLE.ORG") {
  const content = Buffer.alloc(32);
  content[0] = 2;
  content[1] = sha256(key.id)[0];
  idBytes(ticket.id).copy(content, 2);
  idBytes(eventId).copy(content, 18, 0, 8);
  content.writeUInt16BE(ticket.revision, 26);
  content.writeUInt16BE(ticket.section, 28);
  content.writeUInt16BE(ticket.seatNumber, 30);
  const signature = sign(null, Buffer.concat([Buffer.from("usher ticket 2"), content]), key.privateKey);
  return `HTTPS://${host}/T/${base41(Buffer.concat([content, signature]))}`;
}

export function base41(bytes) {
  let text = "";
  for (let i = 0; i < bytes.length; i += 2) {
    const pair = bytes.readUInt16BE(i);
    text += ALPHABET[Math.floor(pair / 1681)] + ALPHABET[Math.floor(pair / 41) % 41] + ALPHABET[pair % 41];
  }
  return text;
}

export function tokenCode(ticket, eventId, key, sectionName = "Stalls") {
  const fields = { v: 1, t: ticket.id, o: randomUUID(), e: eventId, s: `${sectionName} ${ticket.seat}, ${ticket.type}`, k: key.id };
  const content = Buffer.from(JSON.stringify(fields)).toString("base64url");
  return `${content}.${sign(null, Buffer.from(content), key.privateKey).toString("base64url")}`;
}

export function typedCode(ticket) {
  const bits = Array.from(shortOf(ticket), (byte) => byte.toString(2).padStart(8, "0")).join("");
  return bits.match(/.{5}/g).map((five) => TYPED[parseInt(five, 2)]).join("").match(/.{4}/g).join("-");
}

/** All codes that a ticket has had, the valid one last. */
export const revisionsOf = (ticket) => Array.from({ length: ticket.revision + 1 }, (_, revision) => ({ ...ticket, revision }));

/** Hashes and sealed details of all codes, as `GET /api/v1/gate/tickets` sends them. */
export function sealedList(tickets, sections = []) {
  const nonce = randomBytes(12);
  const details = tickets.map((ticket) => {
    const key = sha256("usher gate key 1", shortOf(ticket)).subarray(0, 16);
    const cipher = createCipheriv("aes-128-gcm", key, nonce);
    const section = sections[ticket.section] ?? "";
    const lines = [ticket.seat, ticket.name, ticket.type, ...(ticket.block ? [ticket.block, section] : [section])];
    const sealed = Buffer.concat([cipher.update(lines.join("\n")), cipher.final(), cipher.getAuthTag()]);
    return Buffer.concat([Buffer.from([sealed.length]), sealed]);
  });
  return {
    nonce: nonce.toString("base64url"),
    count: tickets.length,
    hashes: Buffer.concat(tickets.map(hashOf)).toString("base64url"),
    details: Buffer.concat(details).toString("base64url"),
  };
}

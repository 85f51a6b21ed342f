// Goal: the page reads every form of a code, verifies signatures and opens the sealed list as the manual describes them.
// Method: codes and lists are issued by the tests' own program, with the cryptography of node.

import assert from "node:assert/strict";
import { generateKeyPairSync, randomBytes, sign } from "node:crypto";
import { test } from "node:test";
import { otherLengths, readCode, readListed, readTypedWithDigits } from "../../../assets/gate/codes.js";
import { SeenCodes } from "../../../assets/gate/camera.js";
import { decide } from "../../../assets/gate/decision.js";
import { fromGermanLayout } from "../../../assets/gate/hand-scanner.js";
import { verify } from "../../../assets/gate/ed25519.js";
import { hasCurrentDigits } from "../../../assets/gate/one-time.js";
import { Scanner } from "../../../assets/gate/scanner.js";
import { hasValidSignature } from "../../../assets/gate/signature.js";
import { TicketList, unpacked, withLinks } from "../../../assets/gate/ticket-list.js";
import { onGermanKeyboard } from "./keyboard.mjs";
import { compactCode, hashOf, linkOf, newKey, newTicket, sealedList, tokenCode, typedCode } from "./tickets.mjs";

const EVENT = "0b3f2a44-9c1e-4a55-8d21-5ad0c3c0ffee";
const key = newKey();
const keys = [newKey(), key].map(({ id, publicText }) => ({ key_id: id, alg: "Ed25519", public_key: publicText }));

test("all forms of a code lead to the same ticket", async () => {
  const ticket = newTicket({ seat: "F 12", type: "Reduced", revision: 3, section: 1 });
  const compact = compactCode(ticket, EVENT, key);
  const content = compact.split("/").at(-1);
  const texts = [compact, content, `${compact}/ABC123`, ` ${compact}\n`, typedCode(ticket), typedCode(ticket).toLowerCase().replaceAll("-", " ").replaceAll("0", "o").replaceAll("1", "l")];
  const codes = await Promise.all(texts.map(readCode));
  for (const [i, code] of codes.entries()) assert.equal(code?.hash, hashOf(ticket).toString("base64url"), texts[i]);
  const token = await readCode(tokenCode(ticket, EVENT, key));
  assert.equal(token.hash, hashOf({ ...ticket, revision: 0 }).toString("base64url"));
  assert.equal(codes[0].section, 1);
  assert.equal(codes[0].event, EVENT.replaceAll("-", "").slice(0, 16));
  for (const code of [...codes.slice(0, 4), token]) assert.ok(await hasValidSignature(code, keys));
  assert.equal(await hasValidSignature(codes[4], keys), false);
});

test("a token finds the row of a keyed code by its link, and the code that is calculated from the ticket's id finds none", async () => {
  const [own, keyed] = [newTicket({}), newTicket({})];
  const [hash, link] = [hashOf(keyed), linkOf(own)].map((bytes) => bytes.toString("base64url"));
  const links = Buffer.concat([Buffer.alloc(8), linkOf(own)]).toString("base64url");
  const loaded = new TicketList(unpacked({ ...sealedList([newTicket({}), keyed]), links, states: [] }, 0));
  const soldLater = new TicketList(unpacked({ ...sealedList([]), states: [] }, 0));
  withLinks([[hash, "sold", null, null, link]]).forEach((change) => soldLater.apply(change));
  for (const list of [loaded, soldLater]) {
    assert.equal(list.resolve(await readCode(tokenCode(own, EVENT, key))).hash, hash);
    assert.equal(list.resolve(await readCode(compactCode(keyed, EVENT, key))).hash, hash);
    assert.equal(list.has(list.resolve(await readCode(typedCode(own))).hash), false);
  }
});

test("an offline phone knows the type of a ticket that is newer than its list", async () => {
  const ticket = newTicket({});
  const tickets = new TicketList(unpacked({ ...sealedList([]), states: [] }, 0));
  tickets.apply([hashOf(ticket).toString("base64url"), "sold", null, null, null, null, "Reduced"]);
  const event = { event_id: EVENT, keys, sections: ["Stalls"] };
  const gate = { event, tickets, connection: {}, unpaid: [], recent: [], record: async () => {} };
  const answers = [];
  await new Scanner(gate, { wake() {} }, (answer) => answers.push(answer)).scan([compactCode(ticket, EVENT, key)]);
  assert.deepEqual(answers.map((it) => [it.result, it.ticket_type]), [["admitted", "Reduced"]]);
});

test("a retail barcode is found with other numbers of leading zeros", async () => {
  // The server's tests have the same examples.
  assert.deepEqual(["412345678903", "0 412345 678903", "4012345678901", "047", "0A12345678903"].map(otherLengths),
    [["0412345678903", "00412345678903"], ["412345678903", "00412345678903"], ["04012345678901"], [], []]);
  const { hash } = await readCode("0412345678903");
  assert.equal((await readListed("412345678903", (known) => known === hash)).hash, hash);
  assert.equal((await readListed("412345678903", () => true)).text, "412345678903");
});

test("other texts can only be codes of another system", async () => {
  const compact = compactCode(newTicket({}), EVENT, key);
  assert.equal(await readCode(" "), null);
  const wrong = ["https://example.org/", "WIFI:S:hall;;", "K7QM-2PXR-9TAB", "U".repeat(16), compact.slice(0, -1), `${compact}0`,
    compact.slice(0, -3) + "$$$", "a.b", "e30.e30", "1234567890123", `HTTPS://X/T/${"0".repeat(144)}`];
  for (const text of wrong) assert.equal((await readCode(text)).form, "other", text);
  // The server's tests have the same example.
  for (const text of ["TK-0047 1a", "tk00471A\n"]) {
    assert.equal(Buffer.from((await readCode(text)).short).toString("hex"), "430185467fed247e7f1e");
  }
});

test("digits behind a code are good for two minutes, and on paper for ever", async () => {
  // The server's tests have the same example.
  const codeKey = Buffer.alloc(32, 7).toString("base64url");
  const code = { short: new Uint8Array(10).fill(1), digits: "874355" };
  const shownAt = 1_800_000_000_000;
  for (const [laterS, isGood] of [[-121, false], [-120, true], [0, true], [149, true], [150, false]]) {
    assert.equal(await hasCurrentDigits(code, codeKey, shownAt + laterS * 1000), isGood, `${laterS} s`);
  }
  assert.ok(await hasCurrentDigits({ ...code, digits: "997758" }, codeKey, shownAt));
  assert.equal(await hasCurrentDigits({ ...code, digits: "" }, codeKey, shownAt), false);
});

test("a code that changes is read with its digits", async () => {
  const ticket = newTicket({});
  const compact = await readCode(`${compactCode(ticket, EVENT, key)}/123456`);
  const typed = await readTypedWithDigits(`${typedCode(ticket)} 123 456`);
  for (const code of [compact, typed]) assert.deepEqual([code.digits, code.hash], ["123456", hashOf(ticket).toString("base64url")]);
  assert.equal((await readCode(compactCode(ticket, EVENT, key))).digits, "");
  for (const text of [typedCode(ticket), `${typedCode(ticket)}12345`, `${typedCode(ticket)}12345A`]) assert.equal(await readTypedWithDigits(text), null);
  const scan = { code: compact, kind: "entry", isSigned: true, isListed: true, state: {}, isCopied: true, parts: [] };
  const event = { event_id: EVENT, door: "A", doors: [] };
  assert.equal(decide(scan, event, 0).result, "copied");
  assert.equal(decide({ ...scan, isCopied: false, isUnpaid: true }, event, 0).result, "unpaid");
  assert.equal(decide({ ...scan, kind: "exit" }, event, 0).result, "left");
  assert.equal(decide({ ...scan, state: { void: true } }, event, 0).result, "void");
});

test("a changed code has no valid signature", async () => {
  const forged = compactCode(newTicket({}), EVENT, newKey(key.id));
  assert.equal(await hasValidSignature(await readCode(forged), keys), false);
});

test("the page's own verification agrees with node's", async () => {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const raw = Buffer.from(publicKey.export({ format: "jwk" }).x, "base64url");
  for (let length = 0; length < 40; length++) {
    const message = randomBytes(length);
    const signature = sign(null, message, privateKey);
    assert.ok(await verify(raw, signature, message));
    const damaged = Buffer.from(signature);
    damaged[length] ^= 1 << length % 8;
    assert.equal(await verify(raw, damaged, message), false);
    assert.equal(await verify(raw, signature, Buffer.concat([message, Buffer.from([0])])), false);
  }
  // S + L has the same remainder as S, and is refused so that each message has one signature (RFC 8032, 5.1.7).
  const signature = sign(null, Buffer.from("x"), privateKey);
  const order = 2n ** 252n + 27742317777372353535851937790883648493n;
  let s = BigInt(`0x${Buffer.from(signature.subarray(32)).reverse().toString("hex")}`) + order;
  for (let i = 32; i < 64; i++, s >>= 8n) signature[i] = Number(s & 0xffn);
  assert.equal(await verify(raw, signature, Buffer.from("x")), false);
});

test("a stadium's list is searched quickly, and each ticket opens only its own details", async () => {
  const tickets = Array.from({ length: 70_000 }, (_, i) => newTicket({ seat: `R ${i}`, name: "Änne", type: "" }));
  const answer = { cursor: "a", ...sealedList(tickets), states: [[5, "used", "Door 3", 1766345040], [5, "renewed"], [7, "void"]] };
  const start = process.cpuUsage();
  const found = new TicketList(unpacked(answer, 0));
  assert.ok(process.cpuUsage(start).user < 2_000_000, "microseconds of work, to which other programs add nothing");
  for (const i of [0, 5, 7, 69_999]) {
    const code = await readCode(typedCode(tickets[i]));
    assert.ok(found.has(code.hash));
    assert.deepEqual(await found.detailsOf(code), { seat: `R ${i}`, name: "Änne", ticket_type: "", section: null, event_section: null });
  }
  const fifth = hashOf(tickets[5]).toString("base64url");
  const entry = ["used", "Door 3", 1766345040];
  assert.deepEqual(found.stateOf(fifth), { used: { door: "Door 3", at: 1766345040 }, hasLeft: false, renewed: true, scans: [entry] });
  found.apply([fifth, "valid"]);
  assert.deepEqual(found.stateOf(fifth), { renewed: true, scans: [entry, ["valid", undefined, undefined]] });
  const other = await readCode(typedCode(newTicket({})));
  assert.equal(found.has(other.hash), false);
  assert.equal(await found.detailsOf(other), null);
});

test("a typed code leads to the block on the ticket and to the event's section", async () => {
  const ticket = newTicket({ seat: "A 1", section: 1, block: "Left" });
  const list = new TicketList(unpacked({ cursor: "a", ...sealedList([ticket], ["Stalls", "Circle"]), states: [] }, 0));
  const { section, event_section: eventSection } = await list.detailsOf(await readCode(typedCode(ticket)));
  assert.deepEqual([section, eventSection], ["Left", "Circle"]);
});

test("a code before the camera counts once, until it was away", () => {
  const seen = new SeenCodes();
  const counted = [];
  // Each letter is a picture with these codes, 100 ms after the one before; a dot is a picture without.
  const look = (pictures) => {
    for (const picture of pictures) {
      const found = seen.firstNew(picture === "." ? [] : picture === "2" ? ["A", "B"] : [picture], (now += 100));
      if (found) counted.push(found);
    }
    return counted.splice(0).join("");
  };
  let now = 0;
  assert.equal(look("AAA....AAA"), "A");
  assert.equal(look(`${".".repeat(22)}A`), "A");
  now += 5000;
  assert.equal(look("A"), "", "a slow phone has not looked meanwhile");
  assert.equal(look("AB"), "B");
  assert.equal(look("BBBBBBBBA"), "A", "another one came");
  assert.equal(look(`${".".repeat(22)}222222ABABABABABABAB222222`), "AB", "two codes on one sheet");
});

test("a code that changes before the camera counts once, and again after an old picture", () => {
  const seen = new SeenCodes();
  const look = (text) => seen.firstNew([text], (now += 100));
  let now = 0;
  assert.equal(look("T/A/111111"), "T/A/111111");
  seen.answered("T/A/111111", false);
  assert.equal(look("T/A/222222"), undefined);
  assert.equal(look("T/B/111111"), "T/B/111111");
  seen.answered("T/B/111111", true);
  assert.equal(look("T/B/111111"), undefined, "the same picture");
  assert.equal(look("T/B/222222"), "T/B/222222");
  seen.answered("T/B/222222", false);
  assert.equal(look("T/B/333333"), undefined);
});

test("a German keyboard's characters lead to the code", () => {
  const code = compactCode(newTicket({}), EVENT, key).replaceAll("+", "0");
  assert.equal(fromGermanLayout(Array.from(code, onGermanKeyboard).join("")), code);
});

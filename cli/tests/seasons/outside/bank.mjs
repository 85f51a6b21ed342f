// The house's bank, and the clerk who imports its statements. The bank takes transfers back, with or without marking that as a reversal,
// and executes payout files. Each new line is imported in the same step, in a statement that overlaps the previous one.

import assert from "node:assert/strict";
import { BANK_ACCOUNT, inDays } from "../house.mjs";
import { poll } from "../http.mjs";
import { reserve } from "./buyers.mjs";

const BANK = "/organizer/bank";
const OVERLAP = 2;

/** An entry of CAMT.053. */
function entryOf({ id, date, amount, text, iban, isMarked }) {
  const role = amount > 0 || isMarked ? "Dbtr" : "Cdtr";
  const party = `<${role}><Nm>A Payer</Nm></${role}><${role}Acct><Id><IBAN>${iban}</IBAN></Id></${role}Acct>`;
  return `<Ntry><Amt Ccy="EUR">${(Math.abs(amount) / 100).toFixed(2)}</Amt><CdtDbtInd>${amount > 0 ? "CRDT" : "DBIT"}</CdtDbtInd>
    ${isMarked ? "<RvslInd>true</RvslInd>" : ""}<Sts>BOOK</Sts><BookgDt><Dt>${date}</Dt></BookgDt><AcctSvcrRef>${id}</AcctSvcrRef>
    <NtryDtls><TxDtls><RltdPties>${party}</RltdPties><RmtInf><Ustrd>${text}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>`;
}

/** The bank moves money between the house and a buyer, and a clerk imports the statement. */
async function book(season, purchase, movement) {
  const { bankLines } = season;
  const line = { id: `LINE${bankLines.length}`, date: inDays(0).slice(0, 10), iban: purchase.iban, ...movement };
  bankLines.push(line);
  purchase.lines.push(line);
  const entries = bankLines.slice(-1 - OVERLAP).map(entryOf).join("");
  const file = `<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>${BANK_ACCOUNT.iban}</IBAN></Id></Acct>${entries}</Stmt></BkToCstmrStmt></Document>`;
  const send = () => season.client.ask(season.clerks[0], "POST", `/api/v1${BANK}/statements?dry_run=false`, file);
  const answer = await poll(send, (answer) => answer?.body.error !== "BANK_ENTRY_CHANGED" && !answer?.body.unfinished);
  assert.equal(answer?.status, 200, JSON.stringify(answer));
}

const entriesOf = async (season, { iban }) => (await season.get(season.manager, BANK)).entries.filter((entry) => entry.party.iban === iban);
const decide = (season, entry, decision) => season.post(season.clerks[0], `${BANK}/entries/${entry.entry_id}`, decision);

/** One transfer pays one order or two. Some buyers send it twice, and the clerk returns the second one. */
export async function buyByTransfer(season) {
  const { random } = season;
  const [events, customer] = [[season.pickSeatedEvent()], random.pick(season.customers)];
  if (random.chance(0.3)) events.push(season.pickSeatedEvent());
  const [purchase, references] = [season.newPurchase(customer), []];
  let amount = 0;
  for (const event of new Set(events)) {
    const order = await reserve(season, customer, event);
    const { bank_transfer, price } = await season.post(customer, `/orders/${order.id}/bank-transfer`, {});
    season.note(order.id, `${event.name}, ${customer.name}: ${price.amount}`);
    purchase.orders.push({ ...order, reference: bank_transfer.reference });
    references.push(bank_transfer.reference);
    amount += price.amount;
  }
  const text = references.join(" ");
  await book(season, purchase, { amount, text });
  for (const order of references.length > 1 ? references : []) await decide(season, (await entriesOf(season, purchase))[0], { action: "book", order });
  await season.settle(purchase, ({ view }) => view.status === "paid");
  if (references.length === 1 && random.chance(0.15)) {
    season.note(purchase.id, "is paid twice");
    await book(season, purchase, { amount, text });
    await decide(season, (await entriesOf(season, purchase))[0], { action: "return" });
  }
  return [purchase];
}

/** The bank takes a purchase's only transfer back, whatever was refunded of it. */
export async function reverseTransfer(season) {
  const isReversible = ({ lines }) => lines.filter((line) => line.amount > 0).length === 1 && !lines.some((line) => line.isReversal);
  const purchase = season.pickPurchase(isReversible);
  const [{ amount, text }, isMarked] = [purchase.lines[0], season.random.chance(0.5)];
  season.note(purchase.id, `${amount}, ${isMarked ? "marked" : "not marked"}`);
  season.count(isMarked ? "marked reversal" : "unmarked reversal");
  await book(season, purchase, { amount: -amount, text, isReversal: true, isMarked });
  return [purchase];
}

/** A clerk transfers a payout that is recorded. It has the order's reference, if there is one. */
export function transferByHand(season, purchase, order, amount) {
  return book(season, purchase, { amount: -amount, text: `Refund ${order.reference ?? "of tickets"}`, isRefund: true });
}

/** The clerk asks the bank about each listed debit, and tells Usher the truth. */
export async function decideDebits(season) {
  const { entries } = await season.get(season.manager, BANK);
  const purchases = [];
  for (const entry of [...entries.filter((it) => it.posted), ...entries.filter((it) => !it.posted)]) {
    const purchase = season.purchases.find(({ iban }) => iban === entry.party.iban);
    const isOpenReversal = (line) => line.isReversal && !line.isDecided && line.amount === -entry.amount.amount;
    const reversal = purchase.lines.find(isOpenReversal);
    // A posted reversal can only be dismissed, and so can any debit in release 0.5.
    const action = entry.actions.find((action) => action === (reversal ? "reverse" : "refund")) ?? "dismiss";
    season.note(purchase.id, `${entry.reason} of ${entry.amount.amount}: ${action}`);
    season.count(`decide a debit: ${action}`);
    await decide(season, entry, { action });
    if (reversal) reversal.isDecided = true;
    purchases.push(purchase);
  }
  return purchases;
}

/** The bank executes the file. */
export async function payOutByFile(season) {
  const clerk = season.random.pick(season.clerks);
  const file = await season.request(clerk, `${BANK}/files`);
  if (!file) return [];
  const path = `${BANK}/files/${file.file_id}`;
  const transfers = [...(await season.get(clerk, path)).matchAll(/<InstdAmt Ccy="EUR">(\d+)\.(\d\d)<.*?<IBAN>(\w+)<.*?<Ustrd>(.*?)</gs)];
  assert.equal(transfers.length, file.count, "the transfers in the file");
  await season.client.send(clerk, "DELETE", `/api/v1${path}`);
  const purchases = [];
  for (const [, whole, cents, iban, text] of transfers) {
    const purchase = season.purchases.find((purchase) => purchase.iban === iban);
    season.note(purchase.id, Number(whole + cents));
    season.count("transfer in a payout file");
    await book(season, purchase, { amount: -Number(whole + cents), text, isRefund: true });
    purchases.push(purchase);
  }
  return purchases;
}

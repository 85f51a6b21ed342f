// Goal: the journal has the money that Adyen and the bank have really moved, and Usher refunds no money that it does not have.
//
// Method: random seasons pay at the stand-in of Adyen (`test-adyen`) and at a bank (`bank.mjs`), which both take money back. `rules.mjs`
// compares their own books with the journal. No model predicts an amount.
//
//     cargo run -p test-adyen     # prints its address
//     SEASONS=50 node cli/tests/seasons/outside/main.mjs target/debug/usher ADDRESS
//
// A seed decides a season's steps and the settings of its merchant account. Seasons with the same settings share one node.
//
// A season has 60 steps, and `cargo xtask test --long` runs three. Adyen lets captures and refunds fail and repeats
// most of them, reports duplicate and second chargebacks, and lacks funds during a cancellation. Some merchant accounts
// omit references.
//
// Three cases are left out. Each step ends when Usher has received its movements, so only the simulator covers races
// between a refund and a chargeback. No season lasts the ten days after which a suspension expires. If an account's
// webhooks do not name the dispute, a payment with several disputes gets only one reversal, because Usher cannot
// distinguish a second one from a repeated delivery.

import { forAll, printFailures, printResult, times, weighted } from "../base.mjs";
import { Cluster } from "../cluster.mjs";
import { openHouse } from "../house.mjs";
import { Adyen } from "./adyen.mjs";
import { buyByTransfer, decideDebits, payOutByFile, reverseTransfer } from "./bank.mjs";
import { buyAtAdyen, buyResold, listForResale, returnTicket } from "./buyers.mjs";
import { cancelEvent, exchange, move, payOutCredit, payOutDebt, payOutDebts, refundAmount, refundTickets, repeatRefunds } from "./office.mjs";
import { advanceDispute, chargeBack, failCapture, failRefund, refundInCustomerArea, repeatAllFailures, repeatFailure } from "./provider.mjs";
import { checkJournal } from "./rules.mjs";
import { OutsideSeason } from "./season.mjs";

const COUNT = Number(process.env.SEASONS ?? 3);
const FIRST_SEED = Number(process.env.SEASONS_SEED ?? 1);
const SEASONS_PER_ACCOUNT = 9;
const MERCHANT_ACCOUNT = "TheatreECOM";
/** The first account sends the least that Adyen's guides allow. */
const ACCOUNTS = [false, true].flatMap((names_reversed_disputes) => ["omitted", "payment", "call"].map((modification_reference) => ({
  modification_reference, names_reversed_disputes, omits_optional_fields: modification_reference === "omitted", says_auto_recaptured: names_reversed_disputes,
})));

const BUY = weighted([[buyAtAdyen, 3], [buyByTransfer, 2]]);
const ANY = weighted([
  [buyAtAdyen, 5], [buyByTransfer, 3], [buyResold, 5],
  [returnTicket, 9], [listForResale, 3], [refundTickets, 5], [refundAmount, 3], [payOutCredit, 3], [move, 4], [exchange, 5], [payOutDebt, 8],
  [failCapture, 4], [failRefund, 8], [repeatFailure, 4], [chargeBack, 3], [advanceDispute, 5], [refundInCustomerArea, 2],
  [reverseTransfer, 4], [decideDebits, 4], [payOutByFile, 5],
]);
/** The choices for each step: before, while and after the account lacks funds. */
const PARTS = [[...times(3, BUY), ...times(30, ANY)], [[cancelEvent], ...times(3, ANY)], [[repeatRefunds], ...times(14, ANY), [cancelEvent], ...times(6, ANY)]];
/** Afterwards no movement is open, and no buyer is owed money that the house has. */
const ENDING = [[repeatAllFailures], [decideDebits], [payOutByFile], [payOutDebts], [decideDebits], [payOutByFile]];

async function play(cluster, adyen, seasons) {
  const part = (choices) => forAll(seasons, async (season) => {
    for (const steps of choices) await season.step(steps);
  });
  await forAll(seasons, openHouse);
  for (const [index, choices] of PARTS.entries()) {
    await adyen.setLacksFunds(index === 1);
    await part(choices);
  }
  await part(ENDING);
  await forAll(seasons, (season) => checkJournal(season, cluster));
  if (!seasons.some((season) => season.failure)) await cluster.succeed("verify", cluster.nodes[0].admin);
}

/** Returns the seasons. An error of the whole cluster is the failure of each. */
async function runCluster(seeds, account) {
  const cluster = new Cluster(process.argv[2]);
  const adyen = new Adyen(process.argv[3], cluster);
  const seasons = [];
  let hasFailed = true;
  try {
    const keys = await adyen.openAccount({ merchant_account: MERCHANT_ACCOUNT, ...account });
    await cluster.startWithAdyen(process.argv[3], MERCHANT_ACCOUNT, keys);
    seasons.push(...seeds.map((seed) => new OutsideSeason(seed, cluster, adyen)));
    await play(cluster, adyen, seasons).catch((error) => seasons.forEach((season) => (season.failure ??= error)));
    hasFailed = seasons.some((season) => season.failure);
  } finally {
    await cluster.stop({ keepsFiles: hasFailed });
    console.log(`seeds ${seeds.join(" ")}, ${JSON.stringify(account)}: ${hasFailed ? `FAILED, logs and data are in ${cluster.dir}` : "ok"}`);
  }
  printFailures(seasons, "cargo xtask seasons 1 --outside");
  return seasons;
}

const blockOf = (seed) => Math.floor((seed - 1) / SEASONS_PER_ACCOUNT);
const seeds = Array.from({ length: COUNT }, (_, index) => FIRST_SEED + index);
const seasons = [];
for (const block of new Set(seeds.map(blockOf))) {
  seasons.push(...(await runCluster(seeds.filter((seed) => blockOf(seed) === block), ACCOUNTS.at(block % ACCOUNTS.length))));
}
printResult(seasons, "keep both rules");

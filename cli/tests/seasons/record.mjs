// Comparison of the record in PostgreSQL, which has followed the seasons of a cluster, with a fresh copy, the models and the statements.

import { QUERIES } from "../postgres/manual.mjs";
import { agree, totals } from "./differences.mjs";
import { inDays } from "./house.mjs";

const taxTotals = (lines) => totals(lines.flatMap(({ rate, net, tax }) => [[`net ${rate ?? null}`, net], [`tax ${rate ?? null}`, tax]]));

export async function checkRecord(exporters, exporter, seasons) {
  await exporters.agree(exporter);
  const rows = (heading) => exporters.postgres.rows(QUERIES.get(heading));
  await agree(async (found) => {
    const balances = (await rows("Balances of the accounts")).map(({ account, balance }) => [account, balance]);
    const modelled = seasons.flatMap(({ model }) => Object.entries(model.accounts(model.state.orders)));
    found.same("accounts in PostgreSQL", totals(balances), totals(modelled));
    const stated = [];
    for (const month of new Set([inDays(-1), inDays(1)].map((time) => time.slice(0, 7)))) {
      for (const season of seasons) stated.push(...(await season.get(season.manager, `/organizer/statement?month=${month}`)).currencies);
    }
    const exported = (await rows("Tax per month")).map((line) => ({ ...line, rate: line.tax_rate }));
    found.same("tax in PostgreSQL, and in the statements", taxTotals(exported), taxTotals(stated.flatMap((statement) => statement.tax)));
  });
}

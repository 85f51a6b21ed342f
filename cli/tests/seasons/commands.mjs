// Comparison of the operator's commands with the models of all seasons of a cluster.

import { agree, totals } from "./differences.mjs";
import { sum } from "./model.mjs";
import { actAtProvider, isAtProvider, paymentsOf } from "./provider.mjs";

/** The export takes the provider's fees out of its account, and the tax out of sales. */
const PART_OF = { provider_fees: "provider", tax: "sales" };

async function checkExport(cluster, seasons) {
  const output = await cluster.succeed("payments", "export", ...cluster.admin);
  const [names, ...rows] = output.trim().split("\n").map((row) => row.split(","));
  const lines = rows.map((cells) => Object.fromEntries(names.map((name, index) => [name, cells[index]])));
  // The model has one account for all providers, and the export has `provider:NAME` for each named one.
  for (const line of lines) [line.account] = line.account.split(":");
  for (const season of seasons) {
    await season.guard(() => agree(async (found) => {
      for (const order of season.model.state.orders) {
        const own = lines.filter((line) => line.order === order.id);
        const balances = totals(own.map((line) => [PART_OF[line.account] ?? line.account, line.debit - line.credit]));
        found.same(`export of ${order.id}`, balances, totals(Object.entries(season.model.accounts([order]))));
        const fees = sum(own.filter((line) => line.account === "provider_fees"), (line) => line.debit - line.credit);
        found.same(`provider's fees of ${order.id}`, fees, sum(await paymentsOf(season, order.id), (one) => Math.min(one.fee, one.amount)));
      }
    }));
  }
}

function checkReconciliation(cluster, planted) {
  return agree(async (found) => {
    const { code, output } = await cluster.run("payments", "reconcile", ...cluster.admin);
    const named = new Set([...output.matchAll(/order ([0-9a-f-]{36})/g)].map(([, id]) => id));
    const expected = { code: planted.length > 0 ? 1 : 0, orders: planted.toSorted() };
    found.same(`usher payments reconcile\n${output}`, { code, orders: [...named].sort() }, expected);
  });
}

/** Changes one payment of each season at the provider, and loses the webhook. Returns the ids of the orders. */
async function plantDifferences(cluster, seasons) {
  cluster.losesWebhooks = true;
  const planted = [];
  for (const season of seasons) {
    const orders = season.model.state.orders.filter((order) => isAtProvider(order) && !order.isExpired && order.disputes.length === 0);
    if (orders.length === 0) continue;
    const order = season.random.pick(orders);
    await actAtProvider(season, order, ...season.random.pick([["refund", { amount: 1 }], ["dispute", { amount: 1 }], ["bounce"]]));
    season.count("planted difference");
    planted.push(order.id);
  }
  return planted;
}

export async function checkCommands(cluster, seasons) {
  await checkExport(cluster, seasons);
  const providers = Object.values(cluster.providers).flatMap((address) => ["--provider", `http://${address}`]);
  await cluster.succeed("verify", ...cluster.nodes.map((node) => node.admin), ...providers);
  await checkReconciliation(cluster, []);
  await checkReconciliation(cluster, await plantDifferences(cluster, seasons));
}

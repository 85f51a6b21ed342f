// Shows a snapshot of the cluster.

import {
  byId, create, formatBytes, formatCount, formatNumber, formatTime, setText, updateChildren, updateList,
} from "./dom.js";
import { changeSale, drain, moveLeader } from "./act.js";

// The limits up to which the cluster considers a replica ready (server/src/membership/mod.rs).
const LAG_ENTRIES_MAX = 1000;
const SILENCE_MS_MAX = 3000;

export function show(snapshot) {
  showSource(snapshot);
  showWarnings(snapshot);
  showRates(snapshot);
  showEvents(snapshot);
  showNodes(snapshot);
  showGroups(snapshot);
}

function showSource({ node, at }) {
  setText(byId("source"), `cluster ${node.cluster_id}, as seen by node ${node.node_id} at ${formatTime(at)}`);
}

function showWarnings({ node, members, releases, releases_problem: releasesProblem, groups }) {
  const warnings = node.health.warnings.map((warning) => `Node ${node.node_id}: ${warning}`);
  const silent = (releases?.nodes ?? []).filter(({ id, release }) => !release && id !== node.node_id);
  if (silent.length > 0) warnings.push(`No answer from node ${silent.map(({ id }) => id).join(", node ")}`);
  const leaderless = groups.filter((group) => group.leader === null).map(groupName);
  if (leaderless.length > 0) warnings.push(`No leader answers: ${leaderless.join(", ")}`);
  if (!members) warnings.push("The cluster has not been initialized: run “usher init” once.");
  else if (members.outside) {
    warnings.push("This node is not a member of the system group. Its data may be outdated: open the page of another node.");
  }
  if (releasesProblem && members) warnings.push(`It is unknown which nodes answer: ${releasesProblem}`);
  for (const { reason, remedy } of members?.blocked ?? []) warnings.push(`Blocked: ${reason}; ${remedy}`);
  if (members?.failed) warnings.push(`The last step failed: ${members.failed}`);
  byId("attention").hidden = warnings.length === 0;
  updateList(byId("warnings"), warnings);
}

function showRates({ api, node, payments_owed: payments, messages_owed: messages }) {
  const latency = (ms) => (ms === null ? "above the measured range" : `at most ${formatNumber(ms)} ms`);
  const rates = api
    ? `Node ${node.node_id}, last ${formatNumber(api.seconds)} s: ` +
      `${formatNumber(api.reserves_per_s)} reservations a second (${formatNumber(api.granted_per_s)} granted)` +
      (api.reserves_per_s > 0 ? `, latency ${latency(api.p50_ms)} (median) and ${latency(api.p99_ms)} (99 %)` : "") +
      `, ${formatNumber(api.pays_per_s)} payments a second. ` +
      showProvider(api.provider, latency)
    : "Measuring request rates. ";
  const pending =
    `Whole cluster: ${formatCount(payments, "payment waits", "payments wait")} for the provider, ` +
    `${formatCount(messages, "message", "messages")} between shards in delivery.`;
  setText(byId("rates"), rates + pending);
}

function showProvider(provider, latency) {
  if (!provider.calls_per_s) return "";
  return (
    `Payment provider: ${formatNumber(provider.calls_per_s)} calls a second, ` +
    `${formatNumber(provider.refused_per_s)} payments refused, ${formatNumber(provider.unanswered_per_s)} calls without an answer; ` +
    `authorizations take ${latency(provider.p50_ms)} (median) and ${latency(provider.p99_ms)} (99 %). `
  );
}

/** Text, class and possible changes of each state of a sale. */
const SALE_STATES = {
  scheduled: ["scheduled", "wait", ["open", "rate", "close"]],
  open: ["open", "good", ["pause", "rate", "close"]],
  paused: ["paused", "wait", ["resume", "rate", "close"]],
  closed: ["closed", "faint", []],
  sold_out: ["sold out", "faint", ["pause", "rate", "close"]],
};

const BUTTONS = { open: "Open…", pause: "Pause…", resume: "Resume…", rate: "Admission rate…", close: "Close…" };

function showEvents({ events, events_more: more }) {
  updateChildren(byId("events"), [...events].reverse(), (event) => event.event_id, createEvent);
  const note = byId("events-note");
  note.hidden = events.length > 0 && more === 0;
  setText(note, more > 0 ? `${formatCount(more, "older event is", "older events are")} not shown.` : "No events yet.");
}

function createEvent(event) {
  const title = create("h3", { id: `event-${event.event_id}` });
  const state = create("span", { class: "state" });
  const place = create("p", { class: "note" });
  const shares = ["sold", "held", "free", "blocked"].map((className) => create("span", { class: className }));
  const bar = create("div", { class: "bar", "aria-hidden": "true" }, ...shares);
  const counts = create("dl");
  const buttons = Object.entries(BUTTONS).map(([action, label]) => {
    const button = create("button", { type: "button" }, label);
    button.addEventListener("click", () => changeSale(event, action));
    return [action, button];
  });
  const element = create("article", { class: "event", "aria-labelledby": title.id },
    create("div", { class: "head" }, title, state), place, bar, counts,
    create("div", { class: "buttons control" }, ...buttons.map(([, button]) => button)));
  const update = (updated) => {
    event = updated;
    const { counts: seats, queue } = event;
    const [text, className, actions] = SALE_STATES[event.sale] ?? [event.sale, "", []];
    setText(title, event.name);
    setText(state, text, `state ${className}`);
    setText(place, `${event.venue}; opens ${formatTime(event.opens_at)}`);
    [seats.sold, seats.held, seats.available, seats.blocked].forEach((share, index) => {
      shares[index].style.flexGrow = share;
    });
    const lines = [
      ["Sold", seats.sold, "sold"],
      ["Held", seats.held, "held"],
      ["Available", seats.available, "free"],
      ["Blocked", seats.blocked, "blocked"],
      ["In payment", event.pinned, ""],
    ];
    if (queue) {
      lines.push(["Waiting", queue.waiting, ""], ["Admitted", queue.admitted, ""]);
      lines.push(["Admitted per minute", queue.admit_per_minute, ""]);
    }
    for (const [name, room] of event.phases ?? []) {
      lines.push([`${name}: waiting`, room.waiting, ""], [`${name}: admitted`, room.admitted, ""]);
    }
    updateChildren(counts, lines, ([label]) => label, ([label, , className]) => {
      const value = create("dd");
      const pair = create("div", {}, create("dt", { class: className }, label), value);
      return { element: pair, update: ([, count]) => setText(value, formatNumber(count)) };
    });
    for (const [action, button] of buttons) {
      button.hidden = !actions.includes(action) || (action === "rate" && !queue);
    }
  };
  return { element, update };
}

function showNodes(snapshot) {
  const { node: source, members, releases } = snapshot;
  const version = releases
    ? `Cluster version ${releases.version}. ${releases.missing.join("; ")}` +
      (releases.common > releases.version && releases.missing.length === 0
        ? `All nodes support version ${releases.common}: “usher cluster upgrade --finish” raises it permanently.`
        : "")
    : "The cluster version is unknown: no leader of the system group answers.";
  setText(byId("version"), version);
  const nodes = (members?.nodes ?? []).map((node) => ({ ...node, snapshot }));
  updateChildren(byId("nodes"), nodes, (node) => node.id, createNodeRow);
  setText(byId("nodes-note"),
    `Clocks are compared with node ${source.node_id}, which serves this page. It does not know the disks and warnings of ` +
    "other nodes: open their pages, or use “usher cluster status --admin A,B,C”.");
  const steps = (members?.steps ?? []).map((step) => `Next: ${step}`);
  if (members?.did && !members.settled) steps.unshift(`Done: ${members.did}`);
  byId("steps").hidden = steps.length === 0;
  updateList(byId("steps-list"), steps);
  byId("rebalance").hidden = !members;
}

/** A table row with a header cell and one cell for each further class name; the last cell has a button. */
function createRow(classNames, label, onClick) {
  const button = create("button", { type: "button", class: "control" }, label);
  button.addEventListener("click", onClick);
  const cells = [create("th", { scope: "row" }), ...classNames.map((name) => create("td", { class: name }))];
  const last = create("td", { class: "control-column" }, button);
  return { element: create("tr", {}, ...cells, last), cells, button };
}

function roleOf({ role, state, votes }) {
  const [text, className] = membershipOf(state, votes);
  return [role === "shard" ? `shard node, ${text}` : text, className];
}

function membershipOf(state, votes) {
  if (state === "draining") return votes === 0 ? ["drained", "wait"] : ["draining", "wait"];
  if (state === "leaving") return ["leaving", "wait"];
  return votes > 0 ? ["voter", ""] : ["learner", "faint"];
}

function clockOf(node, source) {
  const { clocks, clock_is_far: isFar } = source.health;
  if (node.id === source.node_id) return isFar ? ["far from others", "bad"] : ["–", "faint"];
  const clock = clocks[node.id];
  return clock ? [`${clock.ahead_ms > 0 ? "+" : ""}${clock.ahead_ms} ms, ± ${clock.error_ms}`, ""] : ["unknown", "faint"];
}

function diskOf(node, source) {
  if (node.id !== source.node_id) return ["unknown", "faint"];
  const { room: level, disk_free_bytes: free } = source.health;
  return [`${level}${free === null ? "" : `, ${formatBytes(free)} free`}`, level === "ample" ? "" : "bad"];
}

function createNodeRow(node) {
  const classNames = ["", "", "", "", "", "number", "number", "number", "", ""];
  const { element, cells, button } = createRow(classNames, "", () => drain(node));
  const update = (updated) => {
    node = updated;
    const { node: source, releases } = node.snapshot;
    const isSource = node.id === source.node_id;
    const release = releases?.nodes.find(({ id }) => id === node.id)?.release;
    const answers = isSource || release ? ["yes", "good"] : ["no", "bad"];
    setText(cells[0], isSource ? `${node.id} (this page)` : node.id);
    setText(cells[1], ...roleOf(node));
    setText(cells[2], ...(releases ? answers : ["unknown", "faint"]));
    setText(cells[3], node.zone || "–");
    setText(cells[4], node.peer);
    setText(cells[5], release ?? (isSource ? source.version : "–"));
    setText(cells[6], formatNumber(node.leads));
    setText(cells[7], `${formatNumber(node.votes)} of ${formatNumber(node.replicas)}`);
    setText(cells[8], formatNumber(node.lag), node.lag > LAG_ENTRIES_MAX ? "number bad" : "number");
    setText(cells[9], ...clockOf(node, source));
    setText(cells[10], ...diskOf(node, source));
    button.hidden = node.state === "leaving";
    setText(button, node.state === "member" ? "Drain…" : "Undrain…");
    button.setAttribute("aria-label", `${button.textContent} node ${node.id}`);
  };
  return { element, update };
}

const groupName = ({ group }) => (group === 0 ? "system" : `shard ${group}`);

function showGroups({ groups }) {
  updateChildren(byId("groups"), groups, (group) => group.group, createGroupRow);
}

function stateOf(group) {
  if (group.stuck) return ["stuck", "bad"];
  if (group.role === "stopped") return ["stopped here", "bad"];
  if (group.leader === null) return ["no leader", "bad"];
  return group.changing ? ["changing voters", "wait"] : ["ok", "good"];
}

function createReplica() {
  const element = create("span");
  const update = (replica) => {
    const silent = replica.heard_ms === null || replica.heard_ms > SILENCE_MS_MAX;
    const notes = `${replica.votes ? "" : ", no vote"}${silent ? ", no answer" : ""}`;
    const bad = silent || replica.lag > LAG_ENTRIES_MAX;
    setText(element, `${replica.node}: ${formatNumber(replica.lag)}${notes}`, bad ? "replica bad" : "replica");
  };
  return { element, update };
}

function createGroupRow(group) {
  const classNames = ["", "", "number", "", "number", "number", "number", "number", "number"];
  const { element, cells, button } = createRow(classNames, "Move leader…", () => moveLeader(group));
  button.setAttribute("aria-label", `Move leader of ${groupName(group)}…`);
  const update = (updated) => {
    group = updated;
    setText(cells[0], groupName(group));
    setText(cells[1], ...(group.leader === null ? ["none", "bad"] : [`node ${group.leader}`, ""]));
    setText(cells[2], ...stateOf(group));
    updateChildren(cells[4], group.replicas, (replica) => replica.node, createReplica);
    const { term, last_log: lastLog, applied, since_snapshot: sinceSnapshot, places: seats, orders } = group;
    const numbers = { 3: term, 5: lastLog, 6: applied, 7: sinceSnapshot, 8: seats, 9: orders };
    for (const [index, value] of Object.entries(numbers)) setText(cells[index], formatNumber(value));
    button.hidden = !group.replicas.some((replica) => replica.votes && replica.node !== group.leader);
  };
  return { element, update };
}

// Changes that operators make. A dialog explains each change before it is made. The page uses the same routes
// as the command line and shows their responses.

import { byId, create, formatCount, formatNumber, setText, updateList } from "./dom.js";

/** The API key, if one was entered. It is kept only in this variable. */
let key = "";

export function setKey(text) {
  key = text;
}

/** Headers of every request. */
export function headers(more = {}) {
  return key === "" ? more : { ...more, Authorization: `Bearer ${key}` };
}

/** The reason in an error response. */
export async function refusal(response) {
  const body = await response.text();
  try {
    const problem = JSON.parse(body);
    if (problem.detail) return `${problem.detail} (${problem.error})`;
  } catch {
    // Not a problem document (RFC 9457): the text is shown as it is.
  }
  return body.trim() || `the node answered with status ${response.status}`;
}

async function request(method, path, body) {
  const options = { method, cache: "no-store", headers: headers() };
  if (body !== undefined) {
    options.headers = headers({ "Content-Type": "application/json" });
    options.body = JSON.stringify(body);
  }
  let response;
  try {
    response = await fetch(path, options);
  } catch {
    throw new Error("the node does not answer. The change may have been made; repeating it is safe");
  }
  if (!response.ok) throw new Error(await refusal(response));
  return response.json();
}

function showOutcome(text) {
  byId("outcome").hidden = false;
  setText(byId("outcome-text"), text);
}

/**
 * Opens the dialog and makes the change when the operator confirms it.
 * change: { title, texts, button, danger, field: {label, control}, prepare, apply }
 * prepare (optional) resolves to the steps of the change, or throws why it is impossible. apply resolves to the outcome.
 */
function confirmChange(change) {
  const dialog = byId("dialog");
  const [confirm, problem, steps] = [byId("dialog-confirm"), byId("dialog-problem"), byId("dialog-steps")];
  setText(byId("dialog-title"), change.title);
  byId("dialog-text").replaceChildren(...change.texts.map((text) => create("p", {}, text)));
  byId("dialog-field").hidden = !change.field;
  setText(byId("dialog-label"), change.field?.label ?? "");
  byId("dialog-control").replaceChildren(...(change.field ? [change.field.control] : []));
  setText(confirm, change.button, change.danger ? "danger" : "primary");
  const showSteps = (lines) => {
    steps.hidden = lines.length === 0;
    updateList(steps, lines);
  };
  const showProblem = (error) => {
    problem.hidden = false;
    setText(problem, error.message);
  };
  showSteps([]);
  problem.hidden = true;
  confirm.disabled = false;
  // Identifies this opening of the dialog: a late response must not appear in the next one.
  const opening = (dialog.opening = {});
  const isOpen = () => dialog.opening === opening && dialog.open;
  // The change can be confirmed only after its steps were shown.
  let prepared = !change.prepare;
  const prepare = async () => {
    confirm.disabled = true;
    problem.hidden = true;
    let lines = [];
    try {
      lines = await change.prepare();
      prepared = true;
    } catch (error) {
      prepared = false;
      if (isOpen()) showProblem(error);
    }
    if (!isOpen()) return;
    showSteps(lines);
    setText(confirm, prepared ? change.button : "Try again");
    confirm.disabled = false;
  };
  const apply = async () => {
    confirm.disabled = true;
    problem.hidden = true;
    try {
      const outcome = await change.apply();
      if (isOpen()) dialog.close();
      showOutcome(outcome);
    } catch (error) {
      if (!isOpen()) showOutcome(`${change.title}: ${error.message}`);
      else showProblem(error);
    }
    if (isOpen()) confirm.disabled = false;
  };
  byId("dialog-cancel").onclick = () => dialog.close();
  byId("dialog-form").onsubmit = (event) => {
    event.preventDefault();
    if (prepared) apply();
    else prepare();
  };
  if (change.field) change.field.control.onchange = change.prepare ? prepare : null;
  dialog.showModal();
  if (change.prepare) prepare();
}

const HOLDS_STAY = "Buyers who hold seats keep them until their hold ends, and can pay.";

const SALE_CHANGES = {
  open: {
    title: "Open the sale", button: "Open",
    texts: (event) => [`The sale of “${event.name}” starts now, regardless of its opening time.`,
      event.queue ? "If the queue has not been drawn yet, it is drawn now, among the buyers who have joined." : ""],
  },
  pause: {
    title: "Pause the sale", button: "Pause",
    texts: (event) => [`Until the sale of “${event.name}” is resumed, no seats can be reserved and no buyers are admitted.`,
      HOLDS_STAY],
  },
  resume: {
    title: "Resume the sale", button: "Resume",
    texts: (event) => [`Seats of “${event.name}” can be reserved again, and buyers are admitted again.`],
  },
  close: {
    title: "Close the sale permanently", button: "Close permanently", danger: true,
    texts: (event) => [`The sale of “${event.name}” ends and can never be opened again.`,
      `${formatCount(event.counts.available, "seat is", "seats are")} still available` +
      (event.queue ? `, ${formatCount(event.queue.waiting, "buyer is", "buyers are")} waiting.` : "."),
      HOLDS_STAY],
  },
};

/** Opens, pauses, resumes or closes a sale, or changes its admission rate ("rate"). */
export function changeSale(event, action) {
  const path = `/admin/events/${encodeURIComponent(event.event_id)}/sale`;
  if (action === "rate") return changeAdmissionRate(event, path);
  const change = SALE_CHANGES[action];
  confirmChange({
    ...change,
    texts: change.texts(event).filter((text) => text !== ""),
    apply: async () => {
      const response = await request("PATCH", path, { action });
      return `The sale of “${event.name}” is ${response.sale.replace("_", " ")}.`;
    },
  });
}

function changeAdmissionRate(event, path) {
  const rate = event.queue.admit_per_minute;
  const control = create("input", {
    id: "dialog-input", type: "number", min: 0, max: 10000000, step: 1, required: "", value: rate,
  });
  confirmChange({
    title: "Change the admission rate",
    texts: [`${formatNumber(rate)} buyers a minute are admitted to “${event.name}” while seats are available.`,
      "The new rate applies at once; 0 stops admission. The order of the queue does not change."],
    field: { label: "Buyers admitted per minute", control },
    button: "Change",
    apply: async () => {
      const response = await request("PATCH", path, { admit_per_minute: control.valueAsNumber });
      return `“${event.name}” admits ${formatNumber(response.admit_per_minute)} buyers a minute.`;
    },
  });
}

const NO_STEPS = "No replica or leader has to move.";

/** The steps that a change of members needs. */
async function dryRun(path, body) {
  const plan = await request("POST", `${path}?dry_run=true`, body);
  const blocked = plan.blocked.map(({ reason, remedy }) => `Blocked: ${reason}; ${remedy}`);
  const lines = [...plan.steps, ...blocked];
  return lines.length === 0 ? [NO_STEPS] : lines;
}

async function changeMembers(path, body, outcome) {
  const { steps } = await request("POST", path, body);
  return steps.length === 0
    ? `${outcome} ${NO_STEPS}`
    : `${outcome} ${formatCount(steps.length, "step follows", "steps follow")}; see “Membership changes”.`;
}

/** Drains a node, or ends its draining. */
export function drain(node) {
  const draining = node.state === "member";
  const [button, route] = draining ? ["Drain", "drain"] : ["Undrain", "undrain"];
  const path = `/admin/members/${node.id}/${route}`;
  const text = draining
    ? `Node ${node.id} transfers its leaderships and votes, one safe step after the other. It keeps its replicas and ` +
      "reports to load balancers that it is not ready. The sale continues."
    : `Node ${node.id} may vote and lead again after the next rebalancing.`;
  confirmChange({
    title: `${button} node ${node.id}`, texts: [text, "Steps:"], button, danger: draining,
    prepare: () => dryRun(path),
    apply: () => changeMembers(path, undefined, `Node ${node.id} will be ${draining ? "drained" : "undrained"}.`),
  });
}

export function rebalance() {
  const path = "/admin/rebalance";
  confirmChange({
    title: "Rebalance the cluster",
    texts: ["Spreads voters and leaders evenly over nodes and zones. This moves data and leaders. A shard pauses for some " +
      "milliseconds while its leader changes.", "Steps:"],
    button: "Rebalance",
    prepare: () => dryRun(path, {}),
    apply: () => changeMembers(path, {}, "The cluster will be rebalanced."),
  });
}

/** Transfers a group's leadership to another of its voters. */
export function moveLeader(group) {
  const path = "/admin/move-leader";
  const targets = group.replicas.filter((replica) => replica.votes && replica.node !== group.leader);
  const control = create("select", { id: "dialog-input" },
    ...targets.map(({ node, lag }) =>
      create("option", { value: node }, `node ${node}, ${formatCount(lag, "entry", "entries")} behind`)));
  const name = group.group === 0 ? "the system group" : `shard ${group.group}`;
  const leader = group.leader === null ? "No node" : `Node ${group.leader}`;
  const body = () => ({ group: group.group, to: Number(control.value) });
  confirmChange({
    title: `Move the leader of ${name}`,
    texts: [`${leader} leads ${name}. Requests wait for some milliseconds while the leader changes.`,
      "If the placement has a preferred leader for this group, it becomes the selected node."],
    field: { label: "New leader", control },
    button: "Move",
    prepare: async () => {
      await request("POST", `${path}?dry_run=true`, body());
      return [];
    },
    apply: async () => `Node ${(await request("POST", path, body())).leader} will lead ${name}.`,
  });
}

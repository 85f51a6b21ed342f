// Receives snapshots of the cluster from the node and shows them. The stream is read with fetch, because
// EventSource cannot send an API key.

import { byId, setText } from "./dom.js";
import { headers, rebalance, refusal, setKey } from "./act.js";
import { show } from "./show.js";

const RECONNECT_MS = 2000;
const SILENCE_MS_MAX = 6000;

let receivedAt = 0;
let connection = new AbortController();

function setStatus(text, className) {
  setText(byId("connection"), text, className);
  byId("main").classList.toggle("stale", className === "bad");
}

function receive(event) {
  const field = (name) => event.split("\n").find((line) => line.startsWith(`${name}: `))?.slice(name.length + 2);
  const data = () => JSON.parse(field("data"));
  if (field("event") === "hello") showIdentity(data());
  if (field("event") === "picture") {
    show(data());
    receivedAt = Date.now();
    setStatus("live", "good");
  }
}

function showIdentity({ who, changes }) {
  document.body.classList.toggle("read-only", !changes);
  const permission = changes ? "may read and change everything" : "may only read";
  setText(byId("identity"), who === "unproven"
    ? `You have no certificate or API key, and ${permission}. The audit log names you “unproven”.`
    : `You are authenticated by the ${who} and ${permission}.`);
}

async function readStream(signal) {
  const response = await fetch("/admin/live", { headers: headers(), cache: "no-store", signal });
  if (response.status === 401) throw new Error(`${await refusal(response)}. Enter it at the bottom of this page`);
  if (!response.ok) throw new Error(await refusal(response));
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ""; ; ) {
    const { done, value } = await reader.read();
    if (done) throw new Error("the node closed the connection");
    const events = (rest + value).split("\n\n");
    rest = events.pop();
    events.forEach(receive);
  }
}

async function stayConnected() {
  for (;;) {
    const current = (connection = new AbortController());
    try {
      await readStream(current.signal);
    } catch (error) {
      // Aborted because the key has changed.
      if (current.signal.aborted) continue;
      const reason = error instanceof TypeError ? "the node does not answer" : error.message;
      setStatus(`not connected: ${reason}`, "bad");
    }
    await new Promise((resolve) => setTimeout(resolve, RECONNECT_MS));
  }
}

setInterval(() => {
  const silence = Date.now() - receivedAt;
  if (receivedAt > 0 && silence > SILENCE_MS_MAX) {
    setStatus(`no data for ${Math.round(silence / 1000)} s: this page is outdated`, "bad");
  }
}, 1000);

function changeKey(text) {
  setKey(text);
  byId("key").value = "";
  byId("remove-key").hidden = text === "";
  // Connects again, with the new identity.
  connection.abort();
}

byId("key-form").addEventListener("submit", (event) => {
  event.preventDefault();
  const text = byId("key").value.trim();
  if (text !== "") changeKey(text);
});
byId("remove-key").addEventListener("click", () => changeKey(""));
byId("dismiss").addEventListener("click", () => (byId("outcome").hidden = true));
byId("rebalance").addEventListener("click", rebalance);

stayConnected();

// Goal: stewards read seats and times as buyers read them on their tickets.
// Method: the page's functions with the values that the server sends. `libs/locale/src/format.rs` has the same examples.

import assert from "node:assert/strict";
import { test } from "node:test";

// The page asks for the browser's language.
globalThis.navigator ??= { language: "en-GB" };
const { clockTime, placeName, seatName } = await import("../../../assets/gate/texts.js");

test("words tell rows from seats where both are numbers", () => {
  const named = (seat) => seatName(seat).replaceAll("\u00a0", " ");
  assert.deepEqual(["F 12", "3 12", "Parkett F 12", "12", null].map(named), ["F 12", "Row 3 Seat 12", "Parkett F 12", "12", ""]);
  assert.equal(placeName({ seat: null, section: "Floor" }), "Floor");
  assert.equal(placeName({}), "Standing");
});

test("02:30 is unambiguous in the night in which clocks go back", () => {
  const shown = (time, zone) => clockTime(Date.parse(time), zone);
  const berlin = ["2027-10-30T23:59:00Z", "2027-10-31T00:30:00Z", "2027-10-31T01:30:00Z", "2027-10-31T02:00:00Z"];
  assert.deepEqual(berlin.map((time) => shown(time, "Europe/Berlin")), [
    "01:59",
    "02:30 (before the clocks go back)",
    "02:30 (after the clocks go back)",
    "03:00",
  ]);
  // Clocks go forward, and over half an hour only.
  assert.equal(shown("2027-03-28T01:30:00Z", "Europe/Berlin"), "03:30");
  assert.equal(shown("2027-04-03T14:45:00Z", "Australia/Lord_Howe"), "01:45 (before the clocks go back)");
  assert.equal(shown("2027-04-03T15:15:00Z", "Australia/Lord_Howe"), "01:45 (after the clocks go back)");
});

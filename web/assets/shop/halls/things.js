// Everything in the hall as a list, for people who do not use the drawing. What is chosen here is chosen there.

import { fill, number } from "../page.js";

const make = (name, properties) => Object.assign(document.createElement(name), properties);

/**
 * @param {import("./studio.js").Studio} studio
 * @param {import("./floor.js").Floor} floor
 * @param {Record<string, string>} words
 */
export function showThings(studio, floor, words) {
  const things = /** @type {HTMLDetailsElement} */ (document.getElementById("things"));
  const list = /** @type {HTMLElement} */ (things.querySelector("ul"));
  /** Blocks that are open in the list, by name. */
  const open = new Set();

  const button = (text, ids) => {
    const chooser = make("button", { type: "button", className: "link", textContent: text });
    chooser.ariaPressed = String(ids.length > 0 && ids.every((id) => studio.ids.has(id)));
    chooser.addEventListener("click", (press) => {
      const isMore = press.shiftKey || press.ctrlKey || press.metaKey;
      studio.choose(isMore ? [...studio.ids, ...ids] : ids);
      floor.reveal();
    });
    chooser.dataset.ids = ids.join();
    const item = make("li", {});
    item.append(chooser);
    return item;
  };
  const seats = (count) => fill(words.seats, number(count));
  const block = (part) => {
    if (part.rows.length === 0) return button(`${part.name}: ${fill(words.stands, number(part.capacity ?? 0))}`, [part.id]);
    const item = button(`${part.name}: ${seats(part.rows.reduce((sum, { chairs }) => sum + chairs.length, 0))}`, part.rows.map(({ id }) => id));
    const rows = make("details", { open: open.has(part.name) });
    rows.append(make("summary", { textContent: part.name }));
    const inner = make("ul", {});
    const show = () => inner.replaceChildren(...part.rows.map((row) => button(`${fill(words.row, row.label)}: ${seats(row.chairs.length)}`, [row.id])));
    if (rows.open) show();
    rows.addEventListener("toggle", () => {
      if (rows.open) open.add(part.name);
      else open.delete(part.name);
      if (rows.open && inner.children.length === 0) show();
    });
    rows.append(inner);
    item.append(rows);
    return item;
  };
  const update = () => {
    if (!things.open) return;
    const focused = /** @type {HTMLElement | null} */ (document.activeElement)?.dataset.ids;
    const marks = studio.plan.marks.map((mark) => button(mark.label ?? words[mark.kind] ?? mark.kind, [mark.id]));
    list.replaceChildren(...marks, ...studio.plan.blocks.map(block));
    if (focused) /** @type {HTMLElement | null} */ (list.querySelector(`[data-ids="${CSS.escape(focused)}"]`))?.focus();
  };
  studio.addEventListener("change", update);
  things.addEventListener("toggle", update);
}

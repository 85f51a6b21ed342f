// The number of places, by category. A category is chosen here to paint with, and gets its name.

import { fill, number } from "../page.js";
import { letterOf } from "../hall-drawing.js";
import { withCategory } from "./add.js";
import { countPlaces } from "./plan.js";
import { chosenThings, setCategory } from "./properties.js";

/** Letters that fit into the line in large type. */
const LONG = 9;
const make = (name, properties) => Object.assign(document.createElement(name), properties);

/**
 * @param {import("./studio.js").Studio} studio
 * @param {Record<string, string>} words
 */
export function showLegend(studio, words) {
  const [total, list, known] = ["total", "legend", "known-categories"].map((id) => /** @type {HTMLElement} */ (document.getElementById(id)));

  const rename = (key, name) => {
    const categories = studio.plan.categories.map((category) => (category.key === key ? { key, name } : category));
    studio.change({ ...studio.plan, categories }, { merge: `category ${key}` });
  };
  const line = ({ key, name }, zone) => {
    const letter = letterOf(zone);
    const item = make("li", {});
    item.dataset.key = key;
    const paint = make("button", { type: "button", className: `mark ${letter}`, textContent: letter });
    paint.addEventListener("click", () => {
      studio.category = key;
      const { rows, chairs, standing } = chosenThings(studio.plan, studio.ids);
      if (rows.length + chairs.length + standing.length > 0) studio.change(setCategory(studio.plan, studio.ids, key));
      else studio.take("paint");
    });
    const field = make("input", { value: name, maxLength: 100, ariaLabel: fill(words.categoryName, letter), autocomplete: "off" });
    field.addEventListener("input", () => field.value.trim() && rename(key, field.value.trim()));
    field.addEventListener("blur", update);
    const remove = make("button", { type: "button", className: "link", textContent: "×" });
    remove.addEventListener("click", () => {
      studio.change({ ...studio.plan, categories: studio.plan.categories.filter((category) => category.key !== key) });
      if (studio.category === key) studio.category = studio.plan.categories[0].key;
    });
    item.append(paint, field, make("strong", {}), remove);
    return item;
  };
  function update() {
    const { plan } = studio;
    const places = countPlaces(plan);
    const all = [...places.values()].reduce((sum, count) => sum + count, 0);
    const isStanding = plan.blocks.some(({ capacity }) => capacity);
    const text = fill(isStanding ? words.places : words.seats, number(all));
    if (total.textContent !== text) total.textContent = text;
    total.classList.toggle("long", text.length > LONG);
    const items = /** @type {HTMLElement[]} */ ([...list.children]);
    const isSame = items.length === plan.categories.length && items.every((item, at) => item.dataset.key === plan.categories[at].key);
    if (!isSame) list.replaceChildren(...plan.categories.map(line));
    plan.categories.forEach(({ key, name }, at) => {
      const [paint, field, count, remove] = /** @type {any} */ (list.children[at].children);
      if (field !== document.activeElement) field.value = name;
      paint.ariaLabel = fill(words.paintWith, name);
      paint.ariaPressed = String(studio.tool === "paint" && studio.category === key);
      count.textContent = number(places.get(key) ?? 0);
      remove.ariaLabel = fill(words.removeCategory, name);
      remove.hidden = plan.categories.length === 1 || places.get(key) !== 0;
    });
    known.replaceChildren(...plan.categories.map(({ name }) => make("option", { value: name })));
  }
  studio.addEventListener("change", update);
  return {
    add() {
      const { plan, key } = withCategory(studio.plan, fill(words.newCategory, letterOf(studio.plan.categories.length)));
      studio.category = key;
      studio.change(plan);
      list.lastElementChild?.querySelector("input")?.select();
    },
  };
}

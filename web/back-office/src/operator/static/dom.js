// Creates and updates elements. All text is set through textContent, because it may come from users (names of
// events).

export const byId = (id) => document.getElementById(id);

/** Creates an element with attributes and children (elements or text). */
export function create(tag, attributes = {}, ...children) {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined && value !== null) created.setAttribute(name, value);
  }
  created.append(...children.map((child) => (child instanceof Node ? child : String(child))));
  return created;
}

/** Sets text and class only if they differ, so that a selection in unchanged text is kept. */
export function setText(element, value, className) {
  const text = String(value);
  if (element.textContent !== text) element.textContent = text;
  if (className !== undefined && element.className !== className) element.className = className;
}

/**
 * Makes the children of parent correspond to items, identified by key. create(item) returns {element, update}. Existing
 * elements are updated and not replaced, so buttons keep the focus.
 */
export function updateChildren(parent, items, key, create) {
  const existing = parent.existing ?? (parent.existing = new Map());
  const keys = new Set(items.map(key));
  for (const [name, child] of existing) {
    if (!keys.has(name)) {
      child.element.remove();
      existing.delete(name);
    }
  }
  items.forEach((item, index) => {
    const name = key(item);
    if (!existing.has(name)) existing.set(name, create(item));
    const { element, update } = existing.get(name);
    if (parent.children[index] !== element) parent.insertBefore(element, parent.children[index] ?? null);
    update(item);
  });
}

/** Shows texts as the items of a list element. */
export function updateList(list, texts) {
  const items = texts.map((text, index) => ({ text, index }));
  updateChildren(list, items, (item) => item.index, () => {
    const element = create("li");
    return { element, update: (item) => setText(element, item.text) };
  });
}

const integer = new Intl.NumberFormat("en");

/** A rounded number, or a dash if it is missing. */
export function formatNumber(value) {
  return value === null || value === undefined ? "–" : integer.format(Math.round(value));
}

export function formatCount(count, singular, plural) {
  return `${formatNumber(count)} ${count === 1 ? singular : plural}`;
}

export function formatBytes(count) {
  const units = ["B", "kB", "MB", "GB", "TB"];
  let [value, unit] = [count, 0];
  while (value >= 1000 && unit < units.length - 1) [value, unit] = [value / 1000, unit + 1];
  return `${value < 10 && unit > 0 ? value.toFixed(1) : Math.round(value)} ${units[unit]}`;
}

/** An RFC 3339 time in UTC, for display. */
export function formatTime(time) {
  return time.replace("T", " ").replace(/(\.\d+)?Z$/, " UTC");
}

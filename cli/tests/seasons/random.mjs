// Random choices that follow from a seed.

/** A step has nothing to act on. It has changed nothing, and another one is drawn. */
export class NoChoice extends Error {
  message = "nothing to choose";
}

/** Mulberry32. */
export function randomOf(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  const next = () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
  const below = (count) => Math.floor(next() * count);
  const chance = (share) => next() < share;
  const pick = (items) => {
    if (items.length === 0) throw new NoChoice();
    return items[below(items.length)];
  };
  /** Up to `count` different items. */
  const some = (items, count) => {
    if (items.length === 0) throw new NoChoice();
    const left = [...items];
    return Array.from({ length: Math.min(count, left.length) }, () => left.splice(below(left.length), 1)[0]);
  };
  /** An amount from 1 to `max`, and often `max` itself. */
  const upTo = (max) => (chance(0.3) ? max : 1 + below(max));
  const shuffled = (items) => (items.length > 0 ? some(items, items.length) : []);
  return { below, chance, pick, shuffled, some, upTo };
}

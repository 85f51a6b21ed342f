// The steps of a draw, as docs/internals/draw-algorithm.md describes them. No part of it relies on what the server says.

import { sha256 } from "./sha256.js";

const text = (value) => new TextEncoder().encode(value);

function join(...parts) {
  const joined = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}

function number64(value) {
  const view = new DataView(new ArrayBuffer(8));
  view.setBigUint64(0, BigInt(value));
  return new Uint8Array(view.buffer);
}

/** Times in milliseconds. `drand quicknet` is a public network; the values of `test` can be computed in advance. */
export const BEACONS = {
  "drand quicknet": { genesis: 1_692_803_367_000, period: 3_000, delay: 30_000 },
  test: { genesis: 0, period: 1_000, delay: 1_000 },
};

/** The round that decides the draw of a roster that was closed at this time. */
export function decidingRound({ genesis, period, delay }, closedAt) {
  return Math.ceil((closedAt + delay - genesis) / period) + 1;
}

export const leaf = (pseudonym) => sha256(join([0], pseudonym));

const pair = new Uint8Array(65);
pair[0] = 1;

function node(left, right) {
  pair.set(left, 1);
  pair.set(right, 33);
  return sha256(pair);
}

export const isEqual = (one, other) => one.length === other.length && one.every((byte, at) => byte === other[at]);

/** Whether the leaf has this index among the `n` leaves below `root` (RFC 9162 2.1.3.2). */
export function isInRoster(hash, index, n, path, root) {
  let [at, last] = [index, n - 1];
  if (index >= n) return false;
  for (const sibling of path) {
    if (last === 0) return false;
    if (at % 2 === 1 || at === last) {
      hash = node(sibling, hash);
      while (at % 2 === 0 && at !== 0) {
        at /= 2;
        last = Math.floor(last / 2);
      }
    } else {
      hash = node(hash, sibling);
    }
    at = Math.floor(at / 2);
    last = Math.floor(last / 2);
  }
  return last === 0 && isEqual(hash, root);
}

/** The root of a Merkle tree (RFC 6962 2.1) whose leaves arrive one after the other. */
export class Tree {
  count = 0;
  #complete = [];

  push(hash) {
    let level = 0;
    for (let rest = this.count; rest % 2 === 1; rest = (rest - 1) / 2) hash = node(this.#complete[level++], hash);
    this.#complete[level] = hash;
    this.count++;
  }

  root() {
    let root = null;
    for (let [level, rest] = [0, this.count]; rest > 0; level++, rest = Math.floor(rest / 2)) {
      if (rest % 2 === 1) root = root ? node(this.#complete[level], root) : this.#complete[level];
    }
    return root ?? sha256(new Uint8Array());
  }
}

/** The seed of the draw. `signature` is the public random value. */
export function seedOf(root, n, signature) {
  return sha256(join(text("usher draw 2"), root, number64(n), sha256(signature)));
}

const MASK = (1n << 64n) - 1n;
const M1 = 0x9e3779b97f4a7c15n;
const M2 = 0xbf58476d1ce4e5b9n;

/** The position, from 0, that the draw gives to the person with this index. */
export function positionOf(seed, n, index) {
  const keys = [];
  for (let block = 0; block < 6; block++) {
    const view = new DataView(sha256(join(text("usher round keys 1"), seed, [block])).buffer);
    for (let at = 0; at < 32; at += 8) keys.push(view.getBigUint64(at));
  }
  const mix = (round, x) => {
    let z = ((x ^ keys[2 * round]) * M1) & MASK;
    z ^= z >> 32n;
    z = ((z ^ keys[2 * round + 1]) * M2) & MASK;
    z ^= z >> 29n;
    z = (z * M1) & MASK;
    return z ^ (z >> 32n);
  };
  const bits = BigInt(Math.max(2, (n - 1).toString(2).length));
  const lowBits = bits / 2n;
  const [lowMask, highMask] = [(1n << lowBits) - 1n, (1n << (bits - lowBits)) - 1n];
  let x = BigInt(index);
  do {
    let [low, high] = [x & lowMask, x >> lowBits];
    for (let round = 0; round < 12; round += 2) {
      high ^= mix(round, low) & highMask;
      low ^= mix(round + 1, high) & lowMask;
    }
    x = (high << lowBits) | low;
  } while (x >= BigInt(n));
  return Number(x);
}

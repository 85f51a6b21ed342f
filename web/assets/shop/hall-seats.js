// The seats of a hall: where they stand, what is painted on them, and which are free. `charts/src/map.rs` writes the document.

/** Distance at which seats are looked up together, in centimetres. */
const SQUARE = 400;

function decode(row, add) {
  const { columns, numbers, at, special = {} } = row;
  const isSeries = typeof numbers[0] === "number";
  let [column, place, x, y, dx, dy] = [0, 0, 0, 0, 0, 0];
  for (let run = 0; run < columns.length; run += 2) {
    column += columns[run];
    for (let count = columns[run + 1]; count > 0; count -= 1, column += 1, place += 1) {
      dx += at[2 * place];
      dy += at[2 * place + 1];
      x += dx;
      y += dy;
      if (place === 0) [dx, dy] = [0, 0];
      add(column, x, y, isSeries ? String(numbers[0] + numbers[1] * place) : numbers[place], special[place]);
    }
  }
}

export class Seats {
  /** `shown` is the letter of the seats that are drawn in colour: free ones, unless somebody watches what is sold. */
  constructor(map, states, shown = "A") {
    this.map = map;
    this.shown = shown;
    /** By section: how many seats it has, how many of them are free, and the letters of their states by cell. */
    this.total = map.sections.map((section) => (section.rows ?? []).reduce((sum, row) => sum + seatCount(row), 0));
    this.free = map.sections.map(() => 0);
    this.letters = map.sections.map(() => "");
    /** By section: the seat of each cell, or -1. Empty until the section was decoded. */
    this.cells = map.sections.map(() => []);
    this.sectionOf = new Map(map.sections.map((section, index) => [section.name, index]));
    const count = this.total.reduce((sum, seats) => sum + seats, 0);
    this.x = new Float32Array(count);
    this.y = new Float32Array(count);
    this.section = new Uint16Array(count);
    this.isFree = new Uint8Array(count);
    /** Seats that are not for sale. Only the box office tells them from those that somebody has. */
    this.isBlocked = new Uint8Array(count);
    this.numbers = new Array(count);
    this.features = new Map();
    this.rows = [];
    this.squares = new Map();
    this.setStates(states);
  }

  /** Calculates where every seat is, one section at a time. Before that the hall can only be drawn from far away. */
  *decode() {
    let seat = 0;
    for (const [index, section] of this.map.sections.entries()) {
      const width = section.seats_per_row ?? 0;
      const cells = new Int32Array(width * (section.rows?.length ?? 0)).fill(-1);
      section.rows?.forEach((row, line) => {
        const first = seat;
        decode(row, (column, x, y, number, special) => {
          cells[line * width + column] = seat;
          this.x[seat] = x;
          this.y[seat] = y;
          this.section[seat] = index;
          this.numbers[seat] = number;
          if (special) this.features.set(seat, special[0]);
          const square = this.square(x, y);
          const there = this.squares.get(square);
          if (there) there.push(seat);
          else this.squares.set(square, [seat]);
          seat += 1;
        });
        this.rows.push({ label: row.label, first, last: seat - 1 });
      });
      this.cells[index] = cells;
      this.readLetters(index);
      yield;
    }
  }

  square(x, y) {
    return Math.floor(x / SQUARE) * 65536 + Math.floor(y / SQUARE);
  }

  /** Reads the seat map of the API: a letter for each cell, A for a free seat. Returns the seats that have changed. */
  setStates({ sections }) {
    const changed = [];
    for (const { name, states } of sections) {
      const index = this.sectionOf.get(name);
      // Areas are not in the hall plan.
      if (index === undefined) continue;
      this.letters[index] = states ?? "";
      this.readLetters(index, changed);
    }
    return changed;
  }

  readLetters(index, changed) {
    const letters = this.letters[index];
    this.free[index] = letters.split(this.shown).length - 1;
    this.cells[index].forEach((seat, cell) => {
      if (seat < 0) return;
      const isFree = letters[cell] === this.shown ? 1 : 0;
      const isBlocked = letters[cell] === "B" ? 1 : 0;
      if (isFree !== this.isFree[seat] || isBlocked !== this.isBlocked[seat]) changed?.push(seat);
      this.isFree[seat] = isFree;
      this.isBlocked[seat] = isBlocked;
    });
  }

  setFree(seat, isFree) {
    this.free[this.section[seat]] += isFree - this.isFree[seat];
    this.isFree[seat] = isFree;
  }

  /** The seat with an id of the API, or -1. */
  find(id) {
    const [, name, row, number] = /^(.*)-(\d+)-(\d+)$/.exec(id) ?? [];
    const section = this.sectionOf.get(name);
    if (section === undefined) return -1;
    return this.cells[section][(row - 1) * this.map.sections[section].seats_per_row + (number - 1)] ?? -1;
  }

  id(seat) {
    const section = this.section[seat];
    const { name, seats_per_row: width } = this.map.sections[section];
    const cell = this.cells[section].indexOf(seat);
    return `${name}-${Math.floor(cell / width) + 1}-${(cell % width) + 1}`;
  }

  block(seat) {
    return this.map.blocks[this.map.sections[this.section[seat]].block].name;
  }

  row(seat) {
    return this.rows.find(({ first, last }) => first <= seat && seat <= last).label;
  }

  isWheelchair(seat) {
    return this.features.get(seat)?.includes("wheelchair") ?? false;
  }

  /** The seats in a part of the floor, and a few around it. */
  *within(left, top, right, bottom) {
    for (let x = Math.floor(left / SQUARE); x <= Math.floor(right / SQUARE); x += 1) {
      for (let y = Math.floor(top / SQUARE); y <= Math.floor(bottom / SQUARE); y += 1) {
        yield* this.squares.get(x * 65536 + y) ?? [];
      }
    }
  }

  /** The seat nearest to a point, at most `reach` away; -1 if there is none. */
  nearest(x, y, reach) {
    let [found, distance] = [-1, reach];
    for (const seat of this.within(x - reach, y - reach, x + reach, y + reach)) {
      const away = Math.hypot(this.x[seat] - x, this.y[seat] - y);
      if (away <= distance) [found, distance] = [seat, away];
    }
    return found;
  }
}

function seatCount(row) {
  return row.columns.reduce((sum, run, at) => (at % 2 === 1 ? sum + run : sum), 0);
}

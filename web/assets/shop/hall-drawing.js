// Draws a hall on a canvas. The floor is drawn in square tiles that are kept, so that moving the map costs a few copies, also
// without a graphics card: a stadium has 70,000 seats. Steps of zooming are fixed, because tiles fit only one of them.

const TILE = 512;
const TILES_MAX = 60;
/** Tiles with seats that are drawn for one frame; the next ones follow in the next frame. */
const TILES_PER_FRAME = 2;
/** Usual distance of two seats in centimetres, and the size of a seat in relation to it. */
const PITCH = 50;
const SEAT = 0.8;
/** In pixels for each pitch: below the first one blocks are drawn instead of seats, from the second one on numbers too. */
const SEATS_FROM = 2.4;
const DOORS_FROM = 7;
/** In pixels of the page, because people read them. */
const NUMBERS_FROM = 20;
/** Labels and seats reach over the edge of a tile by up to this many pixels. */
const REACH = 60;
/** Part of the free seats below which a block is pale. */
const PALE = 0.2;
const LETTERS = "ABCDEFGH";
/** Letter of a price zone. The stylesheet has as many colours, and further zones share the last one. */
export const letterOf = (zone) => LETTERS[Math.min(zone, LETTERS.length - 1)];

export const STEP = Math.SQRT2;

function trace(context, outline) {
  context.beginPath();
  outline.forEach(([x, y], at) => (at === 0 ? context.moveTo(x, y) : context.lineTo(x, y)));
  context.closePath();
}

export class Drawing {
  constructor(canvas, seats) {
    this.canvas = canvas;
    this.context = canvas.getContext("2d", { alpha: false });
    this.seats = seats;
    /** The rectangle round each block: two corners. */
    this.bounds = seats.map.blocks.map(({ outline }) =>
      [Math.min, Math.max].map((end) => [0, 1].map((axis) => end(...outline.map((point) => point[axis])))),
    );
    /** The rectangle round everything that is drawn. */
    const marks = seats.map.marks.flatMap(({ at, outline = [] }) => (at ? [at, ...outline] : outline));
    const points = [...this.bounds.flat(), ...marks];
    const ends = (axis) => [Math.min, Math.max].map((end) => points.reduce((found, point) => end(found, point[axis]), points[0][axis]));
    const margin = 0.04 * (ends(0)[1] - ends(0)[0]) + PITCH;
    [this.left, this.right, this.top, this.bottom] = [ends(0)[0] - margin, ends(0)[1] + margin, ends(1)[0] - PITCH, ends(1)[1] + margin];
    /** Pixels for each centimetre, and the centimetres at the middle of the canvas. */
    this.scale = 1;
    [this.x, this.y] = [(this.left + this.right) / 2, (this.top + this.bottom) / 2];
    this.chosen = new Set();
    this.isShown = () => true;
    this.isCurrent = () => true;
    this.showsBlocked = false;
    this.way = [];
    this.tiles = new Map();
    this.readColours();
  }

  readColours() {
    const style = getComputedStyle(this.canvas);
    const read = (name) => style.getPropertyValue(name).trim();
    this.colours = Object.fromEntries(["ground", "floor", "ink", "gone", "stage"].map((name) => [name, read(`--${name}`)]));
    this.zones = this.seats.map.categories.map((_, zone) => {
      const low = letterOf(zone).toLowerCase();
      return { colour: read(`--${low}`), text: read(`--on-${low}`) };
    });
    this.font = style.fontFamily;
    this.sprites = new Map();
    this.tiles.clear();
  }

  get pitch() {
    return this.scale * PITCH;
  }

  /** The scale at which the whole hall fits. */
  get smallest() {
    return Math.min(this.canvas.width / (this.right - this.left), this.canvas.height / (this.bottom - this.top));
  }

  /** Position on the floor of a pixel of the canvas. */
  floorAt(x, y) {
    return [(x - this.canvas.width / 2) / this.scale + this.x, (y - this.canvas.height / 2) / this.scale + this.y];
  }

  /** Pixel of the canvas on which a seat is. */
  place(seat) {
    const { x, y } = this.seats;
    return [(x[seat] - this.x) * this.scale + this.canvas.width / 2, (y[seat] - this.y) * this.scale + this.canvas.height / 2];
  }

  /** Names of the sections in the blocks that are at least partly visible. */
  sectionsInView() {
    const [[left, top], [right, bottom]] = [this.floorAt(0, 0), this.floorAt(this.canvas.width, this.canvas.height)];
    const isVisible = ([low, high]) => low[0] < right && high[0] > left && low[1] < bottom && high[1] > top;
    return this.seats.map.sections.filter(({ block }) => isVisible(this.bounds[block])).map(({ name }) => name);
  }

  /** Moves the map if a seat, for example one that was chosen in the list, is not visible. */
  show(seat) {
    if (seat === undefined) return;
    const [x, y] = this.place(seat);
    if (x > 0 && y > 0 && x < this.canvas.width && y < this.canvas.height) return;
    [this.x, this.y] = [this.seats.x[seat], this.seats.y[seat]];
  }

  /** Shows the whole hall. */
  showAll() {
    [this.x, this.y] = [(this.left + this.right) / 2, (this.top + this.bottom) / 2];
    this.setScale(this.smallest);
  }

  setScale(scale) {
    const smallest = this.smallest;
    // The steps are counted from the whole hall.
    const step = Math.round(Math.log(scale / smallest) / Math.log(STEP));
    const next = smallest * STEP ** Math.max(0, step);
    const largest = (56 * devicePixelRatio) / PITCH;
    const chosen = Math.min(next, Math.max(largest, smallest));
    if (chosen !== this.scale) this.tiles.clear();
    this.scale = chosen;
    this.keepInside();
  }

  /** The map can be moved until its edge is in the middle, so that no seat stays under a button. */
  keepInside() {
    this.x = Math.min(Math.max(this.x, this.left), this.right);
    this.y = Math.min(Math.max(this.y, this.top), this.bottom);
  }

  /** Draws the visible part. Returns whether more tiles have to be drawn. */
  draw() {
    const { context, canvas, scale } = this;
    const left = this.x * scale - canvas.width / 2;
    const top = this.y * scale - canvas.height / 2;
    const isComplete = this.pitch < SEATS_FROM || this.drawTiles(left, top);
    // Blocks are few, so they are not worth tiles.
    if (this.pitch < SEATS_FROM) this.drawPart(context, left, top, canvas.width, canvas.height);
    this.fadeStale(left, top);
    this.drawOver(left, top);
    return !isComplete;
  }

  /** Fades the blocks whose seats may be out of date. */
  fadeStale(left, top) {
    const { context, scale, seats: { map } } = this;
    context.save();
    context.setTransform(scale, 0, 0, scale, -left, -top);
    context.fillStyle = this.colours.floor;
    context.globalAlpha = 0.8;
    for (const block of new Set(map.sections.filter(({ name }) => !this.isCurrent(name)).map(({ block }) => block))) {
      trace(context, map.blocks[block].outline);
      context.fill();
    }
    context.restore();
  }

  /** Returns whether all visible tiles could be drawn in time for this frame. */
  drawTiles(left, top) {
    const { context, canvas } = this;
    context.fillStyle = this.colours.ground;
    context.fillRect(0, 0, canvas.width, canvas.height);
    let budget = TILES_PER_FRAME;
    let isComplete = true;
    for (let x = Math.floor(left / TILE); x * TILE < left + canvas.width; x += 1) {
      for (let y = Math.floor(top / TILE); y * TILE < top + canvas.height; y += 1) {
        const key = `${x}:${y}`;
        let tile = this.tiles.get(key);
        if (!tile && budget > 0) {
          budget -= 1;
          tile = new OffscreenCanvas(TILE, TILE);
          this.drawPart(tile.getContext("2d", { alpha: false }), x * TILE, y * TILE, TILE, TILE);
          if (this.tiles.size >= TILES_MAX) this.tiles.delete(this.tiles.keys().next().value);
          this.tiles.set(key, tile);
        }
        if (tile) context.drawImage(tile, Math.round(x * TILE - left), Math.round(y * TILE - top));
        isComplete &&= Boolean(tile);
      }
    }
    return isComplete;
  }

  /** Draws the part of the hall that begins at these pixels of the whole drawing. */
  drawPart(context, x, y, width, height) {
    const { scale } = this;
    context.fillStyle = this.colours.ground;
    context.fillRect(0, 0, width, height);
    // Labels can be wider than their block.
    const [left, top] = [(x - REACH) / scale, (y - REACH) / scale];
    const [right, bottom] = [(x + width + REACH) / scale, (y + height + REACH) / scale];
    const isVisible = ([low, high]) => low[0] < right && high[0] > left && low[1] < bottom && high[1] > top;
    context.setTransform(scale, 0, 0, scale, -x, -y);
    this.drawFloor(context, isVisible);
    context.resetTransform();
    this.drawLabels(context, (floorX, floorY) => [floorX * scale - x, floorY * scale - y], isVisible);
    if (this.pitch < SEATS_FROM) return;
    for (const seat of this.seats.within(left, top, right, bottom)) {
      this.drawSeat(context, seat, this.seats.x[seat] * scale - x, this.seats.y[seat] * scale - y);
    }
  }

  /** Blocks and stage. Far away, a block has the colour of its category, paler the fewer seats are free. */
  drawFloor(context, isVisible) {
    const { map } = this.seats;
    for (const [index, block] of map.blocks.entries()) {
      if (!isVisible(this.bounds[index])) continue;
      trace(context, block.outline);
      context.fillStyle = this.colours.floor;
      context.fill();
    }
    const isFar = this.pitch < SEATS_FROM;
    map.sections.forEach((section, index) => {
      if ((!isFar && section.rows) || !isVisible(this.bounds[section.block])) return;
      const [free, total] = [this.seats.free[index], this.seats.total[index]];
      trace(context, map.blocks[section.block].outline);
      context.fillStyle = this.zones[section.category].colour;
      const share = total > 0 ? free / total : 1;
      context.globalAlpha = this.isShown(section.category, -1) ? 0.15 + 0.85 * Math.sqrt(share) : 0.08;
      context.fill();
      context.globalAlpha = 1;
    });
    for (const { kind, outline } of map.marks) {
      if (!(outline?.length > 2) || kind === "aisle") continue;
      trace(context, outline);
      context.fillStyle = kind === "stage" ? this.colours.stage : this.colours.gone;
      context.fill();
    }
  }

  /** The names of stage, doors and, far away, blocks. `place` turns a point of the floor into pixels. */
  drawLabels(context, place, isVisible) {
    const { map } = this.seats;
    context.textAlign = "center";
    context.textBaseline = "middle";
    const label = (text, points, colour, size, below = 0) => {
      const middle = (axis) => points.reduce((sum, point) => sum + point[axis], 0) / points.length;
      const [x, y] = place(middle(0), middle(1));
      context.fillStyle = colour;
      context.font = `700 ${Math.round(size)}px ${this.font}`;
      context.fillText(text, x, y + below);
    };
    const size = Math.max(60 * this.scale, 12 * devicePixelRatio);
    for (const mark of map.marks) {
      const isDoor = mark.kind === "door";
      if (!mark.label || (isDoor && this.pitch < DOORS_FROM)) continue;
      const colour = mark.kind === "stage" ? "#fff" : this.colours.ink;
      const points = mark.outline?.length ? mark.outline : [mark.at];
      // The way to a seat begins at the door itself.
      if (isDoor) label(mark.label, points, colour, size * 0.7, size * 0.7);
      else label(mark.label, points, colour, size);
    }
    if (this.pitch >= SEATS_FROM) return;
    // A letter is about as wide as 0.6 of its height. One size for all, in which nearly all names fit.
    const widths = map.sections.map(({ block, name }) => (this.bounds[block][1][0] - this.bounds[block][0][0]) / name.length);
    const fitting = (widths.sort((a, b) => a - b)[Math.floor(widths.length / 10)] * this.scale) / 0.7;
    const height = Math.min(fitting, 11 * devicePixelRatio);
    if (height < 6 * devicePixelRatio) return;
    map.sections.forEach(({ block, category, name }, index) => {
      // On a pale block, the text for its colour could not be read.
      const isPale = this.seats.free[index] < PALE * this.seats.total[index];
      const colour = isPale ? this.colours.ink : this.zones[category].text;
      if (isVisible(this.bounds[block])) label(name, map.blocks[block].outline, colour, height);
    });
  }

  drawSeat(context, seat, x, y) {
    const { seats, pitch } = this;
    const zone = seats.map.sections[seats.section[seat]].category;
    const isFree = seats.isFree[seat] === 1 && this.isShown(zone, seat);
    const sprite = this.sprite(isFree ? zone : -1, seats.features.get(seat));
    context.drawImage(sprite, Math.round(x - sprite.width / 2), Math.round(y - sprite.height / 2));
    if (this.showsBlocked && seats.isBlocked[seat]) this.drawCross(context, x, y);
    if (isFree) this.mark?.(context, seat, x, y);
    if (isFree && pitch >= NUMBERS_FROM * devicePixelRatio) {
      context.fillStyle = this.zones[zone].text;
      context.font = `650 ${Math.round(pitch * 0.36)}px ${this.font}`;
      context.textAlign = "center";
      context.textBaseline = "middle";
      context.fillText(seats.numbers[seat], x, y);
    }
  }

  /** Marks a seat that is not for sale. */
  drawCross(context, x, y) {
    const reach = this.pitch * SEAT * 0.3;
    context.beginPath();
    context.moveTo(x - reach, y - reach);
    context.lineTo(x + reach, y + reach);
    context.moveTo(x + reach, y - reach);
    context.lineTo(x - reach, y + reach);
    context.strokeStyle = this.colours.ink;
    context.lineWidth = Math.max(1, reach / 3);
    context.stroke();
  }

  /** A seat as a small picture. Categories differ in their cut as well: a disc, a disc with a hole, or one with a slot. */
  sprite(zone, features = []) {
    const isSquare = features.includes("wheelchair") || features.includes("companion");
    const isHalf = features.includes("restricted_view");
    const key = `${this.scale}/${zone}/${isSquare}/${isHalf}`;
    const known = this.sprites.get(key);
    if (known) return known;
    const radius = (this.pitch * SEAT) / 2;
    const size = Math.max(2, Math.ceil(radius * 2) + 2);
    const sprite = new OffscreenCanvas(size, size);
    const context = sprite.getContext("2d");
    const middle = size / 2;
    const disc = (reach) => {
      context.beginPath();
      if (isSquare) context.rect(middle - reach, middle - reach, reach * 2, reach * 2);
      else context.arc(middle, middle, Math.max(reach, 0.5), 0, 2 * Math.PI);
    };
    if (zone < 0) {
      disc(radius * 0.45);
      context.strokeStyle = this.colours.gone;
      context.lineWidth = Math.max(1, radius / 8);
      context.stroke();
    } else {
      disc(radius);
      context.fillStyle = this.zones[zone].colour;
      context.fill();
      context.globalCompositeOperation = "destination-out";
      const isNear = this.pitch >= NUMBERS_FROM * devicePixelRatio;
      if (isHalf) {
        context.fillRect(0, 0, size, middle - radius * 0.1);
        context.globalCompositeOperation = "source-over";
        disc(radius - 0.75);
        context.strokeStyle = this.zones[zone].colour;
        context.lineWidth = Math.max(1, radius / 8);
        context.stroke();
      } else if ("CEF".includes(letterOf(zone))) {
        disc(isNear ? radius * 0.88 : radius * 0.38);
        if (isNear) {
          context.lineWidth = 1.5;
          context.stroke();
        } else context.fill();
      } else if ("GH".includes(letterOf(zone))) {
        const slot = isNear ? [middle + radius * 0.55, radius * 0.12] : [middle - radius * 0.21, radius * 0.42];
        context.fillRect(middle - radius * 0.6, slot[0], radius * 1.2, slot[1]);
      }
    }
    this.sprites.set(key, sprite);
    return sprite;
  }

  /** The chosen seats, the way to them, and the letters of the rows. */
  drawOver(left, top) {
    const { context, seats, scale, pitch } = this;
    const place = (x, y) => [x * scale - left, y * scale - top];
    if (this.way.length > 1) {
      context.beginPath();
      this.way.forEach(([x, y], at) => (at === 0 ? context.moveTo(...place(x, y)) : context.lineTo(...place(x, y))));
      context.strokeStyle = this.colours.ink;
      context.lineWidth = 3 * devicePixelRatio;
      context.lineJoin = "round";
      context.lineCap = "round";
      context.stroke();
      this.nameDoor(left, top);
    }
    const radius = Math.max((pitch * SEAT) / 2, 6 * devicePixelRatio) * 1.15;
    for (const seat of this.chosen) {
      const [x, y] = place(seats.x[seat], seats.y[seat]);
      context.beginPath();
      context.arc(x, y, radius, 0, 2 * Math.PI);
      context.fillStyle = this.zones[seats.map.sections[seats.section[seat]].category].colour;
      context.fill();
      context.lineWidth = Math.max(2, radius / 5);
      context.strokeStyle = this.colours.ink;
      context.stroke();
      context.beginPath();
      context.moveTo(x - radius * 0.4, y);
      context.lineTo(x - radius * 0.1, y + radius * 0.3);
      context.lineTo(x + radius * 0.4, y - radius * 0.3);
      context.strokeStyle = this.zones[seats.map.sections[seats.section[seat]].category].text;
      context.stroke();
    }
    if (pitch < NUMBERS_FROM * devicePixelRatio) return;
    context.fillStyle = this.colours.ink;
    context.font = `650 ${Math.round(pitch * 0.42)}px ${this.font}`;
    context.textAlign = "center";
    context.textBaseline = "middle";
    for (const { label, first, last } of seats.rows) {
      // The leftmost seat of the row that is completely visible.
      let seat = -1;
      for (let next = first; next <= last; next += 1) {
        if (seats.x[next] * scale - left >= pitch / 2 && (seat < 0 || seats.x[next] < seats.x[seat])) seat = next;
      }
      if (seat < 0) continue;
      const [x, y] = place(seats.x[seat], seats.y[seat]);
      if (x > this.canvas.width || y < 0 || y > this.canvas.height) continue;
      // Beside the row, or above it where its beginning is not visible.
      const isWhole = (seat === first || seat === last) && x >= pitch * 1.3;
      if (isWhole) context.fillText(label, x - pitch, y);
      else context.fillText(label, x, y - pitch * 0.64);
    }
  }

  /** The name of the door at which the way begins explains the line. Near the hall, all doors have names. */
  nameDoor(left, top) {
    if (this.pitch >= DOORS_FROM) return;
    const { context, scale } = this;
    const [start, next] = this.way;
    const doors = this.seats.map.marks.filter(({ kind, label, at }) => kind === "door" && label && at);
    const away = ({ at }) => Math.hypot(at[0] - start[0], at[1] - start[1]);
    const door = doors.reduce((found, other) => (away(other) < away(found) ? other : found), doors[0]);
    if (!door) return;
    const size = 13 * devicePixelRatio;
    context.font = `700 ${size}px ${this.font}`;
    context.textAlign = "center";
    context.textBaseline = "middle";
    const half = context.measureText(door.label).width / 2 + 4 * devicePixelRatio;
    const x = Math.min(Math.max(start[0] * scale - left, half), this.canvas.width - half);
    // On the side of the door on which there is no line. The ground round the letters keeps them apart from the seats.
    const y = start[1] * scale - top + (next[1] > start[1] ? -size : size);
    context.strokeStyle = this.colours.ground;
    context.lineWidth = 5 * devicePixelRatio;
    context.strokeText(door.label, x, y);
    context.fillStyle = this.colours.ink;
    context.fillText(door.label, x, y);
  }

  /** Draws changed seats again on the tiles that show them. */
  redraw(changed) {
    if (this.pitch < SEATS_FROM) {
      this.tiles.clear();
      return;
    }
    const reach = Math.ceil(this.pitch * SEAT) + 2;
    for (const seat of changed) {
      const [x, y] = [this.seats.x[seat] * this.scale, this.seats.y[seat] * this.scale];
      const columns = new Set([Math.floor((x - reach) / TILE), Math.floor((x + reach) / TILE)]);
      const lines = new Set([Math.floor((y - reach) / TILE), Math.floor((y + reach) / TILE)]);
      for (const column of columns) {
        for (const line of lines) {
          const context = this.tiles.get(`${column}:${line}`)?.getContext("2d");
          if (!context) continue;
          const [left, top] = [x - column * TILE, y - line * TILE];
          context.fillStyle = this.colours.floor;
          context.beginPath();
          context.arc(left, top, (this.pitch * SEAT) / 2 + 1, 0, 2 * Math.PI);
          context.fill();
          this.drawSeat(context, seat, left, top);
        }
      }
    }
  }
}

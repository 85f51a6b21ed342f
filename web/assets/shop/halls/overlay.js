// The overlay of the hall: the frame round chosen things, faults, and lines that show what snaps together.

import { CHAIR } from "./shape.js";

/** @typedef {import("./plan.js").Point} Point */
/** @typedef {import("./view.js").View} View */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {Point[]} points
 * @param {boolean} isClosed
 */
function trace(context, view, points, isClosed) {
  context.beginPath();
  points.forEach((point, at) => (at === 0 ? context.moveTo(...view.toCanvas(point)) : context.lineTo(...view.toCanvas(point))));
  if (isClosed) context.closePath();
}

/**
 * The ground of the frame, below what is chosen.
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {import("./frame.js").Frame} frame
 * @param {Record<string, string>} colours
 */
export function drawFrame(context, view, frame, colours) {
  trace(context, view, frame.outline, true);
  if (frame.isRows) {
    context.fillStyle = colours.sheet;
    context.fill();
  }
  context.strokeStyle = colours.ink;
  context.lineWidth = 2 * view.ratio;
  context.stroke();
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {import("./frame.js").Frame} frame
 * @param {Record<string, string>} colours
 */
export function drawHandles(context, view, frame, colours) {
  context.lineWidth = 2 * view.ratio;
  for (const { name, at } of frame.handles) {
    const [x, y] = view.toCanvas(at);
    const half = 6 * view.ratio;
    context.strokeStyle = colours.ink;
    context.fillStyle = colours.sheet;
    if (name !== "bend") {
      context.fillRect(x - half, y - half, 2 * half, 2 * half);
      context.strokeRect(x - half, y - half, 2 * half, 2 * half);
      continue;
    }
    context.beginPath();
    context.arc(x, y, 1.5 * half, 0, 2 * Math.PI);
    context.fillStyle = colours.ink;
    context.fill();
    context.strokeStyle = colours.ground;
    context.beginPath();
    for (const side of [-1, 1]) {
      context.moveTo(x - half / 2, y + side * half * 0.4);
      context.lineTo(x, y + side * half * 0.9);
      context.lineTo(x + half / 2, y + side * half * 0.4);
    }
    context.stroke();
  }
}

/**
 * Rings round single chairs: chosen ones, or those with a fault.
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {Point[]} points
 * @param {string} colour
 */
export function drawRings(context, view, points, colour) {
  context.strokeStyle = colour;
  context.lineWidth = 4 * view.ratio;
  const radius = Math.max(CHAIR * 0.62 * view.scale, 8 * view.ratio);
  for (const point of points) {
    const [x, y] = view.toCanvas(point);
    context.beginPath();
    context.arc(x, y, radius, 0, 2 * Math.PI);
    context.stroke();
  }
}

/**
 * The line from faulty chairs to the text about them, at the right edge.
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {Point[]} points
 * @param {string} colour
 */
export function drawLead(context, view, points, colour) {
  const radius = Math.max(CHAIR * 0.62 * view.scale, 8 * view.ratio);
  const all = points.map((point) => view.toCanvas(point));
  const below = Math.max(...all.map(([, y]) => y)) + radius + 10 * view.ratio;
  context.strokeStyle = colour;
  context.lineWidth = 3 * view.ratio;
  context.beginPath();
  for (const [x, y] of all) {
    context.moveTo(x, y + radius);
    context.lineTo(x, below);
  }
  context.moveTo(Math.min(...all.map(([x]) => x)), below);
  context.lineTo(view.width, below);
  context.stroke();
}

/**
 * A rectangle that is being drawn.
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {Point} from
 * @param {Point} to
 * @param {Record<string, string>} colours
 */
export function drawRectangle(context, view, from, to, colours) {
  trace(context, view, [from, [to[0], from[1]], to, [from[0], to[1]]], true);
  context.setLineDash([6 * view.ratio, 4 * view.ratio]);
  context.strokeStyle = colours.ink;
  context.lineWidth = 1.5 * view.ratio;
  context.stroke();
  context.setLineDash([]);
}

/**
 * Lines along which things snap together.
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {{x?: number, y?: number}} guides In centimetres.
 * @param {string} colour
 */
export function drawGuides(context, view, { x, y }, colour) {
  context.strokeStyle = colour;
  context.lineWidth = view.ratio;
  context.beginPath();
  if (x !== undefined) {
    const [left] = view.toCanvas([x, 0]);
    context.moveTo(left, 0);
    context.lineTo(left, view.height);
  }
  if (y !== undefined) {
    const [, top] = view.toCanvas([0, y]);
    context.moveTo(0, top);
    context.lineTo(view.width, top);
  }
  context.stroke();
}

/**
 * How wide an aisle is, with an arrow on both sides.
 * @param {CanvasRenderingContext2D} context
 * @param {View} view
 * @param {{from: Point, to: Point, text: string}} aisle
 * @param {string} colour
 * @param {string} font
 */
export function drawWidth(context, view, { from, to, text }, colour, font) {
  const [[x, y], [endX, endY]] = [view.toCanvas(from), view.toCanvas(to)];
  const head = 6 * view.ratio;
  context.strokeStyle = colour;
  context.fillStyle = colour;
  context.lineWidth = 2 * view.ratio;
  context.beginPath();
  context.moveTo(x, y);
  context.lineTo(endX, endY);
  for (const [tip, top, inside] of [[x, y, x + head], [endX, endY, endX - head]]) {
    context.moveTo(inside, top - head);
    context.lineTo(tip, top);
    context.lineTo(inside, top + head);
  }
  context.stroke();
  context.font = `500 ${15 * view.ratio}px ${font}`;
  context.textAlign = "center";
  context.textBaseline = "top";
  context.fillText(text, (x + endX) / 2, Math.max(y, endY) + 12 * view.ratio);
}

// Marks the seats that their holders sell on, with a small diamond. Only events at which that is possible load this file.

import { decoded, draw, drawing, seats, states } from "./hall.js";

await decoded;
const cells = ({ name, resold = [] }) => resold.map((cell) => seats.cells[seats.sectionOf.get(name)][cell]);
const resold = new Set(states.sections.flatMap(cells));

drawing.mark = (context, seat, x, y) => {
  if (!resold.has(seat)) return;
  const reach = drawing.pitch * 0.17;
  const [left, top] = [x + reach * 1.7, y - reach * 1.7];
  context.beginPath();
  context.moveTo(left - reach, top);
  context.lineTo(left, top - reach);
  context.lineTo(left + reach, top);
  context.lineTo(left, top + reach);
  context.fillStyle = drawing.colours.ink;
  context.fill();
};
if (resold.size > 0) {
  drawing.tiles.clear();
  draw();
}

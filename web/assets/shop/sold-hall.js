// The hall on an event's own page, with its sold seats.

import { fillHall } from "./live-hall.js";

await fillHall(document.querySelector(".filling"));

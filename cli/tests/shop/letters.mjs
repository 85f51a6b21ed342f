// Opens every page with large letters, as `pages.mjs` does with usual ones.

import { everyPage } from "./pages.mjs";

export const checks = {
  "all pages fit 320 pixels with letters of 24 pixels": () => everyPage("large-letters", ["light"]),
  "all pages fit a small screen at 200 % with large letters": () => everyPage("zoomed", ["light"]),
};

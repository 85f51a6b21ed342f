// Opens the browser's print dialogue: at once unless the page has something to choose first, and with the button.

const button = document.querySelector("[data-print]");
if (button instanceof HTMLElement) {
  button.hidden = false;
  button.addEventListener("click", () => print());
  if (button.dataset.print !== "later") addEventListener("load", () => print());
}

// The counter: a tap sends the form, leaving the page releases the proposed seats, and roll tickets print without leaving it.

const AUTO_PRINT = "usher-counter-print";
const RELOAD_MS = 1_000;

function proposeOnTap(form) {
  const button = form.querySelector("[data-propose]");
  const propose = (control) => {
    const isChosen = form.querySelector("[name=rows], [name=zone]:checked, [name=order]");
    if (!isChosen && !control.matches("[name^=area-]")) return;
    // The fragment gives the focus back to the control on the next page.
    button.formAction = `${form.getAttribute("action")}#${control.id}`;
    form.requestSubmit(button);
  };
  form.addEventListener("click", ({ target }) => {
    if (target.name === "count") form.elements.more.value = "";
    if (target.matches("[name=count], [name=zone], [name=credit]")) propose(target);
  });
  form.addEventListener("change", ({ target }) => {
    if (target.name === "more") {
      for (const key of form.elements.count) key.checked = target.value === "";
    }
    if (target.matches("[name=more], [name^=count-], [name^=area-]")) propose(target);
  });
}

function releaseOnLeaving(form) {
  // A reload then starts a new sale, and does not post the form again.
  history.replaceState(null, "", location.href);
  addEventListener("pagehide", () => {
    const fields = new URLSearchParams({ action: "clear", order: form.elements.order.value });
    if (!form.dataset.sent) navigator.sendBeacon(form.getAttribute("action"), fields);
  });
}

/** Prints the tickets of the linked page. If they cannot be loaded, that page shows the reason. */
async function printRoll(link) {
  const html = await fetch(link.href).then((response) => response.text(), () => "");
  const tickets = new DOMParser().parseFromString(html, "text/html").querySelectorAll(".roll article");
  if (tickets.length === 0) {
    location.assign(link.href);
    return;
  }
  const roll = document.querySelector(".roll") ?? document.body.appendChild(document.createElement("div"));
  roll.className = "roll";
  roll.replaceChildren(...tickets);
  print();
}

function offerPrinting(link) {
  link.addEventListener("click", (event) => {
    event.preventDefault();
    printRoll(link);
  });
  // A reload or the back button must not print the tickets a second time.
  if (localStorage.getItem(AUTO_PRINT) && !history.state?.isPrinted) {
    history.replaceState({ isPrinted: true }, "");
    printRoll(link);
  }
}

function rememberAutoPrint(box) {
  box.checked = Boolean(localStorage.getItem(AUTO_PRINT));
  box.parentElement.hidden = false;
  box.addEventListener("change", () => localStorage.setItem(AUTO_PRINT, box.checked ? "yes" : ""));
}

document.querySelectorAll(".counter form").forEach(proposeOnTap);
document.querySelectorAll(".counter form:has([name=order]):has([value=clear])").forEach(releaseOnLeaving);
document.querySelectorAll("[data-roll]").forEach(offerPrinting);
document.querySelectorAll("[data-auto-print]").forEach(rememberAutoPrint);
if (document.querySelector("[data-reload]")) setTimeout(() => location.reload(), RELOAD_MS);

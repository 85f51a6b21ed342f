// Tickets on other websites. It runs in their pages, so it changes nothing but the links that are marked for it, sets no cookies and
// needs no styles. Wherever it is forbidden, the links work as they are.
//
// <a href="https://shop.example/e/..." data-usher>Tickets</a><script async src="https://shop.example/embed.js"></script>

(() => {
  const BUTTON = {
    display: "inline-block", padding: "0.6em 1.2em", border: "2px solid", borderRadius: "6px", color: "inherit", font: "inherit",
    fontWeight: "bold", textDecoration: "none",
  };

  /** The time of an opening, without its day if that is today. */
  const time = (at, language) => {
    const isToday = at.toDateString() === new Date().toDateString();
    const day = isToday ? {} : { weekday: "short", day: "numeric", month: "short" };
    return new Intl.DateTimeFormat(language, { ...day, hour: "2-digit", minute: "2-digit", hourCycle: "h23" }).format(at);
  };

  const element = (name, className, ...content) => {
    const made = document.createElement(name);
    if (className) made.className = className;
    made.append(...content);
    return made;
  };

  const state = (event, language) => event.state.replace("{0}", time(new Date(event.opens_at), language));

  /** The parameters of an address that name the source of a visit. */
  const source = (address) => [...new URL(address).searchParams].filter(([name]) => /^(src|utm_(source|medium|campaign))$/.test(name));

  const withSource = (address, fields) => {
    const url = new URL(address);
    for (const [name, value] of fields) url.searchParams.set(name, value);
    return url.href;
  };

  const item = (event, label, details, { language, shop }) => {
    const link = element("a", "usher-event", label);
    link.href = withSource(new URL(event.path, shop), source(shop));
    const facts = [details, state(event, language)].filter((text) => text !== "");
    return element("li", "", link, " ", element("small", "usher-facts", facts.join(". ")));
  };

  const production = (event, list) => {
    const made = item(event, event.name, event.when, list);
    const dates = event.other_dates.map((date) => item(date, date.when, date.name === event.name ? "" : date.name, list));
    const summary = element("summary", "", `${list.title} (${dates.length})`);
    if (dates.length > 0) made.append(element("details", "usher-dates", summary, element("ul", "", ...dates)));
    return made;
  };

  const show = async (link) => {
    link.dataset.usher = "shown";
    // A site that has styles of its own gives the link a class.
    if (link.className === "") Object.assign(link.style, BUTTON);
    // An advertisement can lead to the organizer's website first. There, `src` can mean something else.
    const campaign = source(location.href).filter(([name]) => name !== "src");
    if (campaign.length > 0 && source(link.href).length === 0) link.href = withSource(link.href, campaign);
    const organizer = new URL(link.href).searchParams.get("organizer");
    const isEvent = link.pathname.startsWith("/e/");
    const path = isEvent ? `/embed${link.pathname.replace(/\/+$/, "")}` : `/embed/${organizer ? `?${new URLSearchParams({ organizer })}` : ""}`;
    const answer = await fetch(new URL(path, link.href), { credentials: "omit" });
    if (!answer.ok) return;
    const { events, language, other_dates_title: title } = await answer.json();
    const list = { language, title, shop: link.href };
    if (!isEvent) link.after(element("ul", "usher-events", ...events.map((event) => production(event, list))));
    else if (events[0].state !== "") link.after(" ", element("small", "usher-state", state(events[0], language)));
  };

  for (const link of document.querySelectorAll('a[data-usher=""]')) {
    // A policy of the site may forbid the request. The link is enough then.
    show(link).catch(() => {});
  }
})();

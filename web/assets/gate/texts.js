// All texts of the page: English, then German. `{name}` is replaced by a value.

const TEXTS = {
  // Answers. The first word stands in very large letters, so it must be short.
  comeIn: ["Come in", "Herein"],
  goodbye: ["Goodbye", "Bis bald"],
  otherDoor: ["Other door", "Andere Tür"],
  tooEarly: ["Too early", "Zu früh"],
  tooLate: ["Too late", "Zu spät"],
  wait: ["Wait", "Warten"],
  stop: ["Stop", "Stopp"],
  alreadyIn: ["Somebody came in with this ticket at {time}, by {door}.", "Mit diesem Ticket kam um {time} jemand herein: {door}."],
  alreadyInJustNow: ["This ticket came in here just now, {seconds} s ago.", "Mit diesem Ticket kam hier gerade jemand herein, vor {seconds} s."],
  alreadyInUnknown: ["Somebody came in with this ticket before.", "Mit diesem Ticket kam schon jemand herein."],
  wrongDoor: ["This ticket is for {doors}.", "Dieses Ticket gilt hier: {doors}."],
  wrongDoorUnknown: ["This ticket is for another door.", "Dieses Ticket gilt an einer anderen Tür."],
  or: ["or", "oder"],
  opensAt: ["This door opens at {time}.", "Diese Tür öffnet um {time}."],
  closedAt: ["This door closed at {time}.", "Diese Tür schloss um {time}."],
  openNow: ["Open now: {doors}.", "Jetzt offen: {doors}."],
  timeOnDay: ["{time} on {day}", "{time} am {day}"],
  // Two times that clocks show alike, as libs/locale/src/format.rs names them.
  firstOfTwo: ["{time} (before the clocks go back)", "{time} (vor der Zeitumstellung)"],
  secondOfTwo: ["{time} (after the clocks go back)", "{time} (nach der Zeitumstellung)"],
  void: ["This ticket was refunded or revoked.", "Dieses Ticket wurde erstattet oder gesperrt."],
  renewed: ["This code was replaced. Ask for the newest code of this ticket.", "Dieser Code wurde ersetzt. Lassen Sie sich den neuesten zeigen."],
  copied: [
    "A screenshot, or an old code. Ask for the live code on the ticket's page.",
    "Ein Screenshot oder ein alter Code. Lassen Sie sich den aktuellen auf der Seite des Tickets zeigen.",
  ],
  otherEvent: ["This ticket is for another event.", "Dieses Ticket ist für eine andere Veranstaltung."],
  otherEventNamed: ["This ticket is for another event: {event}.", "Dieses Ticket ist für eine andere Veranstaltung: {event}."],
  unknown: ["This is not a ticket of {shop}.", "Das ist kein Ticket von {shop}."],
  unknownTyped: ["No ticket has this code. Compare the letters.", "Kein Ticket hat diesen Code. Vergleichen Sie die Zeichen."],
  setupCode: ["This is a setup code for a phone, not a ticket.", "Das ist ein Code zum Einrichten, kein Ticket."],
  keyboardLayout: [
    "The hand scanner uses another keyboard language. Set the phone's keyboard for it to English (US).",
    "Der Handscanner schreibt mit einer anderen Tastatur. Stellen Sie sie im Telefon auf Englisch (USA).",
  ],
  notInside: ["This ticket has not come in. You are scanning people out.", "Mit diesem Ticket ist niemand im Haus. Sie scannen Personen, die gehen."],
  soldLater: ["Sold after {time}. The seat is on the ticket.", "Nach {time} verkauft. Der Platz steht auf dem Ticket."],
  listMissing: ["The signature is valid. The seat is on the ticket.", "Die Unterschrift ist gültig. Der Platz steht auf dem Ticket."],
  entrance: ["Entrance: {entrance}", "Eingang: {entrance}"],
  anyPlace: ["Standing", "Stehplatz"],
  row: ["Row", "Reihe"],
  chair: ["Seat", "Platz"],

  // Below an answer.
  next: ["Scan the next code. Nothing to tap.", "Nächsten Code scannen, ohne zu tippen."],
  orNext: ["Or scan the next code.", "Oder nächsten Code scannen."],
  boxOffice: ["The box office can help.", "Die Abendkasse hilft weiter."],
  undo: ["Undo", "Rückgängig"],
  letIn: ["Let in here", "Hier einlassen"],
  letInAnyway: ["Let in anyway", "Trotzdem einlassen"],
  camera: ["Back to the camera", "Zur Kamera"],
  correct: ["Correct the code", "Code korrigieren"],
  undone: ["Undone: {seat}", "Rückgängig gemacht: {seat}"],

  // Camera.
  peopleIn: ["{count} people in", "{count} im Haus"],
  peopleInOne: ["1 person in", "1 im Haus"],
  loadingEvent: ["Loading the event.", "Die Veranstaltung wird geladen."],
  loading: ["Loading the tickets. You can scan already.", "Die Tickets werden geladen. Sie können schon scannen."],
  loaded: ["Loaded {time}, {count} tickets. {entered} came in here.", "{time} geladen, {count} Tickets. {entered} kamen hier herein."],
  waiting: ["{count} scans are kept here and sent later.", "{count} Scans bleiben hier und werden später gesendet."],
  waitingOne: ["1 scan is kept here and sent later.", "1 Scan bleibt hier und wird später gesendet."],
  recent: ["Last ten", "Letzte zehn"],
  recentNone: ["Nothing scanned yet.", "Noch nichts gescannt."],
  type: ["Type a code", "Code tippen"],
  scan: ["Scan", "Scannen"],
  torch: ["Light", "Licht"],
  soundLocked: ["Tap anywhere for sound.", "Für Ton einmal tippen."],
  sound: ["Sound", "Ton"],
  entry: ["In", "Rein"],
  exit: ["Out", "Raus"],
  exitMode: ["People leave", "Personen gehen"],
  cameraBlocked: [
    "The camera is blocked. Allow it for this page in the browser's settings. Typed codes work without it.",
    "Die Kamera ist gesperrt. Erlauben Sie sie dieser Seite in den Einstellungen. Getippte Codes gehen auch ohne.",
  ],
  cameraMissing: ["No camera was found. Typed codes and hand scanners work.", "Keine Kamera gefunden. Getippte Codes und Handscanner gehen."],
  cameraRetry: ["Try the camera again", "Kamera neu starten"],

  // Notices.
  offline: ["Cannot see other doors", "Andere Türen nicht sichtbar"],
  offlineSince: [
    "Offline since {time}. A copied ticket could come in at two doors. Keep scanning.",
    "Ohne Netz seit {time}. Ein kopiertes Ticket käme an zwei Türen hinein. Scannen Sie weiter.",
  ],
  offlineShort: ["Cannot see other doors since {time}", "Andere Türen nicht sichtbar seit {time}"],
  clock: [
    "This phone's clock is {minutes} minutes wrong. The server's time is used.",
    "Die Uhr dieses Telefons geht {minutes} Minuten falsch. Es gilt die Zeit des Servers.",
  ],
  clash: [
    "Two people came in with one ticket: {seat}. First at {time}, by {door}.",
    "Zwei Personen kamen mit einem Ticket herein: {seat}. Zuerst um {time}, {door}.",
  ],
  clashOther: [
    "{seat} came in while this phone was offline, but the ticket was not valid.",
    "{seat} kam ohne Netz herein, aber das Ticket war nicht gültig.",
  ],
  otherScans: [
    "{count} scans of an earlier event are still on this phone. They are sent after a setup code of that event.",
    "{count} Scans einer früheren Veranstaltung sind noch hier. Sie werden nach deren Einrichtungscode gesendet.",
  ],
  notStored: [
    "This phone could not store the last scan: {message}. Free some storage, then open this page again.",
    "Das Telefon konnte den letzten Scan nicht speichern: {message}. Schaffen Sie Platz, und öffnen Sie die Seite neu.",
  ],
  close: ["Close", "Schließen"],

  // Typed codes.
  typeTitle: ["Code below the QR code", "Code unter dem QR-Code"],
  typeHint: ["16 letters and digits", "16 Buchstaben und Ziffern"],
  typeHintLonger: ["16 letters and digits, and the 6 digits behind them", "16 Buchstaben und Ziffern und die 6 Ziffern dahinter"],
  typeMissing: ["{count} characters are here. A code has 16.", "{count} Zeichen sind da. Ein Code hat 16."],
  check: ["Check", "Prüfen"],

  // Finding people who have no ticket at hand.
  searchOpen: ["Find a name", "Name suchen"],
  searchTitle: ["Name, e-mail or order", "Name, E-Mail oder Bestellung"],
  searchHint: ["At least 3 letters", "Mindestens 3 Buchstaben"],
  searchOne: ["1 ticket", "1 Ticket"],
  searchCount: ["{count} tickets", "{count} Tickets"],
  searchMore: ["The first {count} tickets. Type more letters.", "Die ersten {count} Tickets. Tippen Sie mehr Buchstaben."],
  searchNone: ["No ticket was found.", "Kein Ticket gefunden."],
  searchOffline: ["Names are found only with a connection. Use the printed list.", "Namen findet das Telefon nur mit Verbindung. Nehmen Sie die gedruckte Liste."],
  searchCard: ["Ask for a card with the name before you let somebody in.", "Lassen Sie sich einen Ausweis zeigen, bevor Sie jemanden einlassen."],
  searchLetIn: ["Let in", "Einlassen"],
  inSince: ["In since {time}", "Da seit {time}"],
  hasLeft: ["Gone out", "Hinausgegangen"],
  notHere: ["Not yet here", "Noch nicht da"],

  // Setting up.
  setupTitle: ["Set up this phone", "Telefon einrichten"],
  setupAsk: ["Ask the organizer for a setup code. Then scan it here, or paste it.", "Lassen Sie sich vom Veranstalter einen Einrichtungscode geben. Scannen Sie ihn hier, oder fügen Sie ihn ein."],
  setupScan: ["Scan the setup code", "Code scannen"],
  setupType: ["Paste it instead", "Lieber einfügen"],
  setupField: ["Setup code or its link", "Einrichtungscode oder Link"],
  setupUse: ["Use this code", "Code verwenden"],
  setupBusy: ["Setting up this phone", "Telefon wird eingerichtet"],
  ended: ["This phone's access has ended", "Der Zugang dieses Telefons ist beendet"],
  endedAsk: ["Ask the organizer for a new setup code.", "Lassen Sie sich vom Veranstalter einen neuen Einrichtungscode geben."],
  endedKeptOne: ["1 scan is kept and sent after that.", "1 Scan bleibt hier und wird danach gesendet."],
  endedKept: ["{count} scans are kept and sent after that.", "{count} Scans bleiben hier und werden danach gesendet."],
  ready: ["Ready", "Bereit"],
  readyHint: ["Next, the browser asks for the camera. Allow it.", "Gleich fragt der Browser nach der Kamera. Erlauben Sie sie."],
  start: ["Start scanning", "Scannen beginnen"],
  SETUP_CODE_USED: ["Another phone has used this setup code. Ask for a new one.", "Ein anderes Telefon hat diesen Code schon verwendet. Bitten Sie um einen neuen."],
  SETUP_CODE_INVALID: ["This is not a setup code. Scan or copy all of it.", "Das ist kein Einrichtungscode. Scannen oder kopieren Sie ihn ganz."],
  SETUP_CODE_EXPIRED: ["This setup code is too old. Ask for a new one.", "Dieser Code ist abgelaufen. Bitten Sie um einen neuen."],
  SETUP_CODE_REVOKED: ["This setup code was revoked. Ask for a new one.", "Dieser Code wurde widerrufen. Bitten Sie um einen neuen."],
  SCANNERS_MAX: ["The organizer has too many scanners.", "Der Veranstalter hat zu viele Scanner."],
  EVENT_UNKNOWN: ["The event of this setup code does not exist any more.", "Die Veranstaltung dieses Codes gibt es nicht mehr."],
  otherServer: ["This setup code belongs to {host}. Open it there.", "Dieser Code gehört zu {host}. Öffnen Sie ihn dort."],
  setupOffline: ["No connection. The phone tries again by itself.", "Keine Verbindung. Das Telefon versucht es von selbst weiter."],
  notSecure: ["This page needs an address that begins with https://.", "Diese Seite braucht eine Adresse, die mit https:// beginnt."],
  noStorage: [
    "This browser window keeps no data. Open the page in a normal window, not a private one.",
    "Dieses Fenster speichert keine Daten. Öffnen Sie die Seite in einem normalen Fenster, nicht in einem privaten.",
  ],
};

const isGerman = /^de\b/i.test(navigator.language ?? "");
export const language = isGerman ? "de" : "en";

/** @param {keyof typeof TEXTS} key */
export const text = (key, values = {}) =>
  TEXTS[key][isGerman ? 1 : 0].replace(/\{(\w+)\}/g, (_, name) => values[name] ?? "");

export const hasText = (key) => Object.hasOwn(TEXTS, key);
export const number = (value) => value.toLocaleString(isGerman ? "de" : "en");

/**
 * A seat as it is painted in the hall: "F 12". Where rows have numbers too, words tell them apart: "Row 3 Seat 12". Tickets, mails
 * and the shop use the same names (`chair_name` in libs/locale/src/format.rs). The server and its lists say "3 12".
 */
export const seatName = (seat) =>
  (seat ?? "").replace(/^(\p{N}+) (\p{N}+)$/u, (_, row, chair) => `${text("row")}\u00a0${row} ${text("chair")}\u00a0${chair}`);

/** What a ticket is for in one line: a seat, or the part of the hall. */
export const placeName = ({ seat, section }) => seatName(seat) || section || text("anyPlace");

/**
 * "19:04", at the place of the event if that is known. In the night in which clocks go back, words tell the first of two equal
 * times from the second. @param {number} ms since 1970
 */
export function clockTime(ms, timeZone) {
  const time = formatter(timeZone, CLOCK).format(ms);
  const dayAndTime = formatter(timeZone, { day: "numeric", ...CLOCK });
  const shown = dayAndTime.format(ms);
  const isShownAgain = (sign) => CHANGES_MS.some((change) => dayAndTime.format(ms + sign * change) === shown);
  if (isShownAgain(1)) return text("firstOfTwo", { time });
  return isShownAgain(-1) ? text("secondOfTwo", { time }) : time;
}

const CLOCK = { hour: "2-digit", minute: "2-digit", hourCycle: "h23" };
/** By how much clocks go back: an hour, and half an hour on Lord Howe Island. */
const CHANGES_MS = [3_600_000, 1_800_000];

/** "19:04", and the day if it is not that of `now`. */
export function timeOf(ms, now, timeZone) {
  const days = formatter(timeZone, { day: "numeric", month: "long" });
  const [day, today] = [days.format(ms), days.format(now)];
  const time = clockTime(ms, timeZone);
  return day === today ? time : text("timeOnDay", { time, day });
}

function formatter(timeZone, options) {
  try {
    return new Intl.DateTimeFormat(language, { ...options, timeZone: timeZone ?? undefined });
  } catch {
    // This browser does not have the zone.
    return new Intl.DateTimeFormat(language, options);
  }
}

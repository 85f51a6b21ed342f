// Lists from outside: the tickets that the previous system has sold, and a sponsor's guest list.

import { press } from "./browser.mjs";
import { confirm, openEvent, shows } from "./season-steps.mjs";
import { checkBothSizes, task } from "./season-tasks.mjs";

const TICKETS = "Sold until May\r\n\r\nBarcode;Name;Seat ID;Status\r\nOLD-1;Ada Quill;17;paid\r\nOLD-2;Ben Rook;18;closed\r\nOLD-3;Cy Marsh;19;refunded\r\n";
const GUESTS = "First name,Last name,Company,Wish\nAda,Quill,Daily Post,2\n";

const upload = (page, text) => page.locator("input[type=file]").setInputFiles({ name: "list.csv", mimeType: "text/csv", buffer: Buffer.from(text) });

/** Leaves the figures of the premiere as they are. */
export async function importLists({ manager: page, premiere }) {
  await task("import the tickets of another system", async () => {
    await openEvent(page, premiere, "Doors", "Imported tickets");
    await upload(page, TICKETS);
    await press(page, "Show preview");
    await shows(page, "Line 5: Choose whether");
    await page.getByLabel("Status: closed").selectOption({ label: "Valid" });
    await press(page, "Update preview");
    await page.getByLabel("Seats that were not found").selectOption({ label: "Import these tickets anyway" });
    await press(page, "Update preview");
    await shows(page, "2 valid, 1 void");
    await checkBothSizes(page, "preview of an import");
    await press(page, "Import tickets");
    await shows(page, "Imported: 2 valid, 1 void.");
    await confirm(page, "Delete imported tickets");
    await shows(page, "The imported tickets were deleted.");
  });

  await task("correct the columns of a guest list", async () => {
    await openEvent(page, premiere, "Guests", "Complimentary tickets");
    await upload(page, GUESTS);
    await page.getByRole("radio").first().check();
    await press(page, "Review");
    await page.locator("summary", { hasText: "Columns that are not used" }).click();
    await page.getByLabel("Wish").selectOption({ label: "Number of tickets" });
    await press(page, "Review");
    await shows(page, "Issue 2 tickets");
    await checkBothSizes(page, "preview of a guest list");
  });
}

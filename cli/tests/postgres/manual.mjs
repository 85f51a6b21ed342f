// The queries of the manual, by their headings.

import { readFileSync } from "node:fs";

const PAGE = readFileSync(new URL("../../../docs/integrators/postgresql.md", import.meta.url), "utf8");

export const QUERIES = new Map([...PAGE.matchAll(/^### (.+)\n[^]*?```sql\n([^]*?);\n```/gm)].map(([, heading, query]) => [heading, query]));

// The phone's storage: settings and the ticket list as single values, and two collections that grow during the evening.

const VERSION = 1;

/** `values` has names as keys, `states` the hashes of tickets, and `outbox` the order of the scans. */
const STORES = ["values", "states", "outbox"];

const finished = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

export class Storage {
  #database;

  /** Rejects where the browser keeps nothing, for example in some private windows. */
  static async open() {
    const request = indexedDB.open("usher-gate", VERSION);
    request.onupgradeneeded = () => {
      for (const name of STORES) request.result.createObjectStore(name);
    };
    const storage = new Storage();
    storage.#database = await finished(request);
    // Otherwise a later version of this page, open in another tab, could not change the stores.
    storage.#database.onversionchange = () => storage.#database.close();
    return storage;
  }

  get(key) {
    return finished(this.#database.transaction("values").objectStore("values").get(key));
  }

  set(key, value) {
    return this.change(["values"], ({ values }) => (value === undefined ? values.delete(key) : values.put(value, key)));
  }

  /** All entries of a collection as [key, value], in the order of their keys. */
  async entries(name) {
    const store = this.#database.transaction(name).objectStore(name);
    const [keys, values] = await Promise.all([finished(store.getAllKeys()), finished(store.getAll())]);
    return keys.map((key, i) => [key, values[i]]);
  }

  /** All changes that `write` makes in the named stores are stored together, or none. */
  change(names, write) {
    return new Promise((resolve, reject) => {
      // "strict": an empty battery must not lose an entry that was already answered with green.
      const transaction = this.#database.transaction(names, "readwrite", { durability: "strict" });
      transaction.oncomplete = resolve;
      transaction.onerror = transaction.onabort = () => reject(transaction.error);
      write(Object.fromEntries(names.map((name) => [name, transaction.objectStore(name)])));
    });
  }
}

// Screen wake lock. Browsers release it whenever the page is hidden, and WebKit grants it only during a tap.

/** @param {(needsTap: boolean) => void} onChange called after each request */
export function keepScreenOn(onChange) {
  if (!navigator.wakeLock) return;
  /** @type {WakeLockSentinel|null} */
  let lock = null;

  /** @param {boolean} isTap */
  async function request(isTap) {
    if (document.hidden || lock?.released === false) return;
    try {
      lock = await navigator.wakeLock.request("screen");
      onChange(false);
    } catch {
      // If a tap did not help, as in low power mode, another one will not.
      onChange(!isTap);
    }
  }

  addEventListener("click", () => request(true), { capture: true });
  document.addEventListener("visibilitychange", () => request(false));
  request(false);
}

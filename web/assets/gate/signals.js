// A sound and a vibration for each colour of answer. They differ in pitch, rhythm and length, so that they can be told apart in a
// noisy foyer and with the phone in a pocket.

/** Notes as [frequency in Hz, start and length in seconds, form of the wave]. */
const SOUNDS = {
  green: [[880, 0, 0.09, "triangle"], [1319, 0.09, 0.16, "triangle"]],
  special: [[880, 0, 0.09, "triangle"], [1319, 0.09, 0.12, "triangle"], [1760, 0.3, 0.1, "triangle"], [1760, 0.46, 0.1, "triangle"]],
  blue: [[1319, 0, 0.09, "triangle"], [880, 0.09, 0.16, "triangle"]],
  amber: [[660, 0, 0.12, "square"], [660, 0.2, 0.12, "square"], [660, 0.4, 0.12, "square"]],
  red: [[196, 0, 0.7, "sawtooth"], [147, 0, 0.7, "sawtooth"]],
};
const VIBRATIONS = { green: [70], special: [70, 200, 250], blue: [40, 60, 40], amber: [120, 80, 120, 80, 120], red: [700] };

export class Signals {
  isMuted = false;
  #audio = null;

  /** Browsers allow sound only after a touch, so this is called at every one. */
  unlock() {
    const AudioContext = window.AudioContext ?? window.webkitAudioContext;
    if (!AudioContext) return;
    // The silent switch of an iPhone mutes Web Audio, unless it counts as media playback.
    if (navigator.audioSession) navigator.audioSession.type = "playback";
    this.#audio ??= new AudioContext();
    if (this.#audio.state !== "running") this.#audio.resume().catch(() => {});
  }

  get isAudible() {
    return !this.isMuted && this.#audio?.state === "running";
  }

  /** @param {"green"|"blue"|"amber"|"red"|"special"} tone "special" is a valid ticket of a special type */
  give(tone) {
    navigator.vibrate?.(VIBRATIONS[tone]);
    if (this.isAudible) SOUNDS[tone].forEach((note) => this.#play(note));
  }

  #play([frequency, start, length, type]) {
    const begin = this.#audio.currentTime + start;
    const oscillator = new OscillatorNode(this.#audio, { frequency, type });
    const volume = new GainNode(this.#audio, { gain: 0 });
    // Without the short slopes, each note would begin and end with a click.
    volume.gain.setValueAtTime(0, begin);
    volume.gain.linearRampToValueAtTime(type === "triangle" ? 0.9 : 0.35, begin + 0.01);
    volume.gain.setValueAtTime(type === "triangle" ? 0.9 : 0.35, begin + length - 0.02);
    volume.gain.linearRampToValueAtTime(0, begin + length);
    oscillator.connect(volume).connect(this.#audio.destination);
    oscillator.start(begin);
    oscillator.stop(begin + length);
  }
}

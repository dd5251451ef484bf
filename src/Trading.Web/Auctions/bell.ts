// What a bidder hears who looks elsewhere: tones made here, each kind of news with its own. Whoever wants none turns them off for this browser.
import { recall, remember } from '../Client/pages/remembered';

/** In hertz, one after the other. */
const tunes = {
  on: [660], overtaken: [880, 660], asked: [660, 880, 660, 880, 1100], out: [440, 330, 220], started: [523, 659, 784], stalled: [294, 294],
} as const;
const tone_s = 0.16;
const loudness = 0.25;
const remembered_sound = 'auction-sound';

export class Bell {
  private audio: AudioContext | null = null;

  /**
   * @param choice Whether it rings.
   * @param muted Says that the browser keeps the page silent: it does until somebody has touched the page.
   */
  public constructor(private readonly choice: HTMLInputElement, private readonly muted: HTMLElement) {
    choice.checked = recall('browser', remembered_sound) !== 'off';
    muted.hidden = !choice.checked;
    choice.addEventListener('change', () => {
      remember('browser', remembered_sound, choice.checked ? 'on' : 'off');
      this.ring('on');
    });
    for (const touch of ['click', 'keydown']) {
      document.addEventListener(touch, () => {
        this.wake();
      });
    }
  }

  public ring(news: keyof typeof tunes): void {
    this.wake();
    const { audio } = this;
    // Tones that waited for a first touch would tell of what is long past.
    if (audio === null || !this.choice.checked || (audio.state !== 'running' && !this.muted.hidden)) {
      return;
    }

    tunes[news].forEach((hertz, i) => {
      const [tone, gain, from] = [new OscillatorNode(audio, { frequency: hertz }), new GainNode(audio), audio.currentTime + i * tone_s];
      gain.gain.setValueAtTime(loudness, from).exponentialRampToValueAtTime(loudness / 50, from + tone_s);
      tone.connect(gain).connect(audio.destination);
      tone.start(from);
      tone.stop(from + tone_s);
    });
  }

  private wake(): void {
    if (this.choice.checked && 'AudioContext' in window) {
      const audio = this.audio ??= new AudioContext();
      audio.resume().then(() => {
        this.muted.hidden = true;
      }, () => {
        // A machine without sound: screen and title tell the same.
      });
    } else {
      this.muted.hidden = true;
    }
  }
}

// A member's camera and microphone in the call, and the recording of the member's picture with everybody's voices.
import { record, type Recorder, type RecorderState } from '../Recordings/recorder';
import { closeCamera, openCamera, unplugged } from '../Seats/camera';

export class CallMedia {
  public stream: MediaStream | null = null;
  public fault: string | null = null;
  public recorded: RecorderState | null = null;
  private readonly audio = new AudioContext({ latencyHint: 'playback' });
  private readonly mix = this.audio.createMediaStreamDestination();
  private readonly voices = new Map<MediaStream, AudioNode>();
  private recorder: Recorder | null = null;
  private isClosed = false;

  /** @param address The base address of the call's recording endpoints. */
  public constructor(private readonly address: string, private readonly changed: () => void) {
    void this.open();
  }

  public get isRecording(): boolean {
    return this.recorded?.recording === true && this.audio.state === 'running';
  }

  /** Every member records every voice, so that nobody can keep their own words out of the recordings. */
  public hear(others: readonly MediaStream[]): void {
    const streams = [...others, ...(this.stream === null ? [] : [this.stream])];
    for (const [stream, voice] of [...this.voices].filter(([one]) => !streams.includes(one))) {
      voice.disconnect();
      this.voices.delete(stream);
    }

    for (const stream of streams.filter((one) => !this.voices.has(one) && one.getAudioTracks().length > 0)) {
      const voice = this.audio.createMediaStreamSource(stream);
      voice.connect(this.mix);
      this.voices.set(stream, voice);
    }

    if (this.audio.state === 'suspended') {
      this.audio.resume().catch(() => undefined);
    }
  }

  public async close(): Promise<void> {
    this.isClosed = true;
    const sealed = this.recorder?.stop();
    closeCamera(this.stream);
    await sealed;
    await this.audio.close();
  }

  private async open(): Promise<void> {
    const devices = navigator.mediaDevices as MediaDevices | undefined;
    const opened = await openCamera(devices, { width: 320, height: 180 });
    // A member without a camera can still speak, and one without a microphone can still listen.
    const stream = typeof opened !== 'string' ? opened
      : await devices?.getUserMedia({ audio: true }).catch(() => null) ?? null;
    if (this.isClosed) {
      closeCamera(stream);
      return;
    }

    this.stream = stream;
    this.fault = typeof opened === 'string' && stream === null ? opened : null;
    for (const track of stream?.getTracks() ?? []) {
      track.addEventListener('ended', () => {
        this.fault = unplugged(track.kind);
        this.changed();
      });
    }

    const recorded = new MediaStream([...stream?.getVideoTracks() ?? [], ...this.mix.stream.getTracks()]);
    this.recorder = record(recorded, { address: this.address, videoBitsPerSecond: 100_000 }, (state) => {
      this.recorded = state;
      this.changed();
    });
    this.changed();
  }
}

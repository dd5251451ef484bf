// The connection to one other participant of the call.
import { Peer } from '../Seats/seat-line';

export interface Participant {
  readonly id: string;
  /** Absent for a supervisor. */
  readonly member?: number | null;
  readonly is_muted: boolean;
  readonly is_recording: boolean;
}

/** With ten others, a member sends about 1.5 Mbit/s. */
const video_bits = 120_000;

/** Without a route, a connection can stay new for ever instead of failing. */
const connect_ms = 20_000;

export function speaks({ member }: Participant): boolean {
  return typeof member === 'number';
}

export class CallLink {
  /** Stays null for a supervisor: whatever a listener sends is never played. */
  public stream: MediaStream | null = null;
  public hasFailed = false;
  public readonly peer: Peer;
  private readonly isCaller: boolean;
  private checked = performance.now();

  public constructor(
    self: Participant, other: Participant, relay: RTCIceServer | null, send: (signal: string) => void,
    changed: () => void
  ) {
    this.peer = new Peer(relay, send);
    const { connection } = this.peer;
    // Members call the supervisor, so they decide that media flows only one way.
    this.isCaller = speaks(self) && (!speaks(other) || self.id < other.id);
    connection.addEventListener('iceconnectionstatechange', changed);
    connection.addEventListener('track', ({ transceiver }) => {
      if (speaks(other)) {
        transceiver.direction = speaks(self) ? 'sendrecv' : 'recvonly';
        this.stream = new MediaStream(connection.getReceivers().map(({ track }) => track));
        changed();
      }
    });
    if (this.isCaller) {
      const direction = speaks(other) ? 'sendrecv' : 'sendonly';
      connection.addTransceiver('audio', { direction });
      connection.addTransceiver('video', { direction });
      this.peer.offer();
    }
  }

  public get isConnected(): boolean {
    return ['connected', 'completed'].includes(this.peer.connection.iceConnectionState);
  }

  /** Sends the stream within the bit rate, and looks for a new route if there has been none for a while. */
  public maintain(stream: MediaStream | null): void {
    this.peer.feed(stream);
    const { connection } = this.peer;
    const sender = connection.getSenders().find(({ track }) => track?.kind === 'video');
    const parameters = this.isConnected ? sender?.getParameters() : undefined;
    if (parameters?.encodings[0] !== undefined && parameters.encodings[0].maxBitrate !== video_bits) {
      parameters.encodings[0].maxBitrate = video_bits;
      sender?.setParameters(parameters).catch(() => undefined);
    }

    if (this.isConnected || performance.now() - this.checked > connect_ms) {
      this.checked = performance.now();
      this.hasFailed = !this.isConnected;
      if (this.hasFailed && this.isCaller) {
        connection.restartIce();
        this.peer.offer();
      }
    }
  }
}

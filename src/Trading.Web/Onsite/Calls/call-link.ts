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

/** Later attempts get up to this many times as long, so that a slow computer can finish one. */
const most_patience = 3;

export function speaks({ member }: Participant): boolean {
  return typeof member === 'number';
}

export class CallLink {
  /** Stays null for a supervisor: whatever a listener sends is never played. */
  public stream: MediaStream | null = null;
  public readonly peer: Peer;
  private readonly isCaller: boolean;
  private checked = performance.now();

  /** @param attempt Counts the connections to this participant, from 1. Each signal begins with it. */
  public constructor(
    self: Participant, other: Participant, relay: RTCIceServer | null, send: (signal: string) => void,
    changed: () => void, public readonly attempt: number
  ) {
    this.peer = new Peer(relay, (signal) => {
      send(`${attempt} ${signal}`);
    });
    const { connection } = this.peer;
    // Members call the supervisor, so they decide that media flows only one way.
    this.isCaller = speaks(self) && (!speaks(other) || self.id < other.id);
    connection.addEventListener('iceconnectionstatechange', changed);
    connection.addEventListener('connectionstatechange', changed);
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
    // Only connectionState covers the DTLS handshake, but Firefox before 113 lacks it.
    const { connectionState, iceConnectionState } = this.peer.connection as Partial<RTCPeerConnection>;
    return ['connected', 'completed'].includes(connectionState ?? iceConnectionState ?? '');
  }

  public get hasFailed(): boolean {
    return !this.isConnected && (this.attempt > 1 || this.isOverdue);
  }

  /** The caller starts afresh, because restarting ICE repairs neither a failed handshake nor a late answer. */
  public get needsReplacing(): boolean {
    return this.isCaller && !this.isConnected && this.isOverdue;
  }

  private get isOverdue(): boolean {
    return performance.now() - this.checked > connect_ms * Math.min(this.attempt, most_patience);
  }

  /** Sends the stream within the bit rate. */
  public maintain(stream: MediaStream | null): void {
    this.peer.feed(stream);
    const { connection } = this.peer;
    const sender = connection.getSenders().find(({ track }) => track?.kind === 'video');
    const parameters = this.isConnected ? sender?.getParameters() : undefined;
    if (parameters?.encodings[0] !== undefined && parameters.encodings[0].maxBitrate !== video_bits) {
      parameters.encodings[0].maxBitrate = video_bits;
      sender?.setParameters(parameters).catch(() => undefined);
    }

    if (this.isConnected) {
      this.checked = performance.now();
    }
  }
}

// The line to the seats' hub, which comes back by itself, and what seat and watcher say to each other over it.
import { HttpTransportType, HubConnectionBuilder, HubConnectionState, LogLevel, type HubConnection } from '@microsoft/signalr';
import { say } from '../../Client/pages/say';

export type Sign = 'present' | 'page_closed' | 'camera_off' | 'picture_black';

export interface Reply {
  readonly refusal?: { readonly code: string; readonly chinese: string; readonly english: string } | null;
  readonly is_checked_in: boolean;
}

interface Signal {
  readonly description?: RTCSessionDescriptionInit;
  readonly candidate?: RTCIceCandidateInit;
}

export const lineBroken = (): string => say('与服务器的连接断了，正在重新连接。', 'The connection to the server was lost. Reconnecting.');

export class SeatLine {
  private readonly connection: HubConnection;

  private starting: Promise<void> = Promise.resolve();

  public constructor(closed: () => void, hub = '/rooms/seats') {
    this.connection = new HubConnectionBuilder().configureLogging(LogLevel.None)
      .withUrl(hub, { skipNegotiation: true, transport: HttpTransportType.WebSockets }).build();
    this.connection.onclose(closed);
  }

  public on(name: string, hear: (...values: never[]) => void): void {
    this.connection.on(name, hear as (...values: unknown[]) => void);
  }

  /** Makes the line where there is none; null where the server cannot be reached. */
  public async ask<T>(name: string, ...values: unknown[]): Promise<T | null> {
    try {
      if (this.connection.state === HubConnectionState.Disconnected) {
        this.starting = this.connection.start();
      }

      await this.starting;
      return await this.connection.invoke<T>(name, ...values);
    } catch {
      return null;
    }
  }
}

/** One end of a live picture. Without a relay it asks no server for its way. */
export class Peer {
  public readonly connection: RTCPeerConnection;

  private turn: Promise<void> = Promise.resolve();

  public constructor(relay: RTCIceServer | null, private readonly send: (signal: string) => void) {
    this.connection = new RTCPeerConnection({ iceServers: relay === null ? [] : [relay], bundlePolicy: 'max-bundle' });
    this.connection.addEventListener('icecandidate', ({ candidate }) => {
      if (candidate !== null) {
        this.inTurn(() => {
          send(JSON.stringify({ candidate }));
          return Promise.resolve();
        });
      }
    });
  }

  public feed(stream: MediaStream | null): void {
    for (const { sender, receiver } of this.connection.getTransceivers()) {
      const track = stream?.getTracks().find(({ kind }) => kind === receiver.track.kind) ?? null;
      if (sender.track !== track) {
        sender.replaceTrack(track).catch(() => undefined);
      }
    }
  }

  public offer(): void {
    this.inTurn(() => this.describe());
  }

  public hear(text: string): void {
    this.inTurn(async () => {
      const { description, candidate } = JSON.parse(text) as Signal;
      if (description === undefined) {
        await this.connection.addIceCandidate(candidate);
        return;
      }

      await this.connection.setRemoteDescription(description);
      if (description.type === 'offer') {
        await this.describe();
      }
    });
  }

  private async describe(): Promise<void> {
    await this.connection.setLocalDescription();
    this.send(JSON.stringify({ description: this.connection.localDescription }));
  }

  /** A candidate follows its description. What cannot be used is left out: the state of the connection says what comes of that. */
  private inTurn(step: () => Promise<void>): void {
    this.turn = this.turn.then(step).catch(() => undefined);
  }
}

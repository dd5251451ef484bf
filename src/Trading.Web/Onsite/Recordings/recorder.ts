// Records a seat or a call (docs/concepts/onsite/recordings.md). A later part of one recording does not play alone, so each piece has a recorder of its own, and two
// overlap by a second. A piece is sealed here, before it is stored or sent; its times are the centre's, whatever this machine's clock says.
import { ask, Refused } from '../../Client/pages/centre';
import { sentenceOf } from '../../Client/pages/form';
import { say } from '../../Client/pages/say';
import { Certificate } from '../../Client/proofs/certificates/certificate';
import { fromHex, hex, type Bytes } from '../../Client/proofs/primitives/bytes';
import { draw, systemEntropy } from '../../Client/proofs/primitives/entropy';
import { useMachine } from '../../Client/proofs/primitives/machine';
import { drawSecrets } from '../../Client/proofs/sealing/request';
import { seal } from '../../Client/proofs/sealing/sealer';
import { PieceSender } from './piece-sender';

export interface RecorderState {
  readonly recording: boolean;
  /** Pieces that the centre has taken from this page. */
  readonly sent: number;
  readonly waiting: number;
  /** One sentence for the person; null where all is well. */
  readonly trouble: string | null;
}

export interface Recorder {
  /** Seals the piece under way; what waits is still sent while the page is open. */
  stop(): Promise<void>;
}

export interface RecordingSource {
  /** The base address of the endpoints for terms and pieces. */
  readonly address: string;
  readonly seat?: string;
  readonly videoBitsPerSecond: number;
}

interface Terms {
  readonly tender: string;
  readonly centre?: string;
  readonly party: string;
  readonly certificate: string;
  readonly keepers: readonly string[];
  readonly opening: string;
  readonly piece_seconds: number;
  readonly now: string;
}

/** Pieces of one take share the keepers' secret, so that a keeper has one envelope for all of them. It is in memory alone. */
interface Take {
  readonly terms: Terms;
  readonly name: string;
  readonly secret: Bytes;
}

const overlap_ms = 1000;
const retry_ms = 3000;
/** A clock that is further off than a slow answer explains has slept. */
const drift_ms = 30_000;

let sender: PieceSender | null = null;

/** Sends what an earlier page of this browser has left, also where nothing is recorded any more. */
export function sendWaiting(): PieceSender {
  sender ??= new PieceSender();
  sender.send();
  return sender;
}

export function record(stream: MediaStream, source: RecordingSource, report: (state: RecorderState) => void): Recorder {
  return new SeatRecorder(stream, source, report);
}

class SeatRecorder implements Recorder {
  private readonly sender = sendWaiting();
  /** Recorders that run, each with the end of its sealing. */
  private readonly running = new Map<MediaRecorder, Promise<void>>();
  private take: Take | null = null;
  /** The centre's time, less this page's steady one. */
  private offset = Number.NaN;
  private fault: string | null = null;
  private isStopped = false;
  private timer = 0;

  public constructor(
    private readonly stream: MediaStream, private readonly source: RecordingSource,
    private readonly report: (state: RecorderState) => void
  ) {
    useMachine();
    this.sender.changed = (): void => {
      this.tell();
    };
    void this.begin();
  }

  public async stop(): Promise<void> {
    this.isStopped = true;
    window.clearTimeout(this.timer);
    const running = [...this.running];
    for (const [recorder] of running) {
      end(recorder);
    }

    await Promise.all(running.map(([, sealed]) => sealed));
  }

  private async begin(): Promise<void> {
    await this.askTerms();
    this.next();
  }

  /** Begins a piece, and sets the next one for the full minute. */
  private next(): void {
    const { take } = this;
    if (this.isStopped) {
      return;
    }

    const length = (take?.terms.piece_seconds ?? 1) * 1000;
    const rest = length - this.now() % length;
    const wait = rest < Math.min(length / 2, 5000) ? rest + length : rest;
    const isBegun = take !== null && this.start(take, wait + overlap_ms);
    this.timer = window.setTimeout(() => {
      if (isBegun) {
        this.next();
        void this.askTerms();
      } else {
        void this.begin();
      }
    }, isBegun ? wait : retry_ms);
    this.tell();
  }

  private start(take: Take, lasts: number): boolean {
    try {
      const { videoBitsPerSecond } = this.source;
      const types = this.stream.getVideoTracks().length === 0 ? ['audio/webm', 'audio/mp4']
        : ['video/webm;codecs=vp8,opus', 'video/webm', 'video/mp4'];
      const mimeType = types.find((type) => MediaRecorder.isTypeSupported(type)) ?? '';
      const recorder = new MediaRecorder(this.stream, { mimeType, videoBitsPerSecond, audioBitsPerSecond: 32_000 });
      const [parts, from, began] = [[] as Blob[], this.now(), performance.now()];
      recorder.ondataavailable = ({ data }): void => {
        parts.push(data);
      };
      const stopped = new Promise<number>((done) => {
        recorder.onstop = (): void => {
          done(from + Math.ceil(performance.now() - began));
        };
      });
      recorder.start();
      this.running.set(recorder, stopped.then((until) => this.keep(take, new Blob(parts), from, until)).catch((failure: unknown) => {
        this.fault = sentenceOf(failure);
      }).finally(() => {
        this.running.delete(recorder);
        this.tell();
      }));
      window.setTimeout(end, lasts, recorder);
      return true;
    } catch {
      this.fault = say('这个浏览器现在不能录制：请告知见证人员。', 'This browser cannot record now: tell the attestation staff.');
      return false;
    }
  }

  private async keep({ terms, name, secret }: Take, video: Blob, from: number, until: number): Promise<void> {
    if (video.size === 0) {
      return;
    }

    const parts: Bytes[] = [];
    const { record: sealed } = await seal({
      request: {
        tender: terms.tender, lot: name, part: 'all', bidder: terms.party, version: 1, opening: fromHex(terms.opening), release: 'bidder', threshold: 2,
        bidderCertificates: [Certificate.fromPem(terms.certificate)], custodianCertificates: terms.keepers.map((pem) => Certificate.fromPem(pem)),
      },
      secrets: { ...drawSecrets(systemEntropy), t: secret },
      file: video,
      write: (part) => {
        parts.push(part);
      },
    });
    const query = new URLSearchParams({
      ...this.seatQuery(terms.centre), from: new Date(from).toISOString(), until: new Date(until).toISOString(),
    });
    await this.sender.add({
      sm3: hex(sealed.fileSm3), address: `${this.source.address}/pieces?${query.toString()}`, from, file: new Blob(parts, { type: 'application/vnd.bidseal' }),
    });
  }

  /** Where the line is cut or the session has ended, the terms before hold, and recording goes on. */
  private async askTerms(): Promise<void> {
    try {
      const terms = await ask<Terms>(`${this.source.address}/terms?${new URLSearchParams(this.seatQuery()).toString()}`);
      const offset = Date.parse(terms.now) - performance.now();
      this.offset = Math.abs(offset - this.offset) <= drift_ms ? this.offset : offset;
      const before = this.take?.terms.tender === terms.tender && this.take.terms.opening === terms.opening ? this.take : null;
      this.take = { terms, name: before?.name ?? hex(draw(systemEntropy, 16)), secret: before?.secret ?? draw(systemEntropy, 32) };
      this.fault = null;
    } catch (failure) {
      if (failure instanceof Refused && [403, 409].includes(failure.status)) {
        this.take = null;
      }

      this.fault = this.take === null ? (failure instanceof Refused ? failure.message : sentenceOf(failure)) : this.fault;
    }
  }

  private seatQuery(centre?: string): Record<string, string> {
    const { seat } = this.source;
    return seat === undefined ? {} : { seat, ...(centre === undefined ? {} : { centre }) };
  }

  private now(): number {
    return Math.floor(this.offset + performance.now());
  }

  private tell(): void {
    const { sent, waiting, trouble } = this.sender;
    this.report({ recording: [...this.running.keys()].some(({ state }) => state === 'recording'), sent, waiting, trouble: this.fault ?? trouble });
  }
}

function end(recorder: MediaRecorder): void {
  if (recorder.state !== 'inactive') {
    recorder.stop();
  }
}

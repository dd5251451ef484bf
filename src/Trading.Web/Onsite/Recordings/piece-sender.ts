// Hands sealed pieces to the centre, the oldest first, until it has them. A piece leaves the browser's store only on the centre's word.
import { ask, Refused } from '../../Client/pages/centre';
import { say } from '../../Client/pages/say';
import { WaitingPieces, type WaitingPiece } from './waiting-pieces';

const retry_ms = 3000;

/** The centre will never take these, and says so; it shows their time as a gap. */
const never_kept = ['RecordingUnbooked', 'PieceEmpty', 'PieceEndsFirst', 'PieceBeyondBooking', 'TooLarge'];

export class PieceSender {
  public sent = 0;
  public waiting = 0;
  public trouble: string | null = null;
  /** Hears of every change. */
  public changed: () => void = () => undefined;

  private readonly pieces = new WaitingPieces();
  /** Refused for a reason that may end with another person or another day: they stay, and the next page tries again. */
  private readonly passed = new Set<string>();
  private lasting: string | null = null;
  private work: Promise<void> = Promise.resolve();
  private timer = 0;

  public async add(piece: WaitingPiece): Promise<void> {
    if (!await this.pieces.add(piece)) {
      this.lasting = say('浏览器的存储已满或不可用：片段上传之前请不要关闭本页。', 'Browser storage is full or disabled. Keep this page open until the segments are uploaded.');
    }

    this.waiting++;
    this.changed();
    this.send();
  }

  public send(): void {
    this.work = this.work.then(async () => {
      window.clearTimeout(this.timer);
      try {
        await this.sendAll();
        [this.trouble, this.lasting] = [this.lasting, null];
      } catch (failure) {
        this.trouble = this.lasting ?? (failure instanceof Refused ? failure.message
          : say('连不上服务器：录制照常进行，片段密封后留在本机，恢复后自动上传。',
            'The server cannot be reached. Recording continues, and encrypted segments are uploaded when the connection returns.'));
        this.timer = window.setTimeout(() => {
          this.send();
        }, retry_ms);
      }

      this.changed();
    });
  }

  private async sendAll(): Promise<void> {
    const pieces = (await this.pieces.all()).filter(({ sm3 }) => !this.passed.has(sm3));
    this.waiting = pieces.length;
    for (const piece of pieces) {
      await this.sendOne(piece);
      this.waiting--;
      this.changed();
    }
  }

  private async sendOne(piece: WaitingPiece): Promise<void> {
    try {
      await ask(piece.address, { method: 'POST', file: piece.file });
      this.sent++;
    } catch (failure) {
      if (!(failure instanceof Refused) || [401, 429].includes(failure.status) || failure.status >= 500 || failure.code === 'BodyNotRead') {
        throw failure;
      }

      // What somebody else left at this machine is no trouble of who sits here now.
      this.lasting = ['NotAtThisSeat', 'NotFound'].includes(failure.code) ? this.lasting : failure.message;
      if (!never_kept.includes(failure.code)) {
        this.passed.add(piece.sm3);
        return;
      }
    }

    await this.pieces.remove(piece);
  }
}

// Saves a member's draft on the server while the key is unlocked, and shows whether it is saved.
import { ask, Refused, Unreachable } from '../../Client/pages/centre';
import { find } from '../../Client/pages/form';
import type { KeyBox } from '../../Client/pages/key-box';
import { say } from '../../Client/pages/say';
import { DraftCipher, UnreadableDraft } from './draft-cipher';
import { DraftSync, type DraftServer, type StoredDraft } from './draft-sync';
import type { Typed } from './typed';
import type { Workspace } from './workspace';

const messages = {
  locked: say('草稿只在本机。', 'The draft is only on this computer.'),
  'no-key': say('草稿只在本机：密钥里没有加密证书。', 'The draft is only on this computer: the key has no encryption certificate.'),
  insecure: say('草稿只在本机：保存到服务器需要 HTTPS，请告知交易中心。', 'The draft is only on this computer: saving it needs HTTPS. Tell the centre.'),
  saving: say('正在保存草稿…', 'Saving the draft …'),
  saved: say('草稿已加密保存到服务器', 'Draft saved on the server, encrypted'),
  failed: say('草稿未能存到服务器，本机的还在；正在重试。', 'The draft is not saved on the server, but is still here. Retrying.'),
  'too-large': say('草稿太大，只保存在本机。', 'The draft is too large for the server, and is only on this computer.'),
  unreadable: say('现在的密钥打不开服务器上的草稿。', 'This key cannot open the draft on the server.'),
};

type State = keyof typeof messages;

/** Without local changes, other computers' entries are fetched on every tenth poll, and when the window gets the focus. */
const polls_per_fetch = 10;

export class DraftStatus {
  private readonly line: HTMLElement;
  private readonly action: HTMLButtonElement;
  private sync: DraftSync | null = null;
  private state: State = 'locked';
  private idlePolls = 0;
  private isBusy = false;
  /** Set when the key refused, so that it is not asked again until the member presses the button. */
  private isPaused = false;

  public constructor(private readonly root: HTMLElement, private readonly typed: Typed, private readonly box: KeyBox, private readonly workspace: Workspace) {
    this.line = find(root, '[data-draft-status]');
    this.action = find(this.line, 'button');
    this.action.addEventListener('click', () => void this.run(true));
    window.addEventListener('focus', () => {
      this.idlePolls = polls_per_fetch;
    });
    typed.whenEdited(() => {
      this.show(this.state === 'saved' ? 'saving' : this.state);
    });
    this.show('locked');
  }

  private get isUsbKey(): boolean {
    return this.root.querySelector('[name=key-source][value=middleware]:checked') !== null;
  }

  /** Called every few seconds. */
  public poll(): void {
    if (!this.box.isOpen) {
      [this.sync, this.isPaused] = [null, false];
    }

    this.show(this.box.isOpen ? this.state : 'locked');
    // A USB key prompts for each use, so it is used only on request.
    const isDue = this.sync === null ? this.box.isOpen && !this.isUsbKey : this.state !== 'saved' || this.typed.hasUnsaved || ++this.idlePolls >= polls_per_fetch;
    if (isDue && !this.isPaused && this.workspace.sheet !== null) {
      void this.run(false);
    }
  }

  private async run(isRequested: boolean): Promise<void> {
    if (this.isBusy || !window.isSecureContext) {
      return;
    }

    [this.isBusy, this.isPaused, this.idlePolls] = [true, false, 0];
    try {
      const sync = this.sync ?? await this.start();
      this.sync = sync;
      if (isRequested && this.state === 'unreadable') {
        await sync?.discardStored();
      }

      // One tab at a time, so that a slow answer cannot undo what another tab has just saved.
      await navigator.locks.request(this.root.dataset['room'] ?? '', async () => sync?.run());
      this.show(sync === null ? 'no-key' : this.typed.hasUnsaved ? 'saving' : 'saved');
    } catch (failure) {
      this.show(stateAfter(failure));
    } finally {
      this.isBusy = false;
      this.isPaused = !['saving', 'saved', 'failed'].includes(this.state);
      if (isRequested) {
        this.workspace.foldKeys(this.box.isOpen);
      }
    }
  }

  private async start(): Promise<DraftSync | null> {
    const { tender = '', lot = '', role = '' } = this.line.dataset;
    const { signing, encryption } = await this.box.open('sign');
    // A signing key in a file can also open its holder's own draft. A USB key's cannot.
    const [first, ...others] = signing === null || this.isUsbKey ? encryption : [...encryption, signing];
    const path = `/api/tenders/${tender}/lots/${lot}/evaluation/draft`;
    const server: DraftServer = {
      read: (known) => ask<StoredDraft>(known === null ? path : `${path}?known=${known}`, { role }),
      save: (body) => ask(path, { method: 'POST', body, role }),
    };
    return signing === null || first === undefined ? null
      : new DraftSync(this.typed, server, new DraftCipher({ tender, lot }, signing, [first, ...others]));
  }

  private show(wanted: State): void {
    const state = window.isSecureContext ? wanted : 'insecure';
    const label = state === 'unreadable' ? say('用本机的草稿覆盖', 'Replace it with this one') : say('用密钥同步草稿', 'Sync with my key');
    const words = find(this.line, 'span');
    this.state = state;
    this.line.hidden = this.workspace.sheet === null;
    this.line.dataset['draftStatus'] = state;
    this.action.hidden = ['saving', 'saved', 'failed', 'insecure'].includes(state);
    if (words.textContent !== messages[state]) {
      [words.textContent, this.action.textContent] = [messages[state], label];
    }
  }
}

function stateAfter(failure: unknown): State {
  return failure instanceof UnreadableDraft ? 'unreadable'
    : failure instanceof Refused ? failure.code === 'TooLarge' ? 'too-large' : 'failed'
    : failure instanceof Unreachable ? 'failed' : 'locked';
}

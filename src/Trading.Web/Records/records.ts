// The records page and that of one record: a file is checked here, in the browser; its digest alone is sent, to be compared with what
// the centre published.
import type { RecordTasks } from '../Client/proofs/record/record-desk';
import { WorkerLink } from '../Client/sign/worker-link';
import { RecordCheck } from './record-check';
import { say } from '../Client/pages/say';
import { startWorker } from '../Client/pages/workers';

interface Found {
  readonly tender: string;
  readonly tender_name: string;
  readonly size: number;
}

function isFound(value: unknown): value is Found {
  return typeof value === 'object' && value !== null && 'tender' in value && 'tender_name' in value && 'size' in value;
}

function show(place: HTMLElement, kind: 'good' | 'warn' | 'bad', ...content: readonly (Node | string)[]): void {
  const box = document.createElement('div');
  box.className = `notice ${kind}`;
  const words = document.createElement('p');
  words.append(...content);
  box.append(words);
  place.replaceChildren(box);
}

function strong(text: string): HTMLElement {
  const element = document.createElement('b');
  element.textContent = text;
  return element;
}

function code(text: string): HTMLElement {
  const element = document.createElement('code');
  element.className = 'whole';
  element.textContent = text;
  return element;
}

async function compare(place: HTMLElement, name: string, digest: string): Promise<void> {
  const answer = await fetch(`/api/records/${digest}`);
  if (answer.status === 404) {
    // Only records of tenders are kept and listed: of all others the digest says nothing, for each download is made anew.
    show(
      place, 'warn', strong(say('本中心没有公布过这个校验码的项目档案。', 'This centre has published no tender archive with this digest.')),
      document.createElement('br'), `${name} · SM3 `, code(digest), document.createElement('br'),
      say(
        '竞价、专家抽取和中介选取的档案每次下载时重新生成，不在这份名单里，以逐项核验为准。如果这是招标项目的档案，它可能没有下载完整或者被改动过：请重新下载再比。',
        'Archives of auctions, draws and selections are rebuilt for each download and are not listed here; rely on the checks below. A tender archive may be incomplete or altered: download it again and compare.',
      ),
    );
    return;
  }

  const found: unknown = answer.ok ? await answer.json() : null;
  if (!isFound(found)) {
    throw new Error('no answer');
  }

  const link = document.createElement('a');
  link.href = `/tenders/${encodeURIComponent(found.tender)}/record`;
  link.textContent = `${found.tender_name}（${found.tender}）`;
  show(
    place, 'good', strong(say('与公布的校验码一致：', 'Equal to the published digest: ')), link, document.createElement('br'), 'SM3 ',
    code(digest), document.createElement('br'),
    say(
      '这证明：您手里的文件与本中心公布的档案逐字节相同。它不证明档案里的内容正确，下面逐项核验。',
      'This proves that your file is byte for byte the archive that the centre published. It does not prove that what is in it is right; that is checked below.',
    ),
  );
}

const [root, answer] = [document.querySelector<HTMLElement>('[data-record-check]'), document.querySelector<HTMLElement>('[data-answer]')];
if (root && answer) {
  new RecordCheck(root, new WorkerLink<RecordTasks>(startWorker(root.dataset['worker'] ?? '')), async ({ name }, digest) => {
    try {
      await compare(answer, name, digest);
    } catch {
      // What is in the record can be checked all the same.
      show(
        answer, 'bad', say(
          '连不上本中心，没有与公布的校验码比对；下面的核验不需要本中心在线。',
          'The centre was not reached, so the digest was not compared with the published one; the checks below do not need the centre.'));
    }
  });
}

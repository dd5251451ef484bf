// Uploads in chunks that can be taken up again: the centre says how many bytes are durable, the next chunk begins there.
// A lost connection is waited for; the same file begun again, after a reload or on another day, is the same upload.
import { hex } from '../proofs/primitives/bytes';
import { ask, Refused, Unreachable } from './centre';
import { say } from './say';

export interface UploadState {
  readonly id: string;
  readonly size: number;
  readonly received: number;
  readonly is_whole: boolean;
}

/** The centre's four answers; a test has its own. */
export interface UploadWire {
  begin(digest: string, size: number): Promise<UploadState>;
  state(id: string): Promise<UploadState>;
  append(id: string, offset: number, chunk: Blob): Promise<UploadState>;
  complete(id: string): Promise<{ readonly digest: string }>;
  /** Until it is worth trying again. */
  pause(failures: number): Promise<void>;
}

export interface Uploading {
  readonly file: Blob;
  readonly sm3: Uint8Array;
  /** Bytes that are durable at the centre. */
  readonly progress: (received: number) => void;
  /** Says why it waits; null when it goes on. */
  readonly waiting?: (sentence: string | null) => void;
}

const least_chunk = 256 * 1024;
const first_chunk = 1024 * 1024;
/** The centre takes no more in one piece (ApiLimits.ChunkBytes). */
const most_chunk = 8 * 1024 * 1024;
const most_setbacks = 5;
const chunk_timeout_ms = 120_000;

/** Returns when the centre has the whole file under its digest; throws only what waiting does not help against. */
export async function upload({ file, sm3, progress, waiting }: Uploading, wire: UploadWire = centreWire): Promise<void> {
  const digest = hex(sm3);
  const wait = async (failures: number): Promise<void> => {
    waiting?.(say(
      '连接断开，正在等待恢复；已传的部分都在，恢复后自动继续，不用做任何事。',
      'The connection is lost; waiting for it. What was sent is kept, and the upload resumes automatically.'));
    await wire.pause(failures);
  };
  const insist = async <T>(work: () => Promise<T>): Promise<T> => {
    for (let failures = 1; ; failures++) {
      try {
        const answer = await work();
        waiting?.(null);
        return answer;
      } catch (failure) {
        if (!isPassing(failure)) {
          throw failure;
        }

        await wait(failures);
      }
    }
  };
  const begin = (): Promise<UploadState> => insist(() => wire.begin(digest, file.size));

  let state = await begin();
  let size = first_chunk;
  let setbacks = 0;
  while (!state.is_whole) {
    progress(state.received);
    const { id, received } = state;
    const started = performance.now();
    try {
      state = await wire.append(id, received, file.slice(received, received + size));
      [size, setbacks] = [nextSize(size, performance.now() - started), 0];
    } catch (failure) {
      if (failure instanceof Refused && failure.status === 404) {
        // Unclaimed uploads expire; the file is still here.
        state = await begin();
      } else if (isPassing(failure) || (failure instanceof Refused && failure.status === 409)) {
        if (isPassing(failure)) {
          await wait(1);
        }

        // How much of the chunk was kept is not known here: the centre says, or has forgotten the upload by now.
        size = first_chunk;
        state = await insist(() => wire.state(id)).catch((second: unknown) => {
          if (second instanceof Refused && second.status === 404) {
            return begin();
          }

          throw second;
        });
      } else {
        throw failure;
      }

      setbacks = state.received > received ? 0 : setbacks + 1;
      if (setbacks > most_setbacks && !isPassing(failure)) {
        throw failure;
      }
    }
  }

  progress(file.size);
  const { id } = state;
  const kept = await insist(() => wire.complete(id));
  if (kept.digest !== digest) {
    throw new Refused('OtherFile', say(
      '服务器保存的文件与加密好的文件不同，没有递交；请再点一次上传。',
      'The file stored by the centre differs from the sealed file; nothing was submitted. Upload again.'), 500, {});
  }
}

/** Whether waiting helps. */
function isPassing(failure: unknown): boolean {
  return failure instanceof Unreachable || (failure instanceof Refused && [429, 503].includes(failure.status));
}

/** Larger where the line is fast, smaller where a broken one would lose much. */
function nextSize(size: number, milliseconds: number): number {
  return milliseconds < 400 ? Math.min(size * 2, most_chunk) : milliseconds > 4000 ? Math.max(size / 2, least_chunk) : size;
}

export const centreWire: UploadWire = {
  begin: (digest, size) => ask<UploadState>('/api/uploads', { method: 'POST', body: { digest, size, class: 'sealed' } }),
  state: (id) => ask<UploadState>(`/api/uploads/${id}`),
  append,
  complete: (id) => ask<{ readonly digest: string }>(`/api/uploads/${id}/complete`, { method: 'POST' }),
  pause: (failures) => new Promise((done) => {
    const timer = window.setTimeout(done, Math.min(500 * failures, 5000));
    window.addEventListener('online', () => {
      window.clearTimeout(timer);
      done();
    }, { once: true });
  }),
};

/** For files that nobody gets by their digest: drafts, and plaintext copies of a bid. */
export const restrictedWire: UploadWire = {
  ...centreWire,
  begin: (digest, size) => ask<UploadState>('/api/uploads', { method: 'POST', body: { digest, size, class: 'restricted' } }),
};

async function append(id: string, offset: number, chunk: Blob): Promise<UploadState> {
  let response: Response;
  try {
    response = await fetch(`/api/uploads/${id}`, {
      method: 'PATCH', body: chunk, credentials: 'same-origin', cache: 'no-store', signal: AbortSignal.timeout(chunk_timeout_ms),
      headers: { 'Content-Type': 'application/octet-stream', 'Upload-Offset': String(offset) },
    });
  } catch {
    throw new Unreachable(say('上传中断。', 'The upload was interrupted.'));
  }

  if (response.ok) {
    return (await response.json()) as UploadState;
  }

  if (response.status === 401) {
    throw new Refused('LoginNeeded', say(
      '登录已过期：请在新标签页重新登录，再回来点一次上传，已传的部分都在。',
      'Your session has ended: log in again in another tab, then upload again; what was sent is kept.'), 401, {});
  }

  if (response.status >= 500) {
    throw new Unreachable(say('上传中断。', 'The upload was interrupted.'));
  }

  const { code = '', english = '', chinese = '' } = (await response.json().catch(() => ({}))) as Readonly<Record<string, string>>;
  throw new Refused(code, say(chinese, english), response.status, {});
}

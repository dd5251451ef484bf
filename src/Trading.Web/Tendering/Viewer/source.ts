// Supplies a file's content, in the form of the viewer's page handlers.
import { say, Sentence } from '../../Client/pages/say';

export type Format = 'pdf' | 'docx' | 'ofd' | 'workbook' | 'image' | 'tiff' | 'text' | 'fields';

/** See ViewerFile.cs. */
export interface ViewerFile {
  readonly id: string;
  readonly name: string;
  readonly label: string;
  readonly part: string | null;
  readonly format: Format | 'doc' | null;
  /** Whether the server can convert the file to PDF. */
  readonly converted?: boolean;
  readonly download: string | null;
  readonly downloadAll: string | null;
  readonly refusal: string | null;
  readonly isBlind?: boolean;
  readonly maskNote?: string | null;
}

export type Query = Readonly<Record<string, string>>;

export interface Reply {
  readonly data: ArrayBuffer;
  readonly length: number;
}

export class Source {
  public constructor(public readonly request: (handler: string, query: Query) => Promise<Reply>, public readonly signal: AbortSignal) {}

  public async json<T>(handler: string, query: Query = {}): Promise<T> {
    return JSON.parse(new TextDecoder().decode((await this.request(handler, query)).data)) as T;
  }

  /** Returns the concatenated ranges and the length of the whole file. */
  public bytes(ranges = '0-'): Promise<Reply> {
    return this.request('Bytes', { ranges });
  }
}

export function serverSource(address: string, file: string, signal: AbortSignal, headers: Query = {}): Source {
  return new Source(async function request(handler, query): Promise<Reply> {
    const url = new URL(address, window.location.href);
    for (const [name, value] of Object.entries({ handler, file, ...query })) {
      url.searchParams.set(name, value);
    }

    const response = await fetch(url, { headers: { 'Trading-Viewer': '1', ...headers }, signal }).catch(unreachable);
    if (response.status === 429) {
      await new Promise((resolve) => setTimeout(resolve, 1000 * Number(response.headers.get('Retry-After') ?? 1)));
      return request(handler, query);
    }

    if (response.redirected || [401, 403, 404].includes(response.status)) {
      throw new Sentence('登录已过期，或这份文件已不再对您开放。请刷新页面。', 'Your session or your access to this file has ended. Reload the page.');
    }

    if (response.status === 422) {
      throw unreadable();
    }

    if (response.status === 503) {
      throw new Sentence('服务器暂时无法处理这份文件，请稍后重试。', 'The server cannot process this file at the moment. Try again shortly.');
    }

    return !response.ok ? unreachable()
      : { data: await response.arrayBuffer().catch(unreachable), length: Number(response.headers.get('Trading-Length')) };
  }, signal);
}

/** A lost connection must never be reported as a damaged bid. */
export function unreachable(): never {
  throw new Sentence('没有从服务器读到文件，请检查网络后重试。', 'The file could not be fetched. Check the connection and try again.');
}

export function passwordProtected(): Sentence {
  return new Sentence('这份 PDF 设有打开密码，无法显示。', 'This PDF is password-protected and cannot be shown.');
}

export function describe(failure: unknown): string {
  // Only an error's name crosses the frame's boundary.
  return failure instanceof Error && failure.name === 'Sentence' ? failure.message : say(
    '无法显示：文件可能已损坏，或内容与扩展名不符。其他文件不受影响。',
    'Cannot be shown: the file may be damaged, or its content may not match its extension. Other files are not affected.');
}

export function unreadable(): Sentence {
  return new Sentence(
    '这份文件无法显示：它已损坏、设有密码、内容过大，或在暗评中被遮盖。其他文件不受影响。',
    'This file cannot be shown: it is damaged, password-protected, too large, or masked for blind scoring. Other files are not affected.');
}

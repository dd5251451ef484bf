import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import createClient, { type Client } from 'openapi-fetch';
import type { paths } from './generated/api.js';
import type { Key } from './sm.js';
import { statement } from './statement.js';

const attempts = 5;

/** The generated client, with what every call needs: the token, a new login when it has ended, and patience. */
export class Centre {
  readonly api: Client<paths>;
  #token = '';
  #loginAgain: (() => Promise<void>) | undefined;

  constructor(readonly url: string) {
    this.api = createClient<paths>({ baseUrl: url, fetch: (request) => this.#send(request) });
  }

  async login(key: Key, certificate: string): Promise<void> {
    const challenge = await answer(this.api.POST('/api/login/challenge'));
    // Signed for another origin, the text would log whoever asked in there.
    if (challenge.origin !== new URL(this.url).origin) {
      throw new Error(`${this.url} asks for a login at ${challenge.origin}.`);
    }
    const text = statement('login/1', [
      ['origin', challenge.origin],
      ['nonce', Buffer.from(challenge.nonce, 'hex')],
      ['certificate', key.id],
      ['time', new Date(challenge.time)],
    ]);
    const { token } = await answer(this.api.POST('/api/login', { body: { text, signature: key.sign(text), certificate, cookie: false } }));
    this.#token = present(token, 'token');
    this.#loginAgain = () => this.login(key, certificate);
  }

  /** An act that is sent again has the same command id, so the centre does it once. */
  async #send(request: Request): Promise<Response> {
    for (let attempt = 1; ; attempt++) {
      const copy = request.clone();
      if (this.#token) {
        copy.headers.set('Authorization', `Bearer ${this.#token}`);
      }
      if (attempt === attempts) {
        return fetch(copy);
      }
      const response = await fetch(copy).catch(() => undefined);
      if (!response || response.status === 429 || response.status === 503) {
        await setTimeout(1000 * Number(response?.headers.get('Retry-After') ?? attempt));
      } else if (response.status === 401 && this.#loginAgain && !request.url.includes('/api/login')) {
        await this.#loginAgain();
      } else {
        return response;
      }
    }
  }
}

/** The body of an act. Software that must outlive a crash stores it before it sends it. */
export function act<Command>(command: Command) {
  return { command_id: randomUUID(), command };
}

/** What the centre answered; a refusal is thrown. */
export async function answer<T>(call: Promise<{ data?: T; error?: unknown; response: Response }>): Promise<T> {
  const { data, error, response } = await call;
  if (data === undefined) {
    throw new Error(`${response.url} answered ${response.status}: ${JSON.stringify(error)}`);
  }
  return data;
}

export function present<T>(value: T | null | undefined, what: string): T {
  if (value === null || value === undefined) {
    throw new Error(`The centre's answer has no ${what}.`);
  }
  return value;
}

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Company } from './company.js';

/** Runs the tool `trading` in the company's folder. It seals and releases: a bid's secrets never pass through this program. */
export async function trading(company: Company, ...args: string[]): Promise<void> {
  await promisify(execFile)('trading', args, { cwd: company.folder });
}

// Recorded JSON, read field by field: what is missing or of another kind is a fault of the record, by its name.
import { fromHex } from '../primitives/bytes';
import type { Digest } from '../primitives/sm3';
import { canonicalText, type Json } from '../records/canonical';
import { SignedText } from '../records/signed-text';
import { isTime } from '../records/times';
import { expect } from './finding';

type Fields = Readonly<Record<string, Json | null | undefined>>;

export class JsonFields {
  private constructor(public readonly json: Fields, private readonly what: string) {}

  /** Throws where it is no object. */
  public static of(value: unknown, what: string): JsonFields {
    expect(typeof value === 'object' && value !== null && !Array.isArray(value), `${what}：格式不对`, `${what}: not a JSON object`);
    return new JsonFields(value as Fields, what);
  }

  /** Reads one line of canonical JSON, and no other writing of it. */
  public static parse(line: string, what: string): JsonFields {
    const value = JSON.parse(line) as Json;
    const fields = JsonFields.of(value, what);
    expect(canonicalText(value) === line, `${what}：不是规范形式的 JSON`, `${what}: not canonical JSON`);
    return fields;
  }

  public has(name: string): boolean {
    return Object.hasOwn(this.json, name) && this.json[name] !== null;
  }

  public text(name: string): string {
    return this.take(name, (value): value is string => typeof value === 'string');
  }

  public optional(name: string): string | null {
    return this.has(name) ? this.text(name) : null;
  }

  public number(name: string): number {
    return this.take(name, (value): value is number => Number.isSafeInteger(value));
  }

  public flag(name: string): boolean {
    return this.take(name, (value): value is boolean => typeof value === 'boolean');
  }

  /** 64 lower-case hexadecimal digits. */
  public digest(name: string): Digest {
    return fromHex(this.take(name, (value): value is string => typeof value === 'string' && /^[0-9a-f]{64}$/.test(value)));
  }

  public time(name: string): Date {
    return new Date(this.take(name, (value): value is string => typeof value === 'string' && isTime(value)));
  }

  public one(name: string): JsonFields {
    return JsonFields.of(this.has(name) ? this.json[name] : undefined, `${this.what} ${name}`);
  }

  public many(name: string): readonly JsonFields[] {
    return this.list(name).map((value, i) => JsonFields.of(value, `${this.what} ${name} ${i + 1}`));
  }

  public texts(name: string): readonly string[] {
    const list = this.list(name);
    expect(list.every((value) => typeof value === 'string'), `${this.what}：${name} 不对`, `${this.what}: ${name} has the wrong type`);
    return list;
  }

  public numbers(name: string): readonly number[] {
    const list = this.list(name);
    expect(list.every(Number.isSafeInteger), `${this.what}：${name} 不对`, `${this.what}: ${name} has the wrong type`);
    return list as readonly number[];
  }

  /** A text with the signatures under it. */
  public signed(name: string): SignedText {
    const fields = this.one(name);
    const signatures = fields.many('signatures').map((one) => ({ certificate: one.text('certificate'), value: one.text('value') }));
    return SignedText.fromWire({ text: fields.text('text'), signatures });
  }

  private list(name: string): readonly Json[] {
    return this.take(name, (value): value is readonly Json[] => Array.isArray(value));
  }

  private take<T extends Json>(name: string, is: (value: unknown) => value is T): T {
    const value = Object.hasOwn(this.json, name) ? this.json[name] : undefined;
    expect(is(value), `${this.what}：${name} 缺少或不对`, `${this.what}: ${name} is missing or has the wrong type`);
    return value;
  }
}

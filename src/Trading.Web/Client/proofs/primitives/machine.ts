/// <reference path="./assembly.d.ts" />
// The processor's vectors by WebAssembly, for workers that seal and check whole files. Where a browser has none, forbids it, or
// computes anything else than the plain way, the plain way stays.
import bytes from 'assembly:machine';
import { useBlocks, type Blocks } from './blocks';
import { hex } from './bytes';
import { pbkdf2 } from './hmac';
import { Sm3 } from './sm3';
import { Sm4Gcm, tag_size } from './sm4-gcm';

interface Exports {
  readonly memory: WebAssembly.Memory;
  readonly heap: WebAssembly.Global<'i32'>;
  sm3_begin(): void;
  sm3_blocks(state: number, at: number, blocks: number): void;
  sm3_iterate(sum: number, keys: number, rounds: number): void;
  sm4_ctr(keys: number, at: number, length: number, n0: number, n1: number, n2: number, number: number): void;
  ghash(state: number, products: number, at: number, blocks: number): void;
}

/** Uses it from now on, if it is there and right. */
export function useMachine(): boolean {
  const plain = sample();
  try {
    useBlocks(new Machine());
    if (sample() === plain) {
      return true;
    }
  } catch {
    // No WebAssembly, none with vectors, or a policy without it.
  }

  useBlocks(null);
  return false;
}

/** Everything it does, in hexadecimal. */
function sample(): string {
  const text = Uint8Array.from({ length: 1500 }, (_, i) => (i * i) >> 3);
  const sealed = new Uint8Array(text.length + tag_size);
  new Sm4Gcm(text.subarray(100, 116)).seal(text.subarray(200, 212), text, sealed);
  return hex(sealed) + hex(new Sm3().append(text).finish()) + hex(pbkdf2('sample', text, 20, 32));
}

/** Text handed over at once. */
const room = 256 * 1024;
const products_size = 64 * 1024;

class Machine implements Blocks {
  private readonly run: Exports;
  private readonly state: Int32Array;
  private readonly keys: Int32Array;
  private readonly products: Int32Array;
  private readonly text: Uint8Array;
  private readonly turnedProducts = new WeakMap<Int32Array, Int32Array>();
  private loaded: Int32Array | null = null;

  public constructor() {
    this.run = new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports as unknown as Exports;
    this.run.sm3_begin();
    const { buffer } = this.run.memory;
    const heap = this.run.heap.value;
    this.state = new Int32Array(buffer, heap, 8);
    this.keys = new Int32Array(buffer, heap + 32, 32);
    this.products = new Int32Array(buffer, heap + 160, products_size / 4);
    this.text = new Uint8Array(buffer, heap + 160 + products_size, room);
  }

  public sm3(state: Int32Array, input: Uint8Array): void {
    this.state.set(state);
    this.each(input, (at, length) => {
      this.run.sm3_blocks(this.state.byteOffset, at, length / 64);
    });
    state.set(this.state);
  }

  public iterate(sum: Int32Array, inner: Int32Array, outer: Int32Array, rounds: number): void {
    this.state.set(sum);
    this.keys.set(inner);
    this.keys.set(outer, 8);
    this.run.sm3_iterate(this.state.byteOffset, this.keys.byteOffset, rounds);
    sum.set(this.state);
  }

  public ctr(keys: Int32Array, counter: Int32Array, number: number, input: Uint8Array, output: Uint8Array): void {
    this.keys.set(keys);
    this.each(input, (at, length, from) => {
      this.run.sm4_ctr(this.keys.byteOffset, at, length, counter[0]!, counter[1]!, counter[2]!, number + from / 16);
      output.set(this.text.subarray(0, length), from);
    });
  }

  public ghash(products: Int32Array, state: Int32Array, input: Uint8Array): void {
    if (this.loaded !== products) {
      const inMemory = this.turnedProducts.get(products) ?? products.map(turned);
      this.turnedProducts.set(products, inMemory);
      this.products.set(inMemory);
      this.loaded = products;
    }

    this.state.set(state.map(turned));
    this.each(input, (at, length) => {
      this.run.ghash(this.state.byteOffset, this.products.byteOffset, at, length / 16);
    });
    state.set(this.state.subarray(0, 4).map(turned));
  }

  private each(input: Uint8Array, work: (at: number, length: number, from: number) => void): void {
    for (let from = 0; from < input.length; from += room) {
      const piece = input.subarray(from, from + room);
      this.text.set(piece);
      work(this.text.byteOffset, piece.length, from);
    }
  }
}

/** A word whose first byte is its highest, as memory holds it, and back. */
function turned(word: number): number {
  return (word >>> 24) | ((word >>> 8) & 0xff00) | ((word << 8) & 0xff0000) | (word << 24);
}

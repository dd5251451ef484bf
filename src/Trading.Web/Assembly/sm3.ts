// SM3 (GB/T 32905) over whole blocks. Four rounds at a time, each with the variables moved on by one in place of their values.

// Bytes from one expanded word of a block to its next: those of three more blocks lie between.
const apart: usize = 16;
const words: usize = memory.data((68 + 64) * 16, 16);

// Bytes from word j to T_j <<< j, which the compression adds in round j: one register finds both.
const constants: usize = 68 * apart;

/** Once, before anything else. */
export function sm3_begin(): void {
  for (let j = 0; j < 64; j++) {
    v128.store(words + <usize>j * apart, i32x4.splat(rotl<u32>(j < 16 ? 0x79cc4519 : 0x7a879d8a, j & 31)), constants);
  }
}

// @ts-ignore: decorator
@inline
function p0(x: u32): u32 {
  return x ^ rotl<u32>(x, 9) ^ rotl<u32>(x, 17);
}

// @ts-ignore: decorator
@inline
function expand(at: usize): void {
  const x = load<u32>(at, 0) ^ load<u32>(at, 7 * apart) ^ rotl<u32>(load<u32>(at, 13 * apart), 15);
  store<u32>(at, x ^ rotl<u32>(x, 15) ^ rotl<u32>(x, 23) ^ rotl<u32>(load<u32>(at, 3 * apart), 7) ^ load<u32>(at, 10 * apart), 16 * apart);
}

// @ts-ignore: decorator
@inline
function rotate(x: v128, bits: i32): v128 {
  return v128.or(i32x4.shl(x, bits), i32x4.shr_u(x, 32 - bits));
}

/** Four blocks at once, each in a lane: expanding hangs on no state. */
function expand_four(at: usize): void {
  for (let w = words; w < words + 16 * apart; w += 4 * apart, at += 16) {
    const p = reversed(v128.load(at)), q = reversed(v128.load(at, 64)), r = reversed(v128.load(at, 128)), s = reversed(v128.load(at, 192));
    const pq = i32x4.shuffle(p, q, 0, 4, 1, 5), rs = i32x4.shuffle(r, s, 0, 4, 1, 5);
    const pq2 = i32x4.shuffle(p, q, 2, 6, 3, 7), rs2 = i32x4.shuffle(r, s, 2, 6, 3, 7);
    v128.store(w, i64x2.shuffle(pq, rs, 0, 2));
    v128.store(w, i64x2.shuffle(pq, rs, 1, 3), apart);
    v128.store(w, i64x2.shuffle(pq2, rs2, 0, 2), 2 * apart);
    v128.store(w, i64x2.shuffle(pq2, rs2, 1, 3), 3 * apart);
  }

  for (let w = words; w < words + 52 * apart; w += apart) {
    const x = v128.xor(v128.xor(v128.load(w), v128.load(w, 7 * apart)), rotate(v128.load(w, 13 * apart), 15));
    const p1 = v128.xor(v128.xor(x, rotate(x, 15)), rotate(x, 23));
    v128.store(w, v128.xor(v128.xor(p1, rotate(v128.load(w, 3 * apart), 7)), v128.load(w, 10 * apart)), 16 * apart);
  }
}

/** The state's eight words are those of the machine. */
export function sm3_blocks(state: usize, at: usize, blocks: i32): void {
  for (; blocks >= 4; blocks -= 4, at += 256) {
    expand_four(at);
    for (let lane: usize = 0; lane < apart; lane += 4) {
      rounds(state, words + lane);
    }
  }

  for (; blocks > 0; blocks--, at += 64) {
    for (let j: usize = 0; j < 16; j++) {
      store<u32>(words + j * apart, bswap<u32>(load<u32>(at + j * 4)));
    }

    for (let w = words; w < words + 52 * apart; w += 4 * apart) {
      expand(w);
      expand(w + apart);
      expand(w + 2 * apart);
      expand(w + 3 * apart);
    }

    rounds(state, words);
  }
}

/**
 * What the round before has just found is added last: the rest of a sum need not wait for it.
 * @param w The first of a block's expanded words.
 */
function rounds(state: usize, w: usize): void {
  let a = load<u32>(state), b = load<u32>(state, 4), c = load<u32>(state, 8), d = load<u32>(state, 12);
  let e = load<u32>(state, 16), f = load<u32>(state, 20), g = load<u32>(state, 24), h = load<u32>(state, 28);
  for (const end = w + 16 * apart; w != end; w += 4 * apart) {
    let x = rotl<u32>(a, 12);
    let y = rotl<u32>(x + load<u32>(w, constants) + e, 7);
    let z = load<u32>(w);
    h = p0(h + z + (f ^ g ^ e) + y);
    d = d + (z ^ load<u32>(w, 4 * apart)) + (b ^ c ^ a) + (y ^ x);
    b = rotl<u32>(b, 9);
    f = rotl<u32>(f, 19);
    x = rotl<u32>(d, 12);
    y = rotl<u32>(x + load<u32>(w, constants + apart) + h, 7);
    z = load<u32>(w, apart);
    g = p0(g + z + (e ^ f ^ h) + y);
    c = c + (z ^ load<u32>(w, 5 * apart)) + (a ^ b ^ d) + (y ^ x);
    a = rotl<u32>(a, 9);
    e = rotl<u32>(e, 19);
    x = rotl<u32>(c, 12);
    y = rotl<u32>(x + load<u32>(w, constants + 2 * apart) + g, 7);
    z = load<u32>(w, 2 * apart);
    f = p0(f + z + (h ^ e ^ g) + y);
    b = b + (z ^ load<u32>(w, 6 * apart)) + (d ^ a ^ c) + (y ^ x);
    d = rotl<u32>(d, 9);
    h = rotl<u32>(h, 19);
    x = rotl<u32>(b, 12);
    y = rotl<u32>(x + load<u32>(w, constants + 3 * apart) + f, 7);
    z = load<u32>(w, 3 * apart);
    e = p0(e + z + (g ^ h ^ f) + y);
    a = a + (z ^ load<u32>(w, 7 * apart)) + (c ^ d ^ b) + (y ^ x);
    c = rotl<u32>(c, 9);
    g = rotl<u32>(g, 19);
  }

  for (const end = w + 48 * apart; w != end; w += 4 * apart) {
    let x = rotl<u32>(a, 12);
    let y = rotl<u32>(x + load<u32>(w, constants) + e, 7);
    let z = load<u32>(w);
    h = p0(h + z + (g ^ (e & (f ^ g))) + y);
    d = d + (z ^ load<u32>(w, 4 * apart)) + ((b & c) + (a & (b ^ c))) + (y ^ x);
    b = rotl<u32>(b, 9);
    f = rotl<u32>(f, 19);
    x = rotl<u32>(d, 12);
    y = rotl<u32>(x + load<u32>(w, constants + apart) + h, 7);
    z = load<u32>(w, apart);
    g = p0(g + z + (f ^ (h & (e ^ f))) + y);
    c = c + (z ^ load<u32>(w, 5 * apart)) + ((a & b) + (d & (a ^ b))) + (y ^ x);
    a = rotl<u32>(a, 9);
    e = rotl<u32>(e, 19);
    x = rotl<u32>(c, 12);
    y = rotl<u32>(x + load<u32>(w, constants + 2 * apart) + g, 7);
    z = load<u32>(w, 2 * apart);
    f = p0(f + z + (e ^ (g & (h ^ e))) + y);
    b = b + (z ^ load<u32>(w, 6 * apart)) + ((d & a) + (c & (d ^ a))) + (y ^ x);
    d = rotl<u32>(d, 9);
    h = rotl<u32>(h, 19);
    x = rotl<u32>(b, 12);
    y = rotl<u32>(x + load<u32>(w, constants + 3 * apart) + f, 7);
    z = load<u32>(w, 3 * apart);
    e = p0(e + z + (h ^ (f & (g ^ h))) + y);
    a = a + (z ^ load<u32>(w, 7 * apart)) + ((c & d) + (b & (c ^ d))) + (y ^ x);
    c = rotl<u32>(c, 9);
    g = rotl<u32>(g, 19);
  }

  store<u32>(state, a ^ load<u32>(state));
  store<u32>(state, b ^ load<u32>(state, 4), 4);
  store<u32>(state, c ^ load<u32>(state, 8), 8);
  store<u32>(state, d ^ load<u32>(state, 12), 12);
  store<u32>(state, e ^ load<u32>(state, 16), 16);
  store<u32>(state, f ^ load<u32>(state, 20), 20);
  store<u32>(state, g ^ load<u32>(state, 24), 24);
  store<u32>(state, h ^ load<u32>(state, 28), 28);
}

// One block of a message of eight words, behind a key's own block; and the chaining value that it goes into.
const message: usize = memory.data(64, 16);
const chain: usize = memory.data(32, 16);

// @ts-ignore: decorator
@inline
function reversed(words: v128): v128 {
  return i8x16.shuffle(words, words, 3, 2, 1, 0, 7, 6, 5, 4, 11, 10, 9, 8, 15, 14, 13, 12);
}

/**
 * HMAC of a value, of that value, and so on, all of them added by XOR to the eight words at `sum`, which are the first.
 * @param keys The chaining values behind the inner and the outer block of the key.
 */
export function sm3_iterate(sum: usize, keys: usize, times: i32): void {
  memory.fill(message, 0, 64);
  store<u8>(message + 32, 0x80);
  store<u32>(message + 60, bswap<u32>((64 + 32) * 8));
  v128.store(chain, v128.load(sum));
  v128.store(chain, v128.load(sum, 16), 16);
  for (; times > 0; times--) {
    for (let key = keys; key < keys + 64; key += 32) {
      v128.store(message, reversed(v128.load(chain)));
      v128.store(message, reversed(v128.load(chain, 16)), 16);
      v128.store(chain, v128.load(key));
      v128.store(chain, v128.load(key, 16), 16);
      sm3_blocks(chain, message, 1);
    }

    v128.store(sum, v128.xor(v128.load(sum), v128.load(chain)));
    v128.store(sum, v128.xor(v128.load(sum, 16), v128.load(chain, 16)), 16);
  }
}

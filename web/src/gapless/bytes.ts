// Reads and writes the numbers and names of binary formats.

export type Bytes = Uint8Array<ArrayBuffer>;

/** A big-endian number of `length` bytes. Bytes beyond the end count as zero. */
export function uint(bytes: Bytes, at: number, length = 1): number {
  let value = 0;
  for (let index = at; index < at + length; index += 1) value = value * 256 + (bytes[index] ?? 0);
  return value;
}

export function littleEndian(bytes: Bytes, at: number, length: number): number {
  return uint(bytes.slice(at, at + length).reverse(), 0, length);
}

export function text(bytes: Bytes, at: number, length: number): string {
  return new TextDecoder("latin1").decode(bytes.subarray(at, at + length));
}

export const u16 = (value: number): number[] => [(value >> 8) & 255, value & 255];
export const u32 = (value: number): number[] => [...u16(value >>> 16), ...u16(value)];
export const ascii = (name: string): number[] => [...name].map((letter) => letter.charCodeAt(0));
export const zeros = (count: number): Bytes => new Uint8Array(count);

export function concat(parts: ArrayLike<number>[]): Bytes {
  const whole = zeros(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

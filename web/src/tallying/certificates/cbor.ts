/** The CBOR subset used in certificates. Floats, null and indefinite lengths are rejected. */
export type CborValue = number | string | boolean | Uint8Array<ArrayBuffer> | CborValue[] | CborMap | CborTag;
export type CborMap = Map<number | string, CborValue>;

export class CborTag {
  constructor(
    readonly tag: number,
    readonly value: CborValue,
  ) {}
}

class MalformedCborError extends Error {}

const maxBytes = 4096;
const maxDepth = 8;
const maxItems = 1024;

/**
 * Decodes one CBOR item. Returns null if it is malformed or has trailing bytes. Numbers and lengths must use
 * their shortest encoding (RFC 8949 §4.2.1), but map keys may be in any order.
 */
export function decodeCbor(bytes: Uint8Array): CborValue | null {
  if (bytes.length > maxBytes) return null;
  try {
    const reader = new CborReader(bytes);
    const value = reader.readItem(0);
    return reader.isAtEnd ? value : null;
  } catch (error) {
    if (error instanceof MalformedCborError) return null;
    throw error;
  }
}

class CborReader {
  private position = 0;
  private itemCount = 0;

  constructor(private readonly bytes: Uint8Array) {}

  get isAtEnd(): boolean {
    return this.position === this.bytes.length;
  }

  readItem(depth: number): CborValue {
    if (depth > maxDepth || ++this.itemCount > maxItems) throw new MalformedCborError();
    const initial = this.readByte();
    const info = initial & 0x1f;
    switch (initial >> 5) {
      case 0:
        return this.readArgument(info);
      case 1:
        return -1 - this.readArgument(info);
      case 2:
        return this.readBytes(this.readArgument(info));
      case 3:
        return decodeText(this.readBytes(this.readArgument(info)));
      case 4:
        return this.readArray(this.readArgument(info), depth);
      case 5:
        return this.readMap(this.readArgument(info), depth);
      case 6:
        return new CborTag(this.readArgument(info), this.readItem(depth + 1));
      default:
        if (info === 20 || info === 21) return info === 21;
        throw new MalformedCborError();
    }
  }

  private readByte(): number {
    const value = this.bytes[this.position++];
    if (value === undefined) throw new MalformedCborError();
    return value;
  }

  private readArgument(info: number): number {
    if (info < 24) return info;
    if (info > 27) throw new MalformedCborError();
    const length = 1 << (info - 24);
    let value = 0;
    for (let i = 0; i < length; i++) value = value * 256 + this.readByte();
    const shortest = info === 24 ? value >= 24 : value >= 2 ** (length * 4);
    if (!shortest || value > Number.MAX_SAFE_INTEGER) throw new MalformedCborError();
    return value;
  }

  private readBytes(length: number): Uint8Array<ArrayBuffer> {
    if (length > this.bytes.length - this.position) throw new MalformedCborError();
    const slice = this.bytes.slice(this.position, this.position + length);
    this.position += length;
    return slice;
  }

  private readArray(length: number, depth: number): CborValue[] {
    const values: CborValue[] = [];
    for (let i = 0; i < length; i++) values.push(this.readItem(depth + 1));
    return values;
  }

  private readMap(length: number, depth: number): CborMap {
    const map: CborMap = new Map();
    for (let i = 0; i < length; i++) {
      const key = this.readItem(depth + 1);
      if ((typeof key !== 'number' && typeof key !== 'string') || map.has(key))
        throw new MalformedCborError();
      map.set(key, this.readItem(depth + 1));
    }
    return map;
  }
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function decodeText(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes);
  } catch {
    // The decoder throws a TypeError for invalid UTF-8.
    throw new MalformedCborError();
  }
}

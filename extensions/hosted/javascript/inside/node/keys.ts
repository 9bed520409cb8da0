/**
 * Ed25519 and X25519 of the real Node. Both are deterministic once the private key comes from the
 * seed. Other algorithms draw from OpenSSL's own generator, so they are refused.
 */
import type { KeyObject as RealKey } from 'node:crypto';
import { borrow } from '../clone.ts';
import { setImmediate } from '../event-loop.ts';
import { type AnyFunction, real } from '../outside.ts';
import { getRandomValues } from '../random.ts';
import { refuse } from '../refusals.ts';
import { Buffer } from './buffer.ts';
import { requireType } from './errors.ts';

/** A private key in PKCS #8, up to its 32 bytes (RFC 8410, section 7). */
const PREFIXES: Readonly<Record<string, string>> = {
  ed25519: '302e020100300506032b657004220420',
  x25519: '302e020100300506032b656e04220420',
};

interface Encoding {
  readonly cipher?: string;
}

const originals = new WeakMap<object, RealKey>();

class KeyObject {
  readonly type: string;
  readonly asymmetricKeyType: string | undefined;

  /** @param create a call of the real Node, whose errors are copied into this realm. */
  constructor(create: () => RealKey) {
    borrow(() => void originals.set(this, create()))();
    ({ type: this.type, asymmetricKeyType: this.asymmetricKeyType } = originals.get(this)!);
  }

  static from(): never {
    return refuse('crypto.KeyObject.from');
  }

  /** The types of key that are simulated have no details. */
  get asymmetricKeyDetails(): object | undefined {
    return this.type === 'secret' ? undefined : {};
  }

  toCryptoKey(): never {
    return refuse('crypto.KeyObject.toCryptoKey');
  }

  export(encoding?: Encoding): unknown {
    // The salt would be random.
    if (encoding?.cipher) refuse('crypto.KeyObject.export with a cipher');
    return borrow(() => originals.get(this)!.export(encoding as never))();
  }

  equals(other: KeyObject): boolean {
    return borrow(() => originals.get(this)!.equals(unwrap(other)))();
  }
}

/** An argument for the real Node: a key, or options with a `key`. */
function unwrap(value: unknown): never {
  const inner = originals.get((value as { key: object } | null)?.key as object);
  return (
    inner === undefined ? (originals.get(value as object) ?? value) : { ...(value as object), key: inner }
  ) as never;
}

const createPrivateKey = (key: unknown) => new KeyObject(() => real('crypto').createPrivateKey(unwrap(key)));
const createPublicKey = (key: unknown) => new KeyObject(() => real('crypto').createPublicKey(unwrap(key)));

type PairOptions = { readonly publicKeyEncoding?: Encoding; readonly privateKeyEncoding?: Encoding };

function generateKeyPairSync(type: string, { publicKeyEncoding, privateKeyEncoding }: PairOptions = {}) {
  const prefix = Buffer.from(PREFIXES[type] ?? refuse(`crypto.generateKeyPair for ${type}`), 'hex');
  const key = Buffer.concat([prefix, getRandomValues(Buffer.alloc(32))]);
  const privateKey = createPrivateKey({ key, format: 'der', type: 'pkcs8' });
  const publicKey = createPublicKey(privateKey);
  return {
    publicKey: publicKeyEncoding ? publicKey.export(publicKeyEncoding) : publicKey,
    privateKey: privateKeyEncoding ? privateKey.export(privateKeyEncoding) : privateKey,
  };
}

function generateKeyPair(type: string, ...rest: unknown[]): void {
  const callback = rest.pop() as AnyFunction;
  requireType('callback', callback, 'function');
  const { publicKey, privateKey } = generateKeyPairSync(type, rest[0] as PairOptions);
  setImmediate(callback, null, publicKey, privateKey);
}

function sign(algorithm: null, data: Uint8Array, key: { readonly key?: unknown }): unknown {
  const given = key?.key instanceof KeyObject ? key.key : key;
  const { asymmetricKeyType: type } = given instanceof KeyObject ? given : createPrivateKey(given);
  if (type !== 'ed25519') refuse(`crypto.sign with a key of the type ${type}`);
  return borrow(real('crypto').sign)(algorithm, data, unwrap(key));
}

function verify(algorithm: null, data: Uint8Array, key: unknown, signature: Uint8Array): boolean {
  return borrow(real('crypto').verify)(algorithm, data, unwrap(key), signature);
}

function diffieHellman({ privateKey, publicKey }: Record<string, KeyObject>): unknown {
  return borrow(real('crypto').diffieHellman)({ privateKey: unwrap(privateKey), publicKey: unwrap(publicKey) });
}

/** @param allowCallback adds the form with a callback to a function. */
export function createKeyFunctions(allowCallback: (compute: (...args: never[]) => unknown) => unknown): object {
  const promisified = async (type: string, options?: PairOptions) => generateKeyPairSync(type, options);
  return {
    KeyObject,
    createPrivateKey,
    createPublicKey,
    generateKeyPairSync,
    generateKeyPair: Object.assign(generateKeyPair, { [Symbol.for('nodejs.util.promisify.custom')]: promisified }),
    sign: allowCallback(sign),
    verify: allowCallback(verify),
    diffieHellman: allowCallback(diffieHellman),
  };
}

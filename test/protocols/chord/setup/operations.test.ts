import { describe, expect, test } from 'vitest';
import { hashToFullIdentifier, hashToIdentifier } from '../../../../protocols/chord/identifiers.ts';
import { chord } from '../../../../protocols/chord/index.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import { file, files, p } from '../peers.ts';
import { type Moment, worldOf } from '../stub-world.ts';

const { operations } = chord;

describe('an operation is made', () => {
  const make = (name: string, args: Record<string, unknown>, moment: Moment = {}) =>
    operations[name].make(args, { ...worldOf([1, 2], moment), issuer: 1, random: new Stream(1), index: (n) => n - 1 });
  const key = (name: string) => hashToIdentifier(name, 6);
  const bytes = 1_000_000;
  const byUpload = (...keys: number[]): Moment => ({
    settings: { files: { shared: 'by upload' } },
    peers: { 1: { directory: { shared: [], downloaded: [], unshared: files(...keys) } } },
  });

  test.each<[string, Record<string, unknown>, Moment, object | null]>([
    ['lookup', {}, {}, { key: 63 }],
    ['lookup', { key: 0, name: 'a' }, {}, { key: 0 }],
    ['lookup', { key: hashToFullIdentifier('a') }, {}, { key: key('a') }],
    ['lookup', { name: 'a', items: 5 }, {}, { key: key('a'), name: 'a' }],
    ['lookup', { items: 5 }, {}, { key: key('item-4') }],
    ['upload', {}, {}, { file: { key: key('file-0'), name: 'file-0', bytes } }],
    ['upload', { file: 'a', size: 7, key: 3 }, {}, { file: { key: 3, name: 'a', bytes: 7 } }],
    ['upload', {}, byUpload(3, 4), { file: file(4) }],
    ['upload', {}, byUpload(3), { file: file(3) }],
    ['upload', {}, byUpload(), null],
    ['upload', { file: 'a' }, byUpload(3), { file: { key: key('a'), name: 'a', bytes } }],
    ['upload', { file: 'f3' }, { placed: [3, 4] }, { file: { key: 3, name: 'f3', bytes } }],
    ['download', {}, {}, null],
    ['download', {}, { placed: [3] }, { key: 3, name: 'f3' }],
    ['download', { file: 'a' }, {}, { key: key('a'), name: 'a' }],
    ['download', { key: 3 }, { placed: [3, 4] }, { key: 3, name: 'f3' }],
    ['download', { key: 5 }, { placed: [3, 4] }, { key: 5, name: 'key-5' }],
    ['download', { file: 'f3' }, { placed: [3, 4] }, { key: 3, name: 'f3' }],
    ['download', { file: 'f3', key: 4 }, { placed: [3, 4] }, { key: 4, name: 'f3' }],
    ['rectify', { peer: 2 }, {}, { peer: p(2) }],
    ['fixFinger', { index: 2 }, {}, { index: 2 }],
    ['flush', {}, {}, {}],
  ])('%s from %j (%#)', (kind, args, moment, expected) => {
    expect(make(kind, args, moment)).toEqual(expected && { kind, ...expected });
  });
});

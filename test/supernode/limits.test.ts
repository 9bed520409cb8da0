// The least and the largest values of settings and arguments.
import { expect, test } from 'vitest';
import type { ZodType } from 'zod';
import { supernode } from '../../protocols/supernode/index.ts';
import { supernodeSettings } from '../../protocols/supernode/setup/config.ts';

const settings = supernodeSettings.shape;
const findMany = supernode.operations.findMany.arguments.shape;
const accepts = (schema: ZodType, ...values: readonly unknown[]) =>
  values.map((value) => schema.safeParse(value).success);

test.each<[string, ZodType, number, number]>([
  ['supernodes', settings.supernodes, 1, 10_000],
  ['catalogue', settings.catalogue, 0, 1_000_000],
  ['filesPerNode', settings.filesPerNode, 0, 10_000],
  ['howMany', findMany.howMany, 1, 100],
])('%s has a range', (_name, schema, least, most) => {
  expect(accepts(schema, least - 1, least, most, most + 1)).toEqual([false, true, true, false]);
});

test.each<[string, ZodType, unknown, unknown]>([
  ['supernodesPerHost', settings.supernodesPerHost, 0, 1],
  ['nodesPerHost', settings.nodesPerHost, 0, 1],
  ['strikes', settings.strikes, 0, 1],
  ['retries', settings.retries, -1, 0],
  ['locationTries', settings.locationTries, 0, 1],
  ['the files of a search for many', findMany.resources, [], ['a']],
  ['the name of a newcomer', supernode.membership.joinArguments.shape.name, '', 'a'],
])('%s has a least value', (_name, schema, below, least) => {
  expect(accepts(schema, below, least)).toEqual([false, true]);
});

import { expect, test } from 'vitest';
import { originalOf } from '../../../extensions/live/originals.ts';
import { modify } from '../../../lib/index.ts';
import * as systems from '../../../lib/systems.ts';

test.each(Object.entries(systems))('a modified %s keeps the routes of its live network', (_, system) => {
  expect(originalOf(modify(system, { name: 'mine' }))).toBe(originalOf(system));
});

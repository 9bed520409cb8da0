import { expect, test } from 'vitest';
import { isSmall } from '../../loader/run-size.ts';
import { loadText } from '../support/load-text.ts';

test.each([
  ['services: 3, replicas: 500', true],
  ['services: 500, replicas: 500', false],
])('a run with few nodes and %s surely fits: %s', (config, fits) => {
  expect(isSmall(loadText(`{ system: news, duration: 1s, nodes: 10, config: { ${config} } }`).plan)).toBe(fits);
});

import { describe, expect } from 'vitest';
import { fc, test } from './property.ts';

describe('a property test fails', { fails: true }, () => {
  test.prop([fc.nat()])('if its check returns false', (n) => n < 5);
  test.prop({ n: fc.nat() })('if its asynchronous check throws', async ({ n }) => void expect(n).toBeLessThan(5));
});

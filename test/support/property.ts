// Property tests in one call. `@fast-check/vitest` offers the same, but its import takes seconds and
// 300 MB in each worker: it builds every order of `skip`, `only`, `todo` and the other modifiers.
import fc from 'fast-check';
import { test as plainTest } from 'vitest';

type DefineTest = typeof plainTest.skip;
type Inputs = fc.Arbitrary<unknown>[] | Record<string, fc.Arbitrary<unknown>>;

const createProp =
  (define: DefineTest) =>
  (inputs: Inputs, parameters?: fc.Parameters<unknown[]>) =>
  (name: string, check: (...values: never[]) => unknown, timeoutMs?: number) => {
    const list = Array.isArray(inputs) ? inputs : [fc.record(inputs)];
    const property = fc.asyncProperty(...list, async (...values) => check(...values));
    define(name, () => fc.assert(property, parameters), timeoutMs);
  };

const addProp = (define: DefineTest) =>
  new Proxy(define, {
    get(target, key) {
      if (key === 'prop') return createProp(target);
      return key === 'skip' || key === 'only' ? addProp(target[key]) : Reflect.get(target, key);
    },
  });

/** Vitest's `test`, with `test.prop(inputs, parameters)(name, check)`. */
export const test = addProp(plainTest);
export { fc, test as it };

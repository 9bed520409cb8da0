// Property tests in one call. `@fast-check/vitest` offers the same, but its import takes seconds and
// 300 MB in each worker: it builds every order of `skip`, `only`, `todo` and the other modifiers.
import * as fc from 'fast-check';
import { test as plainTest } from 'vitest';

type DefineTest = typeof plainTest.skip;
type Inputs = fc.Arbitrary<unknown>[] | Record<string, fc.Arbitrary<unknown>>;

const createProp =
  (define: DefineTest) =>
  (inputs: Inputs, parameters?: fc.Parameters<unknown[]>) =>
  (name: string, check: (...values: never[]) => unknown, timeoutMs?: number) => {
    const list = Array.isArray(inputs) ? inputs : [fc.record(inputs)];
    // The last argument is fast-check's own, and would replace the default of a parameter.
    const property = fc.property(...list, async (...values) => check(...values.slice(0, -1)));
    define(name, () => fc.assert(property, parameters), timeoutMs);
  };

const addProp = (define: DefineTest) =>
  new Proxy(define, {
    get(target, key) {
      if (key === 'prop') return createProp(target);
      return key === 'skip' || key === 'only' ? addProp(target[key]) : Reflect.get(target, key);
    },
  });

/** Like `fc.assert`, but a failure is a result: it returns the details of the run. */
export async function checkProperty<Ts>(property: fc.Property<Ts>, parameters: fc.Parameters<Ts>) {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<Ts>>();
  const plugins = [() => ({ onAllRunsComplete: resolve })];
  await fc.assert(property, { ...parameters, noDefaultPlugins: true, plugins });
  return promise;
}

/** Vitest's `test`, with `test.prop(inputs, parameters)(name, check)`. */
export const test = addProp(plainTest);
export { fc, test as it };

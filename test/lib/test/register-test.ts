import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type RegisterTypes, register } from '../../../docs/examples/register.ts';
import type { TestFunction } from '../../../lib/test/runner.ts';
import { type FuzzOptions, fuzz } from '../../../lib/test.ts';
import { portableRelative } from '../../../loader/process/paths.ts';

/** Runs `fuzz` tests as if they were in a file of this folder. `fuzzed` is the manual's test of a register. */
export function setUpTestFile(folder: string) {
  // The file of the tests below. It imports only the register.
  writeFileSync(
    join(folder, 'some.test.ts'),
    `import { register } from '${portableRelative(folder, 'docs/examples/register.ts')}';`,
  );

  /** Runs a test as a runner would, and returns the message of its failure; null if it passes. */
  async function failureOf(define: (test: TestFunction) => void): Promise<string | null> {
    const bodies: ((context: unknown) => Promise<void>)[] = [];
    define((_name, _options, body) => bodies.push(body));
    try {
      await bodies[0]({ filePath: join(folder, 'some.test.ts') });
      return null;
    } catch (error) {
      return (error as Error).message;
    }
  }

  const fuzzed = (more: FuzzOptions<RegisterTypes>) =>
    failureOf((runner) =>
      fuzz('clients see one register', register, {
        nodes: [2, 6],
        duration: '10s',
        loss: '5%',
        faults: ['crash', 'restart', 'partition'],
        operations: { read: '5/s', write: '2/s' },
        always: ['linearizable'],
        ...more,
        test: runner,
      }),
    );

  return { failureOf, fuzzed };
}

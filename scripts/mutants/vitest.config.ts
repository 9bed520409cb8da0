/** Runs test files in the order in which `PEERSCOPE_ORDER` lists them, or notes what each file executes. */
import { relative } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import common from '../../vitest.config.ts';

const order = process.env.PEERSCOPE_ORDER?.split(' ');

class InOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const placeOf = (file: TestSpecification): number => order?.indexOf(relative(process.cwd(), file.moduleId)) ?? 0;
    return files.sort((a, b) => placeOf(a) - placeOf(b));
  }
}

export default defineConfig((env) => {
  const { test, ...rest } = common(env);
  return {
    ...rest,
    test: {
      ...test,
      setupFiles:
        order === undefined ? ['scripts/mutants/note-test-file.ts', 'test/support/seed.ts'] : ['test/support/seed.ts'],
      // Probes and a busy machine make tests slower, and a test that fails for that reason would count.
      testTimeout: 120_000,
      hookTimeout: 120_000,
      sequence: { ...test?.sequence, sequencer: InOrder },
      // Halves the time until the first test starts.
      experimental: { fsModuleCache: true, fsModuleCachePath: 'out/modules' },
    },
  };
});

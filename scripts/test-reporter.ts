/**
 * A reporter for Vitest: progress in lines that also suit a pipe, each failed file at once, why tests
 * were skipped, how to renew outdated snapshots, and after the long tests the slowest files.
 */
import type { Reporter, TestModule, Vitest } from 'vitest/node';

const PROGRESS_LINES = 20;
const SLOWEST_FILES = 10;

export default class TestReporter implements Reporter {
  private total = 0;
  private ended = 0;
  private failed = 0;
  private listsSlowest = false;

  onInit({ config }: Vitest): void {
    this.listsSlowest = config.mode !== 'test';
  }

  onTestRunStart(files: readonly unknown[]): void {
    [this.total, this.ended, this.failed] = [files.length, 0, 0];
  }

  onTestModuleEnd(file: TestModule): void {
    this.ended += 1;
    if (!file.ok()) {
      this.failed += 1;
      printFailure(file);
    }
    const isDue = this.ended % Math.ceil(this.total / PROGRESS_LINES) === 0;
    // The slowest files start first, so the first line must not wait for a twentieth of all files.
    if (this.ended === this.total || !(isDue || this.ended === 1)) return;
    console.log(`${this.ended} of ${this.total} test files${this.failed > 0 ? `, ${this.failed} failed` : ''}`);
  }

  onTestRunEnd(files: readonly TestModule[]): void {
    explainSkipped(files);
    explainSnapshots(files);
    if (!this.listsSlowest || files.length < 2) return;
    const totalMs = files.reduce((sum, file) => sum + measureMs(file), 0);
    console.log('The slowest test files, with their shares of the time:');
    for (const file of files.toSorted((a, b) => measureMs(b) - measureMs(a)).slice(0, SLOWEST_FILES)) {
      const seconds = (measureMs(file) / 1000).toFixed(1).padStart(7);
      const share = ((100 * measureMs(file)) / totalMs).toFixed(1).padStart(5);
      console.log(`${seconds} s ${share} %  ${file.relativeModuleId}`);
    }
  }
}

/** Vitest prints the errors only at the end of the run, which may be half an hour later. */
function printFailure(file: TestModule): void {
  const [error] = [
    ...[file, ...file.children.allSuites()].flatMap((suite) => suite.errors()),
    ...[...file.children.allTests()].flatMap((test) => test.result().errors ?? []),
  ];
  console.log(`FAILED ${file.relativeModuleId}: ${error?.message.split('\n')[0]}`);
}

/** A test that calls `needs` (`test/support/needs.ts`) has a note with what it lacks. */
function explainSkipped(files: readonly TestModule[]): void {
  const results = files.flatMap((file) => [...file.children.allTests()].map((test) => test.result()));
  const notes = results.filter((result) => result.state === 'skipped').map(({ note }) => note);
  const reasons = [...new Set(notes.sort())].map((note) => {
    const count = notes.filter((each) => each === note).length;
    return `${count} ${note ?? 'left to "npm run test:all", filtered out, or named above'}`;
  });
  if (reasons.length > 0) console.log(`Skipped tests: ${reasons.join('; ')}.`);
}

function explainSnapshots(files: readonly TestModule[]): void {
  const outdated = files.filter((file) =>
    [...file.children.allTests()]
      .flatMap((test) => test.result().errors ?? [])
      .some(({ message }) => /Snapshot `.*` mismatched/s.test(message)),
  );
  if (outdated.length === 0) return;
  console.log('Snapshots or generated files differ. If that is intended, renew them, and read the diff:');
  console.log(`  npm run generate ${outdated.map((file) => file.relativeModuleId).join(' ')}`);
}

/** The time of a file's imports, hooks and tests. */
function measureMs(file: TestModule): number {
  const { collectDuration, duration } = file.diagnostic();
  return collectDuration + duration;
}

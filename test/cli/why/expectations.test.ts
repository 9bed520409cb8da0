/** What `why` says about expectations of the shipped systems. */
import { describe, expect, it } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { sim } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';

const FOLDER = `${root}/test/cli/testdata/expectations`;

async function told(args: readonly string[], folder = FOLDER): Promise<string> {
  const { out, err } = await sim(args, { systems, env: { INIT_CWD: folder } });
  // Where lines break is of no importance here.
  return (out + err).replace(/\s+/g, ' ');
}

describe('why', () => {
  it('finds a property that broke in the event of a fault', async () => {
    const text = await told(['why', 'chord-adjacent-crash', 'no stored key lost'], root);
    expect(text).toContain('Why was "no stored key lost" violated at 1m? no live member has 208/4 (key 18)');
    expect(text).toContain('The scenario expects this: "no stored key lost: violated" holds.');
  });

  it('says that a property healed, and that the scenario allows it', async () => {
    const text = await told(['why', 'healed.yaml', 'ideal ring']);
    expect(text).toContain('Why was "ideal ring" not true at 30s? 20: its predecessor is 220, it should be 180.');
    expect(text).toContain('It was true again 55.56s later, at 1m25.56s. The scenario allows this:');
    expect(await told(['why', 'healed.yaml'])).toContain('nothing goes wrong in this run');
  });

  it('explains a deadline that was missed, as the report does', async () => {
    const report = await told(['late.yaml', '--quiet', '--no-tui']);
    expect(report).toContain('true for good only at 1m15.51s, 14.51s after the deadline');
    expect(report).toContain('ideal ring: at 1m1s n0 (1348904): its successor list is');
    const text = await told(['why', 'late.yaml']);
    expect(text).toContain('Why was "ideal ring" violated at 1m? n0 (1348904): its successor list is');
    expect(text).toContain('"ideal ring: stable within 1s of the last fault" failed: 14.51s late, at 1m15.51s.');
  });

  it('explains a wrong answer before a flaw that the scenario expects', async () => {
    const text = await told(['why', 'chord-adjacent-crash'], root);
    expect(text).toContain('#123, 128: download 128/5 (key 64). Why false negative?');
  });

  it('names a bound that was missed although no answer is wrong', async () => {
    const bound = 'expect=[{ convergence time: { at most: 10s } }]';
    const text = await told(['why', 'late.yaml', '--set', bound]);
    expect(text).toContain('Why did "convergence time: at most 10s" fail? 15.51s, too much.');
  });

  it('watches a property that the scenario does not name', async () => {
    const text = await told(['why', 'late.yaml', 'ideal pointers']);
    expect(text).toContain('Why was "ideal pointers" not true at 1m?');
    expect(text).toContain('The scenario expects nothing of this property.');
  });
});

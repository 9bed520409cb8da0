/** The commands that explore runs work with each built-in system. Their texts are tested with toy systems. */
import { describe, expect, test } from 'vitest';
import { command, systems } from '../support/cli/commands.ts';
import { sample } from '../support/long.ts';

/** For each system, a scenario in which an operation goes wrong. */
const SCENARIOS: Readonly<Record<string, string>> = {
  chord: 'chord-adjacent-crash',
  gossip: 'gossip-zombie',
  news: 'news-unread-twice',
  supernode: 'supernode-lost-query',
  superpeer: 'superpeer-crash',
};

describe.each([...systems.keys()])('%s', (system) => {
  const scenario = SCENARIOS[system];
  const commands = sample(['why', 'diff', 'verify'], system, [...systems.keys()]);

  test('the report has details, definitions and all responses, and no hole in its text', async () => {
    const { code, out } = await command([scenario, '--details', '--definitions', '--results', 'all']);
    expect(code).toBe(0);
    expect(out).not.toMatch(/undefined|NaN|\[object /);
  });

  test.runIf(commands.includes('why'))('why explains it in sentences and steps', async () => {
    const { sentences, steps } = JSON.parse((await command(['why', scenario, '--json'])).out);
    expect(sentences).not.toEqual([]);
    expect(steps).not.toEqual([]);
  });

  test.runIf(commands.includes('verify'))('verify finds no difference', async () => {
    expect((await command(['verify', scenario, '--events', '200'])).code).toBe(0);
  });

  test.runIf(commands.includes('diff'))('diff finds a difference only to another seed', async () => {
    expect((await command(['diff', scenario])).code).toBe(0);
    expect((await command(['diff', scenario, '--seed', 'another'])).code).toBe(1);
  });
});

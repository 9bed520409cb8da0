/** A variable of a user's module carries data from run to run. `verify` and a study must notice that. */
import { expect, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';

const folder = temporaryFolder();
writeFiles(folder, {
  'package.json': '{ "type": "module" }',
  'systems.js': `
    import { modify } from 'peerscope';
    import { chord } from 'peerscope/systems';

    const owners = new Map();
    export const cache = modify(chord, { name: 'cache', rules: {
      knownOwner: (state, target, ctx, original) => owners.get(ctx.self + ' ' + target.key) ?? original(state, target, ctx),
      finish(state, result, ctx, original) {
        if (result.goal.kind === 'lookup') owners.set(ctx.self + ' ' + result.key, result.owner);
        return original(state, result, ctx);
      },
    } });

    // Only a run with another seed is affected by this variable.
    const firstHops = [];
    export const memo = modify(chord, { name: 'memo', rules: {
      closestPrecedingNode: (state, target, ctx) => state.successors[(firstHops[ctx.self] ??= state.me.id % 2)],
    } });

    export const pure = modify(chord, { name: 'pure' });`,
  'misspelt.js': `
    import { modify } from 'peerscope';
    import { chord } from 'peerscope/systems';
    modify(chord, { name: 'cache', rules: { stabilise() {} } });`,
  ...Object.fromEntries(
    ['cache', 'memo', 'pure'].map((name) => [
      `${name}.yaml`,
      `{ system: ${name}, nodes: 8, duration: 5s, config: { idBits: 5, successors: 2 }, workload: { lookup: { rate: 20/s } } }`,
    ]),
  ),
  'study.yaml':
    'study: Hops?\nscenario: cache.yaml\nvary: { traits.modified: [true, false] }\nrepeat: 2\nmeasure: [path length]\n',
});

const run = (line: string) => simProcess(line.split(' '), undefined, '', folder);

test('`verify` finds nondeterminism in exactly the systems that keep state in a module variable', async () => {
  const { code, out } = await run('verify cache.yaml memo.yaml pure.yaml --systems systems.js --seeds 1 --json');
  expect(JSON.parse(out).map(({ flaw }) => flaw?.kind)).toEqual(['DIFFERENT', 'DIFFERENT', undefined]);
  expect(out).toContain('a variable of its module');
  expect(code).toBe(3);
});

test('a study warns if a module variable carries state between runs, also when the study runs in shards', async () => {
  await run('study study.yaml --systems systems.js --workers 1 --out out --shard 1/1');
  const { out } = await run('study study.yaml --systems systems.js --out out --json');
  expect(JSON.parse(out).warnings[0]).toContain('a variable of its module');
});

test("an error in a user's module names the file by its path relative to the working directory", async () => {
  expect((await run('cache.yaml --systems misspelt.js')).err).toMatch(/^misspelt\.js: .*\n {2}at misspelt\.js:4:/s);
});

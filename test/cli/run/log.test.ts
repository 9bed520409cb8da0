import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { systems as builtIn } from '../../../protocols/registry.ts';
import { type Context, defineMachine, defineSystem, type ProtocolTypes, type System } from '../../../sim/index.ts';
import { sim as simulate, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';

const SCENARIO = join(root, 'scenarios/originals/gossip.yaml');
const folder = temporaryFolder();
const systems = new Map([[gossip.name, gossip as unknown as System]]);

const sim = (...args: readonly string[]) => simulate([SCENARIO, '--until', '20s', ...args], { systems });

/** The lines that `--log` adds to the output. */
async function logOf(...args: readonly string[]): Promise<readonly string[]> {
  const { out } = await sim();
  const logged = await sim(...args);
  expect(logged.out.endsWith(out), 'the report should be the same').toBe(true);
  return logged.out.slice(0, -out.length).trimEnd().split('\n');
}

/** The log of a script among three superpeers, without the padding of its columns. */
async function logScript(script: string, ...names: readonly string[]): Promise<readonly string[]> {
  const scenario = join(folder, 'script.yaml');
  const participants = 'sp: { role: superpeer, count: 3 }, a: { via: sp-1 }, b: { files: [x], via: sp-2 }';
  writeFileSync(
    scenario,
    `{ system: superpeer, duration: 5s, participants: { ${participants} }, script: [ ${script} ] }`,
  );
  const { out } = await simulate([scenario, '--log', ...names], { systems: builtIn });
  return out.split('\n\n')[0].trim().replace(/ +/g, ' ').split(/\n ?/);
}

describe('--log', () => {
  it('prints the notes of all processes before the report, in order of time', async () => {
    expect(await logOf('--log')).toMatchInlineSnapshot(`
      [
        "    3.58s  X  updated: version 0, files notes.txt, report.pdf",
        "    3.58s  X  knows no other peer",
        "    7.43s  X  sending own data to Z",
        "    7.48s  Z  learned of X: version 0",
        "   7.956s  Z  sending data of X to W",
        "   8.006s  W  learned of X: version 0",
        "   8.594s  W  sending data of X to Z",
        "   12.43s  X  sending own data to W",
        "  12.956s  Z  sending data of X to W",
        "  13.594s  W  sending data of X to Z",
        "  17.269s  Z  updated: version 0, files photo.jpg",
        "  17.269s  Z  knows X: version 0, files notes.txt, report.pdf",
        "   17.43s  X  sending own data to W",
        "  17.436s  W  updated: version 0, files notes.txt",
        "  17.436s  W  knows X: version 0, files notes.txt, report.pdf",
        "  17.956s  Z  sending data of X to W",
        "  18.594s  W  sending data of X to Z",
        "  18.934s  Z  sending own data to X",
        "  18.984s  X  learned of Z: version 0",
      ]
    `);
  });

  it('prints only the notes of the processes that it names', async () => {
    const all = await logOf('--log');
    expect(await logOf('--log', 'W,Z')).toEqual(all.filter((line) => !/^ *\S+ {2}X/.test(line)));
  });

  it.each([
    ['crash: { nodes: b, restart: 1s }', ['2s * crash b, restart after 1s', '3s b starts']],
    ['crash: [a, b]', ['2s * crash a, b', '2s a crashes', '2s b crashes']],
    ['isolate: { nodes: b, for: 1ms }', ['2s * isolate b for 1ms', '2.001s * the fault that began at 2s ends']],
    ['pause: any', [expect.stringMatching(/^2s \* pause any 1 \(\S+\)$/)]],
    ['resume: b', [expect.stringMatching(/^2s \* resume b \(nothing happened: /)]],
  ])('shows `%s`, even in the log of another process', async (fault, expected) => {
    expect(await logScript(`{ at: 2s, ${fault} }`, 'sp-3')).toEqual(expected);
  });

  it.each([
    ['x', ['sp-2']],
    ['missing', ['sp-2', 'sp-3']],
  ])('shows a search for %s, and that it is forwarded to %j', async (file, asked) => {
    const [request, ...notes] = await logScript(`{ at: 2s, search: { node: a, resource: ${file} } }`);
    expect(request).toBe(`2s a request: who has ${file}?`);
    expect(notes.flatMap((line) => /forwards .* to (.*)/.exec(line)?.[1] ?? [])).toEqual(asked);
  });

  it('has the notes that processes make at their start', async () => {
    const start = (_boot: unknown, _saved: unknown, ctx: Context<ProtocolTypes>) => {
      ctx.note({ kind: 'hello' });
      return {};
    };
    const polite = defineSystem({ name: 'polite', roles: { guest: defineMachine({ start }) } }) as unknown as System;
    const scenario = join(folder, 'polite.yaml');
    writeFileSync(scenario, 'system: polite\nduration: 1s\nparticipants: { ana: {}, bo: {} }\n');
    const { out } = await simulate([scenario, '--log'], { systems: new Map([['polite', polite]]) });
    expect(out.split('\n\n')[0]).toBe('      0us  ana  hello\n      0us  bo   hello');
  });

  it('says that a name is not there, since it may be a mistake', async () => {
    expect((await sim('--log', 'W,z')).err).toBe('--log: there is no process "z" at the start\n');
  });

  it('works together with a trace, and changes nothing in it', async () => {
    const [plain, logged] = [join(folder, 'plain.ndjson'), join(folder, 'logged.ndjson')];
    await sim('--trace', plain);
    await logOf('--log', '--trace', logged);
    expect(readFileSync(logged, 'utf8')).toBe(readFileSync(plain, 'utf8'));
  });

  it('does not go with --json, which prints nothing but the report', async () => {
    expect(await sim('--log', '--json')).toMatchObject({
      code: 2,
      err: expect.stringContaining('cannot be used with'),
    });
  });
});

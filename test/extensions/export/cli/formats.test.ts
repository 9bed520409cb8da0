/** `export`: each file follows the rules of the tool that reads it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { runInThisContext } from 'node:vm';
import { beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { systems } from '../../../../protocols/registry.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { root } from '../../../support/repository.ts';
import { sim } from '../../support/shell.ts';

/** Mermaid could take parts of it for a comment, HTML, or the end of a line. */
const NEWS = 'a;b #1 <i>%%{x}: end';

const SCENARIO = `
# Shows: a client that publishes and reads, and a node that crashes.
system: news
variant: described
seed: 1
duration: 12s
config: { areas: [sport] }
participants:
  ana: { subscriptions: [sport] }
  agent: { role: agent, host: server }
  the database: { role: database, host: server }
  node: { role: node, host: laptop, replicas: 2 }
script:
  - { at: 5s, publish: { node: ana, area: sport, text: '${NEWS}' } }
  - { at: 7s, read: { node: ana, area: sport } }
  - { at: 9s, crashHost: laptop }
  - { at: 11s, read: { node: ana, area: sport } }
`;

const folder = temporaryFolder();
const scenario = join(folder, 'news.yaml');
const written = (name: string) => readFileSync(join(folder, name), 'utf8');

async function exported(...args: string[]): Promise<string> {
  const { code, out, err } = await sim(['export', scenario, '--force', ...args], { systems });
  expect({ code, out }).toEqual({ code: 0, out: '' });
  return err.replaceAll(folder + sep, '');
}

beforeAll(async () => {
  writeFileSync(scenario, SCENARIO);
  const outputs = ['perfetto', 'shiviz', 'mermaid'].flatMap((format) => [`--${format}`, join(folder, format)]);
  await exported('--from', '4s', ...outputs);
});

test('a diagram is valid for the parser of Mermaid', async () => {
  runInThisContext(readFileSync('node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js', 'utf8'));
  const { mermaid } = globalThis as unknown as { mermaid: { parse(text: string): Promise<unknown> } };
  const diagram = written('mermaid');
  expect(await mermaid.parse(diagram)).toMatchObject({ diagramType: 'sequence' });
  expect(diagram).toContain('participant p5 as ana\n');
  expect(diagram).toContain('Note over p0,p5: 9s crash host laptop\n');
  await expect(mermaid.parse(diagram.replace('#59;', ';'))).rejects.toThrow('Parse error');
});

test('the diagram in the documentation is what the command writes', async () => {
  const file = join(folder, 'join.mmd');
  const part = ['--from', '10s', '--until', '10.5s', '--mermaid', file];
  await sim(['export', join(root, 'scenarios/originals/chord.yaml'), ...part], { systems });
  expect(readFileSync(join(root, 'docs/how-to/export.md'), 'utf8')).toContain(
    `\`\`\`mermaid\n${written('join.mmd')}\`\`\``,
  );
});

test('only the processes that were asked for have a lifeline', async () => {
  await exported('--who', 'ana,agent', '--mermaid', join(folder, 'two'));
  expect(written('two').match(/participant .*/g)).toEqual(['participant p1 as agent', 'participant p5 as ana']);
});

test('a log has the vector clocks that ShiViz expects', () => {
  const [parser, delimiter, ...log] = written('shiviz').split('\n');
  expect(delimiter).toBe('');
  const events = [...log.join('\n').matchAll(new RegExp(`^${parser}$`, 'gm'))].map(({ groups }) => ({
    host: groups?.host ?? '',
    clock: JSON.parse(groups?.clock ?? '') as Record<string, number>,
  }));
  expect(events).toHaveLength((log.length - 1) / 2);
  // ShiViz: the clock of each host starts at 1 and grows by 1.
  const clocksOf = new Map<string, Record<string, number>[]>();
  for (const { host, clock } of events) {
    const clocks = clocksOf.get(host) ?? [];
    clocksOf.set(host, [...clocks, clock]);
    expect(clock[host]).toBe(clocks.length + 1);
    // An event knows all that the events behind it knew (Mattern 1989).
    for (const [other, time] of Object.entries(clock)) {
      const known = clocksOf.get(other)?.[time - 1] ?? {};
      expect(known[other]).toBe(time);
      for (const [third, earlier] of Object.entries(known)) expect(clock[third]).toBeGreaterThanOrEqual(earlier);
    }
  }
  expect(events.some(({ clock }) => Object.keys(clock).length === 6)).toBe(true);
});

test('a log keeps a second line, and shows control characters', async () => {
  const file = join(folder, 'lines.yaml');
  writeFileSync(file, SCENARIO.replace(`'${NEWS}'`, '"first\\nsecond \\e[31m"'));
  const log = join(folder, 'lines.log');
  expect(await sim(['export', file, '--shiviz', log], { systems })).toMatchObject({ code: 0 });
  expect(readFileSync(log, 'utf8')).toMatch(/first\S+second \\u001b\[31m/);
});

const id = z.int().positive();
const place = { ts: z.number().min(4_000_000), pid: id, tid: id };
const flow = { name: z.string(), cat: z.string(), id, ...place };
const args = z.record(z.string(), z.union([z.string(), z.number()]));
/** The parts of the trace event format that we use. */
const traceEvent = z.discriminatedUnion('ph', [
  z.strictObject({ ph: z.literal('M'), name: z.enum(['process_name', 'thread_name']), pid: id, tid: id, args }),
  z.strictObject({ ph: z.literal('X'), name: z.string(), dur: z.number().positive(), ...place, args }),
  z.strictObject({ ph: z.literal('i'), name: z.string(), s: z.enum(['g', 't']), ...place, args: args.optional() }),
  z.strictObject({ ph: z.literal('C'), name: z.string(), ...place, args }),
  z.strictObject({ ph: z.literal('s'), ...flow }),
  z.strictObject({ ph: z.literal('f'), bp: z.literal('e'), ...flow }),
]);

test('a timeline follows the trace event format, and its arrows connect slices', () => {
  const { traceEvents } = z
    .strictObject({ displayTimeUnit: z.literal('ms'), traceEvents: z.array(traceEvent) })
    .parse(JSON.parse(written('perfetto')));
  const slices = traceEvents.filter(({ ph }) => ph === 'X') as { ts: number; dur: number; tid: number }[];
  for (const tid of new Set(slices.map((slice) => slice.tid))) {
    const track = slices.filter((slice) => slice.tid === tid).sort((a, b) => a.ts - b.ts);
    // Perfetto cuts off all behind the nanoseconds.
    const ns = (us: number) => Math.floor(us * 1_000);
    const overlapping = track.filter(({ ts, dur }, index) => ns(ts) + ns(dur) > ns(track[index + 1]?.ts ?? Infinity));
    expect(overlapping, `track ${tid}`).toEqual([]);
  }
  const ends = traceEvents.filter((event) => event.ph === 's' || event.ph === 'f');
  expect(ends.length).toBeGreaterThan(20);
  for (const { ts, tid } of ends) expect(slices.some((slice) => slice.tid === tid && slice.ts === ts)).toBe(true);
});

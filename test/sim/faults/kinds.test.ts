/** What each fault accepts in a scenario, how it is written again, and what it says about itself. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { FAULTS, isFault } from '../../../sim/faults/kinds.ts';

const SELECTED = ['n1', { nodes: ['n1', '2-3'] }, 'rest', {}, true];

const ENTRIES: Readonly<Record<string, readonly unknown[]>> = {
  crash: [
    ...SELECTED,
    { nodes: 'n1', restart: 'after  10s', guard: true },
    { nodes: 'n1', restart: '0s' },
    { nodes: 'n1', restart: 'soon' },
    { nodes: 'n1', restart: 5 },
    { nodes: 'n1', when: 'saving', within: '1s', restart: '5ms' },
    { nodes: 'n1', when: 'sent request vote', nth: 2 },
    { nodes: 'n1', when: 'became' },
    { nodes: 'n1', when: 'saved', within: '1s', force: true },
    { nodes: 'n1', when: 'saved', force: true },
    { nodes: 'n1', when: 'saved twice' },
    { nodes: 'n1', within: '1s' },
  ],
  crashHost: ['n1', { nodes: 'n1', restart: 'after 1m' }, { nodes: 'n1', guard: true }],
  degrade: [
    { loss: 0.1 },
    { nodes: 'n1', duplicate: 0.2, for: '1s' },
    { between: ['n1', 'n2'], latency: '5ms' },
    { from: 'n1', to: 'n2', loss: 0 },
    { from: 'n1', loss: 0.1 },
    { to: 'n2', loss: 0.1 },
    { nodes: 'n1', between: ['n1', 'n2'], loss: 0.1 },
    { nodes: 'n1', from: 'n1', to: 'n2', loss: 0.1 },
    { nodes: 'n1' },
  ],
  delayMessage: [{ by: '2s' }, { message: 'vote', from: 'n1', to: 'any', by: '2s', within: '1s' }, { message: 'vote' }],
  deliver: [1, 0],
  disk: [
    { nodes: 'n1', writes: 'lost' },
    { nodes: 'n1', writes: 'refused', for: '1s' },
    { nodes: 'n1', latency: '5ms' },
    { nodes: 'n1', writes: 'torn', latency: '5ms' },
    { nodes: 'n1' },
  ],
  dropMessage: [{ message: 'vote', from: 'n1', to: 'n2', nth: 2 }, { by: '2s' }],
  duplicateMessage: [{ message: 'vote', by: '2s' }],
  heal: ['all', null, 'n1'],
  isolate: [
    'n1',
    { nodes: 'n1', for: '1s' },
    { nodes: 'n1', answers: 'unreachable' },
    { nodes: 'n1', answers: 'nothing' },
  ],
  leave: ['n1', { nodes: 'n1', guard: true }],
  lose: [0, -1],
  partition: [
    ['n1', 'rest'],
    { between: ['n1', 'n2', 'n3'], for: '1s' },
    { between: ['n1', 'n2'], 'one-way': true },
    { between: ['n1', 'n2', 'n3', 'rest'], ring: true },
    { between: ['n1', 'n2', 'rest'], ring: true },
    { between: ['n1', 'n2'], answers: 'unreachable' },
    ['rest', 'rest'],
    'n1',
  ],
  pause: ['n1', { nodes: 'n1', for: '1s' }],
  restart: ['n1'],
  restartHost: ['n1'],
  resume: ['n1'],
  skew: [
    { nodes: 'n1', by: '-30ms', for: '1s' },
    { nodes: 'n1', drift: 500_000 },
    { nodes: 'n1', drift: -500_000 },
    { nodes: 'n1', drift: 500_001 },
    { nodes: 'n1', drift: -500_001 },
    { nodes: 'n1' },
  ],
  skip: [0, -1],
};

interface Described {
  readonly description?: string;
  readonly $ref?: string;
  readonly anyOf?: readonly Described[];
  readonly properties?: Readonly<Record<string, Described>>;
  readonly $defs?: Readonly<Record<string, Described>>;
}

/** The descriptions that an editor shows, of the fault and of its keys. */
function descriptionsOf(kind: string): readonly string[] {
  const root = z.toJSONSchema(FAULTS[kind].schema, { io: 'input', unrepresentable: 'any' }) as Described;
  const own = root.$defs?.[kind] ?? root;
  const keys = [own, ...(own.anyOf ?? [])].flatMap(({ properties = {} }) => Object.entries(properties));
  return [`${own.description}`, ...keys.map(([key, { description }]) => `  ${key}: ${description}`)];
}

function messagesOf(issues: readonly z.core.$ZodIssue[]): readonly string[] {
  return issues.flatMap((issue) => [
    issue.message,
    ...('errors' in issue ? messagesOf(issue.errors.at(-1) ?? []) : []),
  ]);
}

function outputOf(kind: string, entry: unknown): string {
  const { schema, label, entry: written } = FAULTS[kind];
  const { data, error } = schema.safeParse(entry);
  if (error !== undefined) return `refused: ${messagesOf(error.issues).join(' | ')}`;
  expect(schema.parse(written(data))).toEqual(data);
  return `${label(data)}\n    written as ${JSON.stringify(written(data))}`;
}

test('the faults are known by name, in alphabetical order', () => {
  expect(Object.keys(FAULTS)).toEqual(Object.keys(ENTRIES));
  expect(['crash', 'join', 'toString'].map((kind) => isFault({ kind }))).toEqual([true, false, false]);
});

test('each entry is refused with a reason, or written so that it is read as the same fault', async () => {
  const texts = Object.entries(ENTRIES).flatMap(([kind, entries]) => [
    `# ${kind}`,
    ...descriptionsOf(kind),
    ...entries.map((entry) => `> ${JSON.stringify(entry)}\n    ${outputOf(kind, entry)}`),
    '',
  ]);
  await expect(texts.join('\n')).toMatchFileSnapshot('./testdata/kinds.txt');
});

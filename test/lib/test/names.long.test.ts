/** What the compiler and an editor say about the names in a test. Each program has a file of its own. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { API } from 'typescript/sync';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';

/** `<<right|wrong>>` makes a right program and a misspelt one. */
const MISSPELT = {
  'a property': `fuzz('', chord, { eventually: ['<<ideal ring|ideal rnig>>'] })`,
  'a lone property': `fuzz('', chord, { always: '<<progress|progres>>' })`,
  'a property beside a function': `fuzz('', chord, { always: ['<<ordered ring|orderd ring>>', (w) => w.size > 0] })`,
  'an expectation': `simulate(chord, { expect: [{ '<<lookups correct|lookup correct>>': { 'at least': 1 } }] })`,
  'a violation': `simulate(news).violation('<<every area is served|every area served>>')`,
  'a variant': `fuzz('', gossip, { variant: '<<hardened|hardend>>' })`,
  'a trait': `fuzz('', chord, { traits: { <<rectifies|rectifys>>: true } })`,
  'a setting': `fuzz('', chord, { config: { <<stabilize|stabilise>>: '1s' } })`,
  'the value of a setting': `fuzz('', gossip, { config: { strategy: '<<push-pull|pushpull>>' } })`,
  'a duration without a unit': `simulate(chord, { config: { stabilize: <<'2s'|2000>> } })`,
  'a role': `simulate(supernode, { participants: { a: { role: '<<supernode|supernod>>' } } })`,
  'a role beside a computed one': `simulate(lease, { participants: { a: { role: text }, b: { role: '<<keeper|keper>>' } } })`,
  'the key of a participant': `simulate(chord, { participants: { a: { <<via|vai>>: 'a' } } })`,
  'a range in a single run': `simulate(chord, { participants: { a: { count: <<2|[2, 5]>> } } })`,
  'an operation': `fuzz('', chord, { operations: { <<lookup|lookpu>>: '1/s' } })`,
  'an argument': `simulate(chord, { script: [{ at: '1s', lookup: { node: 'any', <<key|kye>>: 7 } }] })`,
  'a named fault': `fuzz('', chord, { faults: ['<<crash|crahs>>'] })`,
  'a written fault': `simulate(chord, { faults: [{ at: '1s', <<isolate|isloate>>: 'n1' }] })`,
  'the key of a fault': `simulate(chord, { faults: { at: 0, crash: { nodes: 1, <<restart|restrat>>: 'after 3s' } } })`,
  'a word of a fault': `simulate(chord, { faults: [{ at: 0, disk: { nodes: 1, writes: '<<torn|tron>>' } }] })`,
  'a word of the network': `fuzz('', lease, { network: { requests: { transport: '<<tcp|tpc>>' } } })`,
  'an argument of join': `simulate(news, { faults: [{ at: '1s', join: { <<service|servise>>: 'a' } }] })`,
  'a key of the network': `simulate(chord, { network: { <<latency|latancy>>: '1ms' } })`,
  'a metric': `simulate(chord).metric('<<lookups latency|lookup latency>>', 'p99')`,
  'a verdict': `simulate(chord).operations[0].judgement?.verdict === '<<wrong|incorrect>>'`,
  'a name beside a computed one': `fuzz(text, chord, { variant: text, always: ['<<progress|progres>>'] })`,
  'a property of a search': `search(chord, { expect: [{ '<<ideal ring|ideal rnig>>': 'always' }] })`,
  'a property after modify': `fuzz('', modify(chord, { name: '' }), { always: ['<<ideal ring|ideal rnig>>'] })`,
  'a setting of modify': `fuzz('', modify(chord, { name: '', settings: { k: z.int() } }), { config: { <<k|c>>: 3 } })`,
  'an own property': `fuzz('', lease, { always: ['<<one holder|one holdr>>'] })`,
  'an own variant': `fuzz('', lease, { variant: '<<naive|niave>>' })`,
  'an own trait': `simulate(lease, { traits: { <<fences|fence>>: false } })`,
  'an own setting': `simulate(lease, { config: { <<term|trem>>: '1s' } })`,
  'the value of an own setting': `simulate(lease, { config: { policy: '<<fifo|lifo>>' } })`,
  'an own role': `simulate(lease, { participants: { a: { role: '<<keeper|keper>>' } } })`,
  'the key of an own role': `simulate(lease, { participants: { a: { mood: '<<greedy|gready>>' } } })`,
  'an own operation': `fuzz('', lease, { writes: { <<acquire|aquire>>: '1/s' } })`,
  'an own argument': `fuzz('', lease, { operations: { acquire: { rate: '1/s', <<slot|slto>>: 1 } } })`,
  'the value of an own argument': `simulate(lease, { script: [{ at: 0, acquire: { mode: '<<shared|shard>>' } }] })`,
  'an own metric': `simulate(lease).metric('<<leases held|lease held>>')`,
  'the metric of an own plural': `simulate(lease).metric('<<queries denied|querys denied>>')`,
  'an own verdict': `simulate(lease).operations[0].judgement?.verdict === '<<denied|deneid>>'`,
  'a setting of a system without any': `simulate(defineSystem({ name: '', roles: {} }), { config: { <<|term: 1>> } })`,
  'a property beside hosted code': `simulate(defineSystem({ name: '', roles: { a: hosted('') } })).violation('<<no uncaught error|no error>>')`,
  'the type of a setting': `interface T extends ProtocolTypes { Config: { k: <<number|string>> } }
    defineSystem<T>()({ name: '', roles: {}, settings: settings({ k: z.int() }) })`,
  'a Config without settings': `interface T extends ProtocolTypes { Config: { <<nodes|peers>>: number } }
    defineSystem<T>()({ name: '', roles: {} })`,
  'an address in Config': `interface T extends ProtocolTypes { Config: { <<keeper|keepers>>: number } }
    defineSystem<T>()({ name: '', roles: {}, configure: withAddresses({ keeper: 'one' }) })`,
  'a setting in a handler': `(ctx: Context<LeaseTypes>): number => ctx.config.<<term|trem>>`,
  'a trait in a handler': `(ctx: Context<LeaseTypes>): boolean => ctx.config.<<fences|fence>>`,
  'an address in a handler': `(ctx: Context<LeaseTypes>): readonly number[] => ctx.config.<<holders|keeper>>`,
  'a boot value in a handler': `(boot: LeaseTypes['Boot']) => 'mood' in boot && boot.mood === '<<calm|clam>>'`,
  'an argument in a handler': `(op: LeaseTypes['Operation']) => op.kind === 'acquire' && op.<<slot|file>>`,
};

/** Programs that the run accepts. */
const RIGHT = [
  `for (const variant of ['paper', 'correct']) fuzz(variant, chord, { variant, eventually: ['ideal ring'] })`,
  `for (const name of Object.keys(chord.properties)) fuzz(name, chord, { eventually: [name, 'progress'] })`,
  `for (const fault of ['crash', 'pause']) fuzz(fault, chord, { faults: [fault, 'join'] })`,
  `simulate(lease, { expect: [{ [text]: 'always' }] }).violation(text)`,
  `const faults = [{ at: '1s', disk: { nodes: 1, writes: 'torn' } }]; simulate(chord, { faults })`,
  `for (const transport of ['tcp', 'udp']) fuzz('', chord, { network: { requests: { transport } } })`,
  `const network: Network = {}; const fault: FaultEntry = {}; simulate(chord, { network, faults: [fault] })`,
  `const scenario: Scenario<ChordTypes> = { nodes: 3 }; simulate(chord, scenario)`,
  `const run: Run<ChordTypes> = simulate(chord); run.metric('any name')`,
  `simulate(chord).metric(text)`,
  `fuzz('', lease, { participants: { a: { role: 'holder', count: [2, 5] } } })`,
  `simulate(chord).metric('lookups latency p99')`,
  `const config = { strategy: 'push-pull', t1: '5s' }; simulate(gossip, { config })`,
  `const base = { nodes: [3, 5], faults: ['crash'], always: ['progress'] }; fuzz('', chord, { ...base, runs: 1 })`,
  `const script = [{ at: '1s', acquire: { mode: 'shared' } }, { at: '2s', crash: 1 }]; simulate(lease, { script })`,
  `const operations = { acquire: { rate: '1/s', with: { mode: 'shared' } } }; fuzz('', lease, { operations })`,
  `const participants = { a: { role: 'keeper' }, b: { mood: 'calm' }, c: null }; simulate(lease, { participants })`,
  `const options: FuzzOptions<ChordTypes> = { nodes: 3 }; fuzz('', chord, { ...options, runs: 2 })`,
  `const config: Record<string, unknown> = {}; simulate(news, { config }); simulate(lease, JSON.parse(text))`,
  `simulate(chord, { faults: [{ at: '1s', heal: true }], script: { at: 0, upload: { node: 0, file: 2024 } } })`,
  `simulate(lease, { script: { at: 0, query: { file: 2024 } }, faults: { at: 0, join: { role: 'keeper' } } })`,
  `simulate(chord, { workload: [{ publishFile: { rate: '1/s' } }, { request: '1/s' }] })`,
  `fuzz('', { ...chord, properties: { mine: { description: '', check: () => null } } }, { always: ['mine'] })`,
  `fuzz('', chord, { always: ['progress', { small: (world) => world.process(0).state.me.id < 9 }] })`,
  `for (const system of [chord, modify(chord, { name: '' })]) fuzz('', system, { traits: { modified: false } })`,
  `interface T extends ProtocolTypes { Config: { nodes: number; k?: number; ids: readonly number[]; mode: 'a' | 'b' } }
  const variants = { one: { description: '', traits: { mode: 'a' } } };
  defineSystem<T>()({ name: '', roles: {}, variants, settings: settings({ k: z.int().optional(), ids: z.int().array() }) })`,
  `interface T extends ProtocolTypes { Config: { k: number } }
  defineSystem<T>()({ name: '', roles: {}, settings: settings({ n: z.int() }), configure: ({ n }) => ({ k: n }) })`,
  `fuzz('', defineSystem<LeaseTypes>({ ...schemas, name: '', roles: { machine } }), { always: ['any name'] })`,
];

/** `‸` is the cursor. */
const COMPLETIONS = [
  [`fuzz('', chord, { eventually: ['progress', '‸'] })`, 'ideal ring'],
  [`fuzz('', chord, { traits: { ‸ } })`, 'rectifies'],
  [`fuzz('', gossip, { config: { strategy: '‸' } })`, 'push-pull'],
  [`fuzz('', chord, { faults: ['‸'] })`, 'partition'],
  [`fuzz('', chord, { faults: [{ crash: { ‸ } }] })`, 'restart'],
  [`simulate(chord, { script: [{ at: '1s', lookup: { ‸ } }] })`, 'key'],
  [`simulate(chord).metric('‸')`, 'lookups latency'],
  [`fuzz('', lease, { always: ['‸'] })`, 'one holder'],
  [`fuzz('', lease, { variant: '‸' })`, 'naive'],
  [`fuzz('', lease, { config: { ‸ } })`, 'term'],
  [`simulate(lease, { participants: { a: { role: '‸' } } })`, 'keeper'],
  [`simulate(lease).violation('‸')`, 'one holder'],
  [`simulate(lease).operations[0].judgement?.verdict === '‸'`, 'denied'],
];

const drifting = (call: string, key: string) =>
  `interface T extends ProtocolTypes { Config: { suspectAfter: number } }
  defineSystem<T>${call}({ name: '', roles: {}, settings: settings({ ${key}: z.int() }) })`;
const CALLS = ['()', ''];

const HEAD = `import { modify, search } from 'peerscope';
import { hosted } from 'peerscope/hosted';
import { type Context, defineSystem, type ProtocolTypes, settings, withAddresses, z } from 'peerscope/protocol';
import { type ChordTypes, chord, gossip, news, supernode } from 'peerscope/systems';
import { type FaultEntry, type FuzzOptions, fuzz, type Network, type Run, type Scenario, simulate } from 'peerscope/test';
import { type LeaseTypes, lease, machine, schemas } from ${JSON.stringify(join(import.meta.dirname, 'testdata/lease.ts'))};
declare const text: string;
`;

const spell = (pair: string, which: '$1' | '$2') => pair.replace(/<<(.*?)\|(.*?)>>/, which);

const programs = [
  ...Object.values(MISSPELT).flatMap((pair) => [spell(pair, '$1'), spell(pair, '$2')]),
  ...RIGHT,
  ...COMPLETIONS.map(([program]) => program),
  ...CALLS.flatMap((call) => [drifting(call, 'suspectAfter'), drifting(call, 'suspect')]),
];
const folder = temporaryFolder();
const fileOf = (program: string) => join(folder, `${programs.indexOf(program)}.ts`);
for (const program of programs) writeFileSync(fileOf(program), HEAD + program.replace('‸', ''));
const compilerOptions = {
  incremental: false,
  tsBuildInfoFile: null,
  noUnusedLocals: false,
  typeRoots: [join(root, 'node_modules/@types')],
};
const config = join(folder, 'tsconfig.json');
writeFileSync(config, JSON.stringify({ extends: join(root, 'tsconfig.json'), compilerOptions, include: ['*.ts'] }));

const compiler = new API({ cwd: folder });
afterAll(() => compiler.close());
const [project] = compiler.createSnapshot({ openProjects: [config] }).getProjects();

const toLines = ({ text, messageChain = [] }): readonly string[] => [text, ...messageChain.flatMap(toLines)];
const listErrorLines = (program: string) => project.program.getSemanticDiagnostics(fileOf(program)).flatMap(toLines);

test.each(Object.entries(MISSPELT))('the compiler refuses only the wrong spelling of %s', (_, pair) => {
  expect(listErrorLines(spell(pair, '$1'))).toEqual([]);
  expect(listErrorLines(spell(pair, '$2'))).not.toEqual([]);
});

test.each(RIGHT)('a right program compiles: %s', (program) => {
  expect(listErrorLines(program)).toEqual([]);
});

test.each([
  ['a property', 'ideal ring'],
  ['a variant', 'hardened'],
  ['a setting', 'stabilize'],
  ['a named fault', 'crash'],
  ['an own property', 'one holder'],
  ['an own operation', 'acquire'],
])('the error about %s suggests the right name', (kind, name) => {
  const lines = listErrorLines(spell(MISSPELT[kind], '$2'));
  expect(lines.join('\n')).toMatch(new RegExp(`Did you mean (to write )?'"?${name}"?'\\?`));
});

test.each(CALLS)('the error about a Config that no setting supplies names the key: defineSystem<T>%s(…)', (call) => {
  expect(listErrorLines(drifting(call, 'suspectAfter'))).toEqual([]);
  expect(listErrorLines(drifting(call, 'suspect')).at(-1)).toMatch(/suspectAfter.* is missing/);
});

test('that error has at most two lines', () => {
  expect(listErrorLines(drifting('()', 'suspect')).length).toBeLessThanOrEqual(2);
});

test.each(COMPLETIONS)('an editor completes %s with %s', (program, name) => {
  const found = project.languageService.getCompletionsAtPosition(fileOf(program), HEAD.length + program.indexOf('‸'));
  expect(found?.entries.map((entry) => entry.name.replace(/\?$/, ''))).toContain(name);
});

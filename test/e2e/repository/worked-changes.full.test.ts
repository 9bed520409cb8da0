// The changes that docs/explanation/architecture.md shows as examples, made in a copy of the sources.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lendPackages, run, type SmallRepository, smallRepository } from '../../support/repository.ts';

/** New texts of files, by their paths. */
type Changes = Readonly<Record<string, string>>;

const SOURCES = [
  'sim',
  'protocols',
  'real',
  'session',
  'tui',
  'platform',
  'cli',
  'lib',
  'web',
  'scripts',
  'package-lock.json',
  'docs/examples/lock',
  'package.json',
  'tsconfig.json',
];
const copies: SmallRepository[] = [];

afterAll(() => {
  for (const copy of copies.splice(0)) copy.remove();
});

function copyWith(changes: Changes): SmallRepository {
  const copy = smallRepository(SOURCES, changes);
  copies.push(copy);
  lendPackages(copy);
  return copy;
}

/** The compiler's messages about the changed files and all that they import; none if they are right. */
function compileWith(changes: Changes): readonly string[] {
  const settings = {
    extends: './tsconfig.json',
    // The usual file is in `node_modules`, which the copy shares: `npm run types` would report these changes.
    compilerOptions: { tsBuildInfoFile: './types.json' },
    include: [],
    files: Object.keys(changes),
  };
  const copy = copyWith({ ...changes, 'small.json': JSON.stringify(settings) });
  const { stdout } = run('tsc', ['-p', 'small.json', '--pretty', 'false'], copy);
  return stdout.split('\n').filter((line) => line !== '');
}

/** The files that a section of the page shows: new ones in full, others with the lines that change. */
function changesIn(section: string): Changes {
  const page = readFileSync('docs/explanation/architecture.md', 'utf8');
  const text = page.split(`\n### ${section}\n`)[1].split(/^##/m)[0];
  const blocks = [...text.matchAll(/^```(tsx?|diff) (\S+)\n(.*?)^```$/gms)];
  return Object.fromEntries(
    blocks.map(([, language, path, code]) => [path, language === 'diff' ? patched(path, code) : code]),
  );
}

/** Places that change are divided by a line with `…`. */
function patched(path: string, diff: string): string {
  return diff.split('…\n').reduce(
    (text, place) => {
      const lines = place.trimEnd().split('\n');
      const without = (sign: string) =>
        lines
          .filter((line) => line[0] !== sign)
          .map((line) => line.slice(1))
          .join('\n');
      expect(text).toContain(without('+'));
      return text.replace(without('+'), () => without('-'));
    },
    readFileSync(path, 'utf8'),
  );
}

describe('the worked changes', () => {
  const fault = changesIn('A fault');
  const message = changesIn('A Chord message');
  const panel = changesIn('A dashboard panel');
  const event = changesIn('A kind of event');
  const picture = changesIn('A picture for a new system');
  const all = { ...picture, ...event, ...fault, ...message, ...panel };
  // One copy with all changes, so that the sources are bundled once.
  let copy: SmallRepository;
  beforeAll(() => {
    copy = copyWith(all);
  });
  const peerscope = (...args: readonly string[]) =>
    spawnSync(process.execPath, ['scripts/sim.mjs', ...args], { cwd: copy.path, encoding: 'utf8' });

  test('touch as many files as the page says', () => {
    expect(Object.keys(fault)).toEqual(['sim/faults/reboot.ts', 'sim/faults/index.ts']);
    expect(Object.keys(event)).toEqual(['sim/engine/event-kind.ts', 'sim/engine/processes/machines.ts']);
    expect(Object.keys(message)).toEqual(['protocols/chord/messages.ts', 'protocols/chord/storage/repair.ts']);
    expect(Object.keys(panel)).toEqual(['tui/components/traffic.tsx', 'tui/components/panels.ts']);
  });

  test('work: a scenario has the fault, peers send the message, and the dashboard draws the panel', () => {
    const scenario =
      'system: chord\nduration: 1m\nnodes: 4\nfaults: [ { at: 5s, reboot: any 2 } ]\nworkload: [ { upload: { rate: 1/s } } ]\n';
    writeFileSync(join(copy.path, 'a.yaml'), scenario);
    const { stdout } = peerscope('a.yaml', '--json');
    const { faults, messages } = JSON.parse(stdout);
    expect(faults).toMatchObject([{ label: 'reboot any 2', struck: 1, changed: 2 }]);
    expect(JSON.stringify(messages)).toContain('countFiles');
    peerscope('a.yaml', '--view', 'traffic', '--at', '5s', '--cast', 'a.cast');
    expect(readFileSync(join(copy.path, 'a.cast'), 'utf8')).toContain('Traffic');
  });

  test('work: a new kind of event is in the trace, the log and the exports', () => {
    const scenario = 'system: chord\nduration: 2s\nnodes: 2\nscript: [ { at: 1s, upload: { node: n1, size: 1kB } } ]\n';
    writeFileSync(join(copy.path, 'a.yaml'), scenario);
    const textOf = (name: string) => readFileSync(join(copy.path, name), 'utf8');
    peerscope('a.yaml', '--trace', 'trace');
    expect(textOf('trace')).toContain('"kind":"rot"');
    peerscope('export', 'a.yaml', '--mermaid', 'm', '--shiviz', 's', '--perfetto', 'p');
    peerscope('a.yaml', '--view', 'log', '--at', '1.02s', '--cast', 'log');
    for (const name of ['m', 's', 'p', 'log']) expect(textOf(name), name).toContain('loses its data');
  });

  test('work: the dashboard draws the new picture', () => {
    expect(Object.keys(picture)).toEqual(['docs/examples/lock/scene.ts', 'docs/examples/lock/lock.ts']);
    const lock = ['docs/examples/lock/lock.yaml', '--systems', 'docs/examples/lock/lock.ts'];
    peerscope(...lock, '--at', '35s', '--cast', 'lock.cast');
    expect(readFileSync(join(copy.path, 'lock.cast'), 'utf8')).toMatch(/holds the lock.*queued request/s);
  });

  test('compile, and where a part is missing the compiler names it', () => {
    const without = (path: string, ...parts: readonly RegExp[]) =>
      parts.reduce((text, part) => {
        expect(text).toMatch(part);
        return text.replace(part, '');
      }, all[path]);
    const parts = ['schema', 'label', 'entry', 'inject'];
    const errors = compileWith({
      ...all,
      ...Object.fromEntries(
        parts.map((part) => [
          `sim/faults/no-${part}.ts`,
          without('sim/faults/reboot.ts', new RegExp(`^  ${part}: .*?,\n(?=  \\w|})`, 'ms')),
        ]),
      ),
      'tui/components/no-title.tsx': without('tui/components/traffic.tsx', / title="Traffic"/),
      'protocols/chord/messages.ts': without('protocols/chord/messages.ts', /^ {2}countFiles: plain.*\n/m),
      'protocols/chord/storage/repair.ts': without(
        'protocols/chord/storage/repair.ts',
        /^ {2}countFiles\(state.*?^ {2}},\n/ms,
        /^ {2}countFiles: .*\n/m,
      ),
      // It joins the handlers of all activities.
      'protocols/chord/peer.ts': readFileSync('protocols/chord/peer.ts', 'utf8'),
    }).filter((line) => /^\w/.test(line));
    const named = [
      ...parts.map((part) => new RegExp(`^sim/faults/no-${part}.ts.*Property '${part}' is missing`)),
      /^tui\/components\/no-title.tsx.*Property 'title' is missing/,
      ...['MessageTable<Message>', 'Requests', 'ResponseHandlers'].map(
        (table) => new RegExp(`'countFiles' is missing in type .* required in type '${table}`),
      ),
    ];
    for (const error of named) expect(errors).toContainEqual(expect.stringMatching(error));
    // All the rest is right.
    expect(errors.filter((error) => !/countFiles|no-\w+.ts/.test(error))).toEqual([]);
  });
});

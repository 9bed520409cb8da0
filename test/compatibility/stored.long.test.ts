/** What older versions stored still opens, and gives the same run. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { differences, typesIn } from './compare.ts';
import { OLD, runIn, textOf } from './support.ts';

const folder = temporaryFolder();

describe('a scenario', () => {
  const expected: Readonly<Record<string, object>> = JSON.parse(textOf('scenarios/expected.json'));

  test.each(Object.entries(expected))('%s gives the same run, and its report has the same keys', async (name, run) => {
    // This run ends before any metadata can expire, so today "no zombie" is undecided.
    const version = name === 'gossip' ? ['--set', 'version=0.2.0'] : [];
    const { code, out } = await runIn(join(OLD, 'scenarios'), `${name}.yaml`, '--json', '--quiet', ...version);
    const report = JSON.parse(out);
    const { events, fingerprint } = report.run;
    expect(differences(run, { exit: code, events, fingerprint, result: report.result })).toEqual([]);
    const old = JSON.parse(textOf(`scenarios/${name}.report.json`));
    // This run has no operations, so its availability is no longer 100%, but has no value.
    if (name === 'news') old.series.values.availability.fill(null);
    // Bytes that were not counted are no longer 0, but have no value.
    if (old.messages.bytes === 0) old.messages.bytes = null;
    // Programs that read reports look at `format` first.
    if (report.format === old.format) expect(differences(typesIn(old), typesIn(report))).toEqual([]);
    else expect(report.format).toBeGreaterThan(old.format);
  });
});

describe('a recording', () => {
  const names = readdirSync(join(OLD, 'recordings'));
  const replay = (file: string) => runIn(folder, 'replay', file, '--quiet');

  test.each(names)('%s replays, also after a way through Windows', async (name) => {
    expect(await replay(join(OLD, 'recordings', name))).toMatchObject({ code: 0, err: '' });
    const changed = `\uFEFF${textOf('recordings', name).trimEnd().replaceAll('\n', '\r\n')}`;
    writeFileSync(join(folder, name), changed);
    expect(await replay(name)).toMatchObject({ code: 0, err: '' });
  });

  test('of the same run has the same entries', async () => {
    const scenario = join(OLD, 'scenarios/chord.yaml');
    expect(await runIn(folder, scenario, '--record', 'new.recording', '--quiet')).toMatchObject({ code: 0 });
    const { engine: _, file: __, sha256: ___, ...old } = parse(textOf('recordings/chord.recording'));
    expect(differences(old, parse(readFileSync(join(folder, 'new.recording'), 'utf8')))).toEqual([]);
  });

  test('in a page replays', async () => {
    writeFileSync(join(folder, 'lesson.html'), gunzipSync(readFileSync(join(OLD, 'page/lesson-4ec9504.html.gz'))));
    expect(await replay('lesson.html')).toMatchObject({ code: 0, err: '' });
  });
});

describe('a hunt', () => {
  test('is resumed without a new run, or says why not', async () => {
    cpSync(join(OLD, 'hunt'), join(folder, 'hunt'), { recursive: true });
    const [head] = textOf('hunt/journal.ndjson').split('\n');
    writeFileSync(join(folder, 'gossip.yaml'), JSON.parse(head).scenario);
    const { code, out, err } = await runIn(folder, 'hunt', 'gossip.yaml', '--seeds', '14', '--resume', '--out', 'hunt');
    expect(code === 2 ? err : out).toMatch(/because it has other runs|now gives another run|^gossip.yaml: 14 seeds/);
    expect(readFileSync(join(folder, 'hunt/journal.ndjson'), 'utf8')).toBe(textOf('hunt/journal.ndjson'));
  });

  const findings = readdirSync(join(OLD, 'hunt')).filter((name) => name.endsWith('.yaml'));
  test.each(findings)('has found %s, which still fails', async (name) => {
    const { code, out } = await runIn(join(OLD, 'hunt'), name, '--json', '--quiet');
    const [, property] = /expect:\n {2}- \{ (.+?): /.exec(textOf('hunt', name)) ?? [];
    expect([code, JSON.parse(out).expectations]).toMatchObject([1, [{ result: 'failed', subject: property }]]);
  });
});

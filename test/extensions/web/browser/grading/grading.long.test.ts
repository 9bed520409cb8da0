/** A whole class, graded by the command and in a real browser. */
import { existsSync, readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { FAMOUS } from '../../../../../loader/famous.ts';
import { createLesson } from '../../../../../player/lesson/lesson.ts';
import { systems } from '../../../../../protocols/registry.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { choiceText, listChoices } from '../../../../../sim/recording/lesson/question.ts';
import { readRecording } from '../../../../../sim/recording/read.ts';
import type { Recording } from '../../../../../sim/recording/recording.ts';
import { recordingText } from '../../../../../sim/recording/write.ts';
import { simProcess } from '../../../../support/cli/as-process.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../../support/cli/outside.ts';
import { isFull } from '../../../../support/long.ts';
import { recordingNamed } from '../../../../support/sim/course.ts';
import { plainDraft, recordDraft, submissionText, withScenario } from '../../../../support/sim/drafts.ts';
import { closeTabs, LOCAL, newTab, sharedBrowser, site, soon } from '../../../support/browser.ts';
import { type Contents, FORMS, linkTo, workText, zipOf } from '../../../support/homework.ts';

const STUDENTS = 300;
const ENDLESS = 'system: chord\nduration: 3000d\nnodes: 8\n';
const root = temporaryFolder();
const folder = join(root, 'class');
const lesson = recordingNamed('01-a-key-finds-its-peer');
const famous = readRecording(readFileSync(join(FAMOUS, 'paid-twice/paid-twice.recording')), 'famous');
const ring = recordDraft(plainDraft('title: Ring\nsystem: chord\nduration: 2s\nnodes: 3\n'), systems);

function submissionOf(student: number): string {
  const name = `Student ${String(student).padStart(3, '0')}`;
  if (student % 3 !== 0) return submissionText(student % 3 === 1 ? famous : ring, name, { notes: 'Fine;=1+1' });
  const answers = createLesson(lesson, '').stops.map(({ choices }, step) => {
    const texts = listChoices(choices).map(choiceText);
    return texts.slice((student * student + step) % 5, 5).slice(0, 2);
  });
  const tries = [
    {
      values: { 'script.lookup.node': student % 4 === 0 ? 45 : 20 },
      runs: [{ seed: 1, passed: false, finding: '', messages: 0 }],
    },
  ];
  return workText(lesson, name, { answers: { ...answers } as never, tries });
}

/** Only the budget ends it, which takes many seconds. */
function endlessExercise(): string {
  const scenario = `${ENDLESS}expect: { ideal ring: always }`;
  const exercise = { task: 'Wait.', seeds: [1], change: [{ key: 'nodes', values: [8, 9] }], scenario };
  const tries = [{ values: { nodes: 9 }, runs: [{ seed: 1, passed: true, finding: '', messages: 0 }] }];
  return workText({ ...ring, lesson: { exercise } } as Recording, 'Mia', { tries });
}

function classFiles(): Contents {
  const forms = Object.values(FORMS);
  const single = Array.from({ length: STUDENTS - 2 }, (_, id) => forms[id % forms.length](`s${id}`, submissionOf(id)));
  const endless = { ...withScenario(ring, ENDLESS), ended: { ...ring.ended, event: 2e9, us: 2e14 } };
  return Object.assign({}, ...single, {
    'two links.txt': [STUDENTS - 2, STUDENTS - 1].map((id) => linkTo(submissionOf(id))).join('\n'),
    'endless run.recording': recordingText(endless),
    'endless submission.recording': submissionText(endless, 'Max'),
    'own system.recording': submissionText(withScenario(ring, 'system: mine\nduration: 1s\n'), 'Mo'),
    'package.json': '{ "peerscope": { "systems": "m.mjs" } }',
    'm.mjs': "import fs from 'node:fs'; fs.writeFileSync(new URL('../LOADED', import.meta.url), '');",
    'report.pdf': '%PDF',
  });
}

describe.skipIf(executablePath === undefined)('a class of 300', () => {
  const files = classFiles();
  let browser: Browser;
  let server: Server;
  let page: Page;
  let problems: readonly string[];
  let terminal: { readonly out: string; readonly csv: string };

  beforeAll(async () => {
    writeFiles(folder, files);
    const { out } = await simProcess(['replay', '.', '--grades', '../grades.csv'], undefined, '', folder);
    terminal = { out, csv: readFileSync(join(root, 'grades.csv'), 'utf8') };
    server = await serve(await site(), 0);
    browser = await sharedBrowser();
    ({ page, problems } = await newTab(browser, {}, LOCAL));
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  const open = () => page.goto(`http://localhost:${(server.address() as AddressInfo).port}/grade.html`);

  async function savedCsv(): Promise<string> {
    const download = page.waitForEvent('download', { timeout: 0 });
    await page.getByRole('button', { name: 'Save the grades as CSV' }).click({ timeout: 0 });
    return readFileSync(await (await download).path(), 'utf8');
  }

  /** As the operating system does it, so the page gets real folders. */
  async function drop(path: string): Promise<void> {
    await page.locator('.drop-zone').waitFor();
    const session = await page.context().newCDPSession(page);
    const data = { items: [], files: [path], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
      await session.send('Input.dispatchDragEvent', { type, x: 300, y: 300, data });
  }

  test('has a line for each file in the terminal, and runs no code', () => {
    expect(new Set(terminal.out.match(/^ {2}Student \d+(?= \()/gm)).size).toBe(STUDENTS);
    expect(terminal.out.trimEnd().split('\n\n').at(-1)?.split('\n')).toEqual([
      expect.stringMatching(/^endless run\.recording: its run is too long/),
      expect.stringMatching(/^endless submission\.recording \(Max\): its run is too long/),
      expect.stringMatching(/^m\.mjs: not a submission/),
      expect.stringMatching(/^own system\.recording \(Mo\): .*--systems/),
      expect.stringMatching(/^package\.json: not a submission/),
      expect.stringMatching(/^report\.pdf: not a submission/),
    ]);
    expect(existsSync(join(root, 'LOADED'))).toBe(false);
  });

  test('has the same tables and the same CSV file in the browser, which sends nothing', async () => {
    await open();
    const requests: string[] = [];
    page.on('request', (request) => requests.push(`${request.method()} ${request.url().replace(/.*\//, '')}`));
    await drop(folder);
    expect(await savedCsv()).toBe(terminal.csv);
    const cells = await page.locator('td[data-column]').allTextContents();
    // In a table that is too wide, the name has a line of its own.
    const lines = terminal.out.match(/^ {2}Student \d+\n? {2}.*/gm) ?? [];
    expect(cells).toEqual(lines.flatMap((line) => line.trim().split(/\s{2,}/)));
    const [, share, letter] = /question 1: (\d+ %) chose (\w)/.exec(terminal.out) ?? [];
    expect(await page.locator('.class-summary ul').first().getByRole('listitem').allTextContents()).toContainEqual(
      expect.stringMatching(`^${letter}.*${share}$`),
    );
    expect(requests).toEqual(['GET engine.js']);
    expect(problems).toEqual([]);
  });

  test.runIf(isFull)('in a zip file is graded again when the teacher chooses other lessons', async () => {
    writeFiles(root, { 'few.zip': zipOf({ a: submissionOf(2) }), 'ring.recording': recordingText(ring) });
    await open();
    await page.locator('#files').setInputFiles(join(root, 'few.zip'));
    await page.getByRole('cell', { name: 'own', exact: true }).waitFor();
    await page.locator('#own').setInputFiles(join(root, 'ring.recording'));
    await page.getByRole('cell', { name: 'unchanged' }).waitFor();
    expect(await savedCsv()).toContain('few.zip/a,Student 002,Ring,');
  });

  test.runIf(isFull)('is graded without the file during which the tab crashed', async () => {
    writeFiles(root, { 'crash/a': endlessExercise(), 'crash/b': submissionOf(2) });
    await open();
    await page.locator('#folder').setInputFiles(join(root, 'crash'));
    const crashing = page;
    // Another tab sees what the browser has stored.
    page = await crashing.context().newPage();
    await open();
    await soon(async () => expect(await page.evaluate('Object.values(localStorage).join()')).toContain('"a"'));
    const session = await crashing.context().newCDPSession(crashing);
    await Promise.all([crashing.waitForEvent('crash'), void session.send('Page.crash').catch(() => {})]);
    await page.locator('#folder').setInputFiles(join(root, 'crash'));
    expect(await savedCsv()).toMatch(/\na,.*out of memory\r\nb,Student 002,/);
  });
});

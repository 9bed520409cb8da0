/** The panels beside the picture: what they show, and what a click asks for. */

import { describe, expect, it } from 'vitest';
import { toPageState } from '../../../../../extensions/web/browser/worker/page-state.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { open, QUIET } from '../../../../player/open.ts';
import { openBusyToy } from '../../../../support/ui/toy.ts';
import { soon } from '../../../support/browser.ts';
import { Harness } from '../harness.ts';
import { stateOf } from '../states.ts';

const page = stateOf(openBusyToy());
const act = '$act';

describe.skipIf(executablePath === undefined)('a part of the page', () => {
  const harness = new Harness();

  it('the diagram has arrows, losses, timers and messages in flight', async () => {
    const row = (event: number, seconds: number, kind: string, process: number, peer: number, more = {}) => ({
      event,
      us: seconds * 1e6,
      kind,
      process,
      peer,
      at: `n${process}`,
      from: '',
      text: `event ${event}`,
      rating: null,
      sentAt: null,
      isOnTheWay: false,
      ...more,
    });
    const rows = [
      row(1, 1, 'message', 1, 0, { sentAt: -3 }),
      row(2, 1, 'timer', 0, -1),
      row(3, 2, 'loss', 1, 0, { sentAt: 1, isOnTheWay: true }),
      row(4, 3, 'loss', 0, 1, { sentAt: 0 }),
      row(5, 4, 'reply', 0, 0, { sentAt: 2, rating: 'wrong' }),
      row(6, 5, 'request', 7, 0, { sentAt: 2 }),
      row(7, 6, 'request', 0, 7, { sentAt: 2 }),
      row(8, 7, 'failure', 0, 1),
    ];
    const flights = [
      [0, 1],
      [1, 1],
      [0, 7],
      [7, 0],
    ].map(([from, to], sequence) => ({ sequence, from, to, sentAtUs: 3e6, progress: 0.25 }));
    const lanes = [0, 1, 2].map((address) => ({ address, name: `n${address}` }));
    await harness.look('with times', 'components/space-time SpaceTime', {
      page: { ...page, spaceTime: { lanes, rows }, flights },
      act,
    });
    await harness.clickAll('g:nth-of-type(3)');
    await harness.page.locator('.event .row').nth(2).hover({ force: true });
    await harness.page.getByText('0:02.000 n1: event 3').waitFor();
    await harness.page.mouse.move(0, 790);
    await harness.page.getByText('Click an event to go there.').waitFor();
    const summary = [{ text: 'The reason.' }, { text: 'More.' }];
    const steps = [
      { time: '1s', text: 'a step', details: [], isFaulty: false },
      { time: '2s', text: 'another', details: ['n1: x 1 → 2'], isFaulty: true },
    ];
    const conditions = [
      { text: 'One cause.', without: {} },
      { text: 'A remark.' },
      { text: 'Another cause.', without: {} },
    ];
    const why = (changes: object) => ({
      page: {
        ...page,
        explanation: {
          question: 'Why?',
          summary,
          steps,
          conditions,
          isFailure: true,
          isFinal: true,
          diagram: { lanes, rows: rows.slice(0, 2) },
          ...changes,
        },
      },
      act,
    });
    await harness.look('an explanation', 'components/why Why', why({}));
    await harness.clickAll();
    await harness.look(
      'without a cause yet',
      'components/why Why',
      why({ conditions: [], isFinal: false }),
      '.reason, .causes',
    );
    await harness.pin('diagram');
  });

  it('answers and expectations have a sign for each state', async () => {
    const [right] = page.answers;
    const answers = [
      right,
      { ...right, id: 7, good: false, result: 'wrong', meaning: 'Another peer has it.', why: 'n2 has it' },
      { ...right, id: 8, good: false, answer: '', result: 'no result (aborted)', meaning: 'Its process ended.' },
      { ...right, id: 9 },
    ];
    const table = { columns: ['key', 'at'], rows: { 7: ['1', '2'], 9: ['30', 'n2'] } };
    const side = (changes: object) => ({ page: { ...page, ...changes }, outline: null, act, onFilter: '$filter' });
    const scene = { ...page.scene, table };
    await harness.look(
      'answers',
      'components/side-panel SidePanel',
      side({
        answers,
        scene,
        held: 'held',
        followedId: 7,
        counts: '2 correct, 1 wrong, 1 no result',
      }),
    );
    await harness.clickAll('.answers button');
    await harness.look(
      'followed, but not held',
      'components/side-panel SidePanel',
      side({ answers: answers.slice(3), followedId: 9, scene }),
      '.answers',
    );
    await harness.look('none', 'components/side-panel SidePanel', side({ answers: [], scene }), '.answers');
    const expectations = ['right', 'wrong', 'shown', null].flatMap((rating) => [
      { text: `${rating} one`, rating, note: '', property: 'a' },
      { text: `${rating} two`, rating, note: 'a note', property: null },
    ]);
    await harness.look('expectations', 'components/side-panel Expectations', { page: { ...page, expectations }, act });
    await harness.clickAll();
    await harness.look('no expectations', 'components/side-panel Expectations', {
      page: { ...page, expectations: [] },
      act,
    });
    await harness.pin('answers');
  });

  it('the events include reactions, and a click goes to one', async () => {
    const { session, goTo } = open(`${QUIET}supervise: { nodes: all, after: 2s }\nfaults: { at: 1s, crash: 2 }`);
    const { events } = goTo(4).view;
    await harness.show('components/events Events', { page: toPageState(session.getSnapshot(), ''), act });
    await harness.page.locator('summary').click();
    await harness.page.getByText('greeter-2: is restarted').click();
    expect((await harness.calls()).flat()).toContainEqual({ kind: 'goToEvent', event: events, thenUs: 3e6 });
  });

  it('the filter writes its parts into its text', async () => {
    const filter = (text: string, changes = {}) => ({
      page: { ...page, ...changes },
      filter: text,
      onFilter: '$filter',
    });
    await harness.look(
      'an unusual kind',
      'components/log Filter',
      filter('word kind:start node:n3', { inspected: null, filterError: 'A mistake.' }),
    );
    await harness.clickAll();
    await harness.page.getByLabel('Kind of event').selectOption('faults');
    harness.note('faults', await harness.calls());
    await harness.look('another node is selected', 'components/log Filter', filter('node:n3'), 'label');
    await harness.clickAll();
    await harness.look('no node', 'components/log Filter', filter('', { inspected: null }), 'label');
    const [entry] = page.log;
    await harness.look('the log', 'components/log Log', {
      page: {
        ...page,
        log: [
          { ...entry, event: 1, from: 'n2' },
          { ...entry, event: 2, from: '', rating: 'wrong' },
        ],
      },
      act,
    });
    await harness.clickAll();
    await harness.pin('log');
  });

  it('a selected process shows its state, and takes an operation', async () => {
    const SELECTED = 'components/inspector Inspector';
    const state = {
      list: Array(50).fill(1),
      none: null,
      ...Object.fromEntries(Array.from({ length: 11 }, (_, n) => [`n${n}`, n])),
    };
    const selected = (changes: object, more = {}) => ({
      page: {
        ...page,
        scene: { ...page.scene, card: undefined },
        inspected: { ...page.inspected, ...changes },
        ...more,
      },
      act,
    });
    await harness.look(
      'a state',
      SELECTED,
      selected({ state, waitsFor: ['n2: ping'], timers: [{ text: 'first', leftUs: 1_250_001 }] }),
    );
    await harness.clickAll('button[type=button]');
    const whatIf = Array.from({ length: 7 }, (_, n) => ({
      text: `change ${n}`,
      obstacle: null,
      does: { kind: 'heal' },
    }));
    const down = { ...page.inspected?.peer, status: 'down' };
    for (const value of [null, 7])
      await harness.look(
        `down, with ${value}`,
        SELECTED,
        selected({ state: value, peer: down, waitsFor: [], timers: [] }, { whatIf }),
      );
    await harness.look(
      'no operations',
      SELECTED,
      selected({ waitsFor: ['a', 'b'], timers: [] }, { operations: [] }),
      'form, .hint',
    );
    await harness.pin('selected');
    const operations = [
      { name: 'ask', description: '', arguments: ['a', 'b', 'c', 'd'].map((name) => ({ name, description: '' })) },
    ];
    await harness.show(SELECTED, selected({ accepts: ['ask'] }, { operations }));
    for (const [name, text] of [
      ['a', '5'],
      ['b', '[x, 2]'],
      ['c', 'a text'],
    ])
      await harness.page.getByPlaceholder(name).fill(text);
    await harness.page.keyboard.press('Enter');
    expect(await harness.calls()).toEqual([
      [
        'act',
        {
          kind: 'operate',
          peer: 'greeter-1',
          operation: 'ask',
          arguments: { a: 5, b: ['x', 2], c: 'a text' },
          plays: true,
        },
      ],
    ]);
  });

  it('the sentence of the moment, and what stands beside the picture', async () => {
    const now = (scene: object, changes = {}) => ({
      page: { ...page, scene: { ...page.scene, ...scene }, ...changes },
      act,
      introduces: true,
    });
    for (const length of [52, 53])
      await harness.look(
        `${length} letters`,
        'components/status-panel StatusPanel',
        now({ now: ['x'.repeat(length)] }),
        'h1',
      );
    await harness.look(
      'the start',
      'components/status-panel StatusPanel',
      now({}, { nowUs: 0, playing: true, about: { ...page.about, parts: [['Shows', 'a ring.']] } }),
    );
    await harness.look('held', 'components/status-panel StatusPanel', now({ now: [] }, { held: '1 of 2' }));
    await harness.clickAll();
    const bars = [0, 0.5, 0.25].map((value) => ({ label: `bar ${value}`, value, text: 'hops' }));
    const curve = {
      steps: [
        { us: 1e6, count: 1 },
        { us: 3e6, count: 5 },
      ],
      most: 5,
      nowUs: 9e6,
      endUs: 4e6,
    };
    const list = Array.from({ length: 10 }, (_, n) => [`line ${n}`]);
    await harness.look('all', 'picture/aside Aside', { scene: { bars, curve, list, hint: 'A hint.' } });
    await harness.look('little', 'picture/aside Aside', {
      scene: {
        bars: [{ ...bars[0], value: 4 }],
        curve: { ...curve, most: 0, steps: curve.steps.slice(0, 1) },
        hint: 'A hint.',
        card: [],
      },
    });
    await harness.pin('now');
  });

  it('branches are a tree, and a finding is a dialog', async () => {
    const line = (id: number, parent: number | null, isCurrent = false) => ({
      id,
      parent,
      isCurrent,
      name: `branch ${id}`,
      seenUpTo: 1200,
      edits: id === 3 ? ['config.stabilize=1s'] : [],
      changes: [{ text: 'crash n1', afterEvent: 1100 }],
    });
    await harness.look('a tree', 'components/branches Branches', {
      page: { ...page, branches: [line(0, null), line(1, 0), line(2, 1, true), line(3, 0)] },
      act,
    });
    await harness.clickAll();
    const difference = {
      summary: [{ text: 'Only branch 1 fails.', tone: 'bad' }],
      omitsRecoveries: true,
      lastCommonEvent: 1234,
      lastCommonUs: 2e6,
      same: 'Then they differ.',
      first: [{ timeUs: 2.5e6, text: 'n3 answers' }, null],
      numbers: [{ name: 'live', values: ['4', '3'] }],
      numbersAtUs: 3e6,
      isPartial: false,
      main: [{ name: 'lookups correct: at least 99%', values: ['100%', '50%'], marks: ['✓', '✗'] }],
      chance: ['churn'],
    };
    const injected = [[{ label: 'a', atUs: 2.2e6 }], [{ label: 'b' }, { label: 'c' }]];
    const comparison = { kind: 'difference', lines: ['trunk', 'branch 1'], injected, shared: [], percent: 40 };
    const alerts = [
      { ...comparison, difference: null },
      { ...comparison, difference },
      {
        ...comparison,
        difference: { ...difference, first: null, main: [], isPartial: true, numbers: [], omitsRecoveries: false },
      },
      { kind: 'divergence', lines: ['one', 'two'] },
      { kind: 'violation', lines: [] },
    ];
    for (const alert of alerts)
      await harness.look(alert.kind, 'components/branches ResultDialog', { page: { ...page, alert }, act });
    await harness.pin('branches');
    const numbers = Array.from({ length: 80 }, (_, row) => ({ name: `metric ${row}`, values: ['4', '3'] }));
    const long = { ...comparison, difference: { ...difference, main: [], numbers } };
    await harness.show('components/branches ResultDialog', { page: { ...page, alert: long }, act });
    expect((await harness.page.getByText('Only branch 1 fails.').boundingBox()).y).toBeGreaterThan(0);
    await harness.page.keyboard.press('Escape');
    await soon(async () => expect(await harness.run('calls')).toEqual([['act', { kind: 'dismiss' }]]));
  });
});

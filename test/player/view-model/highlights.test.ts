import { expect, test } from 'vitest';
import { findFailure, highlightText, listEventRows, listHighlights } from '../../../player/view-model/highlights.ts';
import { EXPECTING, open, QUIET, viewAt } from '../open.ts';
import { crashAt, recordingOf, replaying, stopAt } from '../recorded.ts';

const textsAt = (scenario: string, seconds: number) => {
  const view = viewAt(scenario, seconds);
  return listHighlights(view).map((marker) => view.texts.marker(marker));
};

test('a partition is listed when it begins, but a fault that did nothing is not', () => {
  const faults = 'faults: [ { at: 1s, restart: greeter-0 }, { at: 2s, partition: [ greeter-0, rest ] } ]';
  expect(textsAt(QUIET + faults, 3)).toEqual([expect.stringMatching(/^partition greeter-0/)]);
});

test('a violation, the wrong result that follows, and the recovery are listed in order', () => {
  expect(textsAt(EXPECTING, 9)).toEqual([
    'crash greeter-2',
    'all are up violated',
    'greeter-0: greet 2 → wrong (in vain)',
    'restart greeter-2',
    'all are up holds',
  ]);
});

test('failures that lie ahead do not count', () => {
  const { goTo } = open(EXPECTING);
  const kindsAt = (seconds: number) =>
    (['first', 'latest'] as const).map((which) => findFailure(goTo(seconds).view, which)?.kind);
  expect([9, 3.5, 2].map(kindsAt)).toEqual([
    ['violated', 'ended'],
    ['violated', 'violated'],
    [undefined, undefined],
  ]);
});

test('the Events panel lists a reaction above its fault, once, and only after it has happened', () => {
  const { goTo } = open(`${QUIET}supervise: { nodes: all, after: 2s }\nfaults: [ { at: 1s, crash: greeter-2 } ]`);
  const rowsAt = (seconds: number) => {
    const { view } = goTo(seconds);
    return listEventRows(view).map((row) => highlightText(row, view));
  };
  const both = [
    'repaired: "all are up" holds again',
    expect.stringMatching(/^greeter-2: is restarted\D*$/),
    'restarted: greeter-2',
    'greeter-2 crashed',
  ];
  expect([9, 2, 4].map(rowsAt)).toEqual([both, ['greeter-2 crashed'], both]);
});

test('at a bookmark, the change that follows it at the same event is not listed yet', () => {
  const cues = [stopAt(8, 1.5, { title: 'Before' }), crashAt(8, 1.5, 'greeter-0'), stopAt(8, 1.5, { title: 'After' })];
  const { act, goTo } = replaying(recordingOf(cues, { event: 8, us: 1.5e6 }));
  goTo(9);
  const listsCrash = (index: number) =>
    listHighlights(act({ kind: 'goToBookmark', index }).view).some(({ kind }) => kind === 'fault');
  expect([0, 1].map(listsCrash)).toEqual([false, true]);
});

test.each(['crash', 'pause', 'crashHost'])('"%s: any 1" names the process that it has drawn', (kind) => {
  const view = viewAt(`${QUIET}faults: { at: 1s, ${kind}: any 1 }`, 2);
  const victim = view.peers.find(({ status }) => status !== 'up');
  expect(highlightText(listHighlights(view)[0], view)).toMatch(new RegExp(`^${victim.name} `));
});

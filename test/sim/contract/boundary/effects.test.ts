import { expect, test } from 'vitest';
import { modelCheck } from '../../../../sim/tools/model-check/model-check.ts';
import { loadText } from '../../../support/load-text.ts';
import { play, withEffects } from './pingers.ts';

const OWN_LINE = /effects\.test\.ts:\d+/;
const [hello, retry] = [{ kind: 'hello' }, { kind: 'retry' }];

test.each([
  ['send', 'null', (ctx) => ctx.send(null, hello)],
  ['send', '"peer-1"', (ctx) => ctx.send('peer-1', hello)],
  ['send', '1.5', (ctx) => ctx.send(1.5, hello)],
  ['request', 'NaN', (ctx) => ctx.request(Number.NaN, hello, null, 1_000)],
  ['reply', 'undefined', (ctx) => ctx.reply(undefined, hello)],
  ['multicast', '[1, 2]', (ctx) => ctx.multicast([1, 2], hello)],
  ['setTimer', '"retry"', (ctx) => ctx.setTimer('retry', 1_000)],
  ['setTimer', '1000n', (ctx) => ctx.setTimer(retry, 1_000n)],
  ['request', '1000n', (ctx) => ctx.request(1, hello, null, 1_000n)],
  ['cancelTimer', '{kind: "retry"}', (ctx) => ctx.cancelTimer(retry)],
  ['complete', '{kind: "alive"}', (ctx) => ctx.complete({ kind: 'alive' })],
])('ctx.%s with %s gives a warning with the process, the time and the line', (effect, found, act) => {
  const { report, mistakes } = play(withEffects(act));
  expect(report.run.ending).toBe('complete');
  expect(mistakes).toEqual([expect.stringMatching(OWN_LINE)]);
  expect(mistakes[0]).toMatch(/ at 2(\.\d+)?s, expected /);
  expect(mistakes[0]).toContain(`peer-0 called ctx.${effect} with ${found} at `);
});

test.each([
  ['chance', 'undefined', [undefined]],
  ['chance', '"5%"', ['5%']],
  ['int', 'NaN', [Number.NaN]],
  ['uniform', 'undefined', [1]],
  ['exponential', 'undefined', []],
  ['normal', 'undefined', [1]],
])('ctx.random.%s with %s gives a warning with the line', (method, found, args) => {
  const { report, mistakes } = play(withEffects((ctx) => ctx.random[method](...args)));
  expect(report.run.ending).toBe('complete');
  expect(mistakes).toEqual([expect.stringMatching(OWN_LINE)]);
  expect(mistakes[0]).toContain(`peer-0 called ctx.random.${method} with ${found} at `);
});

test.each([
  (ctx) => ctx.random.chance(0),
  (ctx) => ctx.random.chance('0.5'),
  (ctx) => ctx.send('1', hello),
  (ctx) => ctx.send(-1, hello),
  (ctx) => ctx.send(99, hello),
  (ctx) => ctx.joinGroup(7),
  (ctx) => ctx.setTimer(retry, 1_000 / 3, 'a'),
  (ctx) => ctx.note(undefined),
])('%s is accepted', (act) => {
  expect(play(withEffects(act))).toMatchObject({ mistakes: [], report: { breakdown: null } });
});

test.each([
  ['found {kind: null}', (ctx) => ctx.send(1, { kind: null })],
  ['found null', (ctx) => ctx.setTimer(null, 1_000)],
  ['a timeout of "1s"', (ctx) => ctx.request(1, hello, null, '1s')],
  ['ctx.setTimer with {kind: Symbol(retry)}', (ctx) => ctx.setTimer({ kind: Symbol('retry') }, 1_000)],
  ['ctx.send with {kind: Symbol(hello)}', (ctx) => ctx.send(1, { kind: Symbol('hello') })],
  ['ctx.request with {kind: Symbol(hello)}', (ctx) => ctx.request(1, { kind: Symbol('hello') }, null, 1_000n)],
])('an invalid effect ends the run, and has its line: %s', (text, act) => {
  const { breakdown } = play(withEffects(act)).report;
  expect(breakdown).toMatchObject({ rule: 'valid effects', process: 'peer-0', message: expect.stringContaining(text) });
  expect(breakdown.stack[0]).toMatch(OWN_LINE);
});

const cancelsByTimer = withEffects((ctx) => {
  ctx.setTimer(retry, 1_000);
  ctx.cancelTimer(retry);
});

test('a timer stands for its kind', () => {
  expect(play(cancelsByTimer).simulation.world.process(0).state.retries).toBe(0);
});

async function check(system) {
  const { plan } = loadText('{ system: pingers, nodes: 1, duration: 9s, expect: { sane: always } }', {
    systems: new Map([['pingers', system]]),
  });
  const bounds = { depth: 9, states: 99, rounds: 2, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 };
  return (await modelCheck(plan, bounds, { nowMs: () => performance.now() })).report;
}

test('the model checker has the same warning', async () => {
  const { warnings } = await check(cancelsByTimer);
  expect(warnings).toEqual([expect.stringMatching(/^peer-0 called ctx.cancelTimer with .*effects\.test\.ts/)]);
});

test('the model checker warns of an effect that would end a run', async () => {
  const { warnings } = await check(withEffects((ctx) => ctx.setTimer(retry, -1)));
  expect(warnings).toEqual([expect.stringMatching(/^peer-0 set the timer retry to -1 us.*effects\.test\.ts/)]);
});

test.each([null, { kind: Symbol('retry') }])('the model checker cannot go on with the timer %o', async (timer) => {
  await expect(check(withEffects((ctx) => ctx.setTimer(timer, 1_000)))).rejects.toMatchObject({
    rule: 'valid effects',
    text: expect.stringMatching(OWN_LINE),
  });
});

import { expect, test } from 'vitest';
import { modelCheck } from '../../../../sim/tools/model-check/model-check.ts';
import { loadText } from '../../../support/load-text.ts';
import { play, withEffects } from './pingers.ts';

const OWN_LINE = /effects\.test\.ts:\d+/;
const [hello, retry] = [{ kind: 'hello' }, { kind: 'retry' }];
const LENIENT = 'strict: false';

function expectViolation(act, text) {
  const { breakdown } = play(withEffects(act)).report;
  expect(breakdown).toMatchObject({ rule: 'valid effects', process: 'peer-0', message: expect.stringContaining(text) });
  expect(breakdown.stack[0]).toMatch(OWN_LINE);
}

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
])('ctx.%s with %s names the process, the time and the line', (effect, found, act) => {
  expectViolation(act, `peer-0 called ctx.${effect} with ${found} at `);
  const { report, mistakes } = play(withEffects(act), LENIENT);
  expect(report.run.ending).toBe('complete');
  expect(mistakes).toEqual([expect.stringMatching(OWN_LINE)]);
  expect(mistakes[0]).toMatch(/ at 2(\.\d+)?s, expected /);
  expect(mistakes[0]).toContain(`peer-0 called ctx.${effect} with ${found} at `);
});

test.each([
  ['chance', 'undefined', [undefined]],
  ['chance', '"5%"', ['5%']],
  ['int', 'NaN', [Number.NaN]],
  ['int', '[0, 5]', [0, 5]],
  ['uniform', 'undefined', [1]],
  ['exponential', 'undefined', []],
  ['normal', 'undefined', [1]],
])('ctx.random.%s with %s names the line', (method, found, args) => {
  const act = (ctx) => ctx.random[method](...args);
  expectViolation(act, `peer-0 called ctx.random.${method} with ${found} at `);
  const { report, mistakes } = play(withEffects(act), LENIENT);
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
  expectViolation(act, text);
});

const cancelsByTimer = withEffects((ctx) => {
  ctx.setTimer(retry, 1_000);
  ctx.cancelTimer(retry);
});

test('with strict: false, a timer stands for its kind', () => {
  expect(play(cancelsByTimer, LENIENT).simulation.world.process(0).state.retries).toBe(0);
});

async function check(system, strict?) {
  const { plan } = loadText('{ system: pingers, nodes: 1, duration: 9s, expect: { sane: always } }', {
    systems: new Map([['pingers', system]]),
  });
  const bounds = { depth: 9, states: 99, rounds: 2, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 };
  return (await modelCheck({ ...plan, strict }, bounds, { nowMs: () => performance.now() })).report;
}

test('the model checker has the same violation, or warning', async () => {
  await expect(check(cancelsByTimer)).rejects.toMatchObject({ rule: 'valid effects' });
  const { warnings } = await check(cancelsByTimer, false);
  expect(warnings).toEqual([expect.stringMatching(/^peer-0 called ctx.cancelTimer with .*effects\.test\.ts/)]);
});

test('the model checker has no clock, and only warns of a negative delay', async () => {
  const { warnings } = await check(withEffects((ctx) => ctx.setTimer(retry, -1)));
  expect(warnings).toEqual([expect.stringMatching(/^peer-0 set the timer retry to -1 us.*effects\.test\.ts/)]);
});

test.each([null, { kind: Symbol('retry') }])('the model checker cannot go on with the timer %o', async (timer) => {
  await expect(check(withEffects((ctx) => ctx.setTimer(timer, 1_000)))).rejects.toMatchObject({
    rule: 'valid effects',
    text: expect.stringMatching(OWN_LINE),
  });
});

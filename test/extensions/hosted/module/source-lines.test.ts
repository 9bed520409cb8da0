import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { planFromRaw } from '../../../../sim/tools/runs/run.ts';
import { explained } from '../../../support/sim/why.ts';
import { planSockets } from '../../support/sockets.ts';
import { ledger } from './testdata/ledger-system.ts';

test('why names the lines at which async code sends a request and saves', () => {
  const scenario = { system: 'ledger', nodes: 1, duration: '500ms', script: [{ at: '100ms', add: { node: 0 } }] };
  const judge = { ...ledger.judge, verdict: () => ({ verdict: 'wrong' }) };
  const plan = planFromRaw(scenario, new Map([['ledger', { ...ledger, judge }]]));
  const run = new Simulation(plan);
  while (run.history[0]?.endUs == null && run.step());
  const { steps } = explained(plan, { kind: 'answer', record: run.history[0], event: run.events, us: run.nowUs });
  const details = steps.flatMap((step) => step.details).join('\n');
  const source = readFileSync(`${import.meta.dirname}/testdata/ledger.ts`, 'utf8').split('\n');
  const lineOf = (action: string) => source[Number(new RegExp(`${action} at ledger.ts:(\\d+)`).exec(details)?.[1]) - 1];
  expect(lineOf('requests add')).toContain('host.request(');
  expect(lineOf('saves')).toContain('host.storage.set(');
});

test('a listener that sends nothing is located', () => {
  const run = new Simulation(
    planSockets(['net.createServer(watch).listen(80)', "setTimeout(() => net.connect(80, 'n-0').write('a'), 1000)"]),
  );
  run.runUntil(500_000);
  const before = run.world.process(0).state;
  run.runUntil(2_000_000);
  const sources = run.plan.system.roles.n.machine.locateEffects(before, run.world.process(0).state);
  const [, line] = /on\('data'\) \(node.ts:(\d+)/.exec(sources.at(-1).frames[0]) ?? [];
  const source = readFileSync(`${import.meta.dirname}/../javascript/inside/sockets/testdata/node.ts`, 'utf8');
  expect(source.split('\n')[Number(line) - 1]).toContain('socket.on(name');
});

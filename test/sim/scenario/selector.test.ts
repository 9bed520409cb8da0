import { expect, test } from 'vitest';
import { parseSelectorTerm, selectorText } from '../../../sim/scenario/selector.ts';
import { loadText } from '../../support/load-text.ts';

test.each([
  ['any 12.5 %', 'any 12.5%'],
  ['any of Ana María', 'any 1 of Ana María'],
  ['any 10% of 0 - 9', 'any 10% of 0-9'],
  ['any 2 of all', 'any 2'],
  ['any supernode', 'any 1 of supernode'],
  ['any 30% peer', 'any 30% of peer'],
  ['any three', null],
  ...['any 101%', 'any 1.5', 'any 0 of a', 'any 2 of', 'any 2 of rest', 'any 2 of any'].map((text) => [text, null]),
])('%s is %s', (text, written) => {
  const term = parseSelectorTerm(text);
  expect(term && selectorText([term])).toBe(written);
});

const crash = (nodes: string) => `faults: { at: 1s, crash: ${nodes} }`;

test.each([
  [crash('30%'), 'did you mean "any 30%"?'],
  [crash('10% of riders'), 'did you mean "any 10% of riders"?'],
  [crash('half of the riders'), 'did you mean "any 50% of riders"?'],
  [crash('any clients'), 'did you mean "client"?'],
  [crash('2 agents'), 'did you mean "any 2 of agent"?'],
  [crash('[ 0, any 2 of ridres ]'), /4:31.*did you mean "riders".*a group \(riders\)/s],
  [crash('any 120%'), 'at most 100%'],
  ['churn: { nodes: ridres, leaves: 1/s }', 'did you mean "riders"?'],
  ['churn: { nodes: riders, joins: 1/s }', 'no `joins` with `nodes`'],
  ['churn: { nodes: primary, leaves: 1/s }', '"primary" changes during the run'],
  ['workload: { read: { rate: 1/s, by: any of primary } }', '"primary" changes during the run'],
  [
    'network: { regions: { names: [ eu ], placement: { eu: any of eu }, latency: [ [ 1ms ] ] } }',
    'defines the regions',
  ],
])('%s is refused', (line, error) => {
  expect(() => loadText(`system: news\nduration: 1m\nparticipants: { riders: { count: 3 } }\n${line}`)).toThrow(error);
});

import { mistakesIn } from '../expect-problems.ts';

const bound = (window: string) => `expect: { messages sent per node: { max: 5, ${window} } }`;

mistakesIn('the measured time and windows', [
  ['an end after the run', 'measure: { until: 11m }', '4:19 measure.until…the end of the run…'],
  ['an end before the start', 'measure: { from: 2m, until: 1m, every: 1s }', '4:29 measure.until…after `from`…'],
  ['a period that is too long', 'measure: { from: 9m, every: 2m }', '4:29 measure.every…which is 1m…'],
  ['too many periods', 'measure: { every: 1ms }', '4:19 measure.every…10,000…'],
  ['an unknown metric', 'measure: { metrics: bytes sent per nod }', '4:21 …did you mean "bytes sent per node"…'],
  ['a window after the run', bound('from: 10m'), '4:51 …from…the end of the run…'],
  ['an empty window', bound('from: 1m, until: 1m'), '4:62 …until…after `from`…'],
  ['a window after the measured time', `${bound('from: 3m')}\nmeasure: { until: 2m }`, '4:51 …add `until`…'],
  ['a window without bounds', 'expect: { messages sent per node: { from: 1m } }', '4:35 …bounds…'],
]);

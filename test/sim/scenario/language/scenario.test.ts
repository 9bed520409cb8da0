import { test } from 'vitest';
import { expectTold, type Mistake, mistakesIn } from '../expect-problems.ts';

mistakesIn('the top of a scenario', [
  [
    'an unknown key',
    'netwrok: { loss: 1% }',
    '4:1 netwrok: found unknown key "netwrok", expected one of: system, … (did you mean "network"?)',
  ],
  [
    'an unknown variant',
    'variant: eagre',
    '4:10 variant: found "eagre", expected one of: plain, eager (did you mean "eager"?)',
  ],
  [
    'an unknown trait',
    'traits: { answerTwice: true }',
    '4:11 traits.answerTwice: found unknown key "answerTwice", expected one of: answersTwice, order, rank (did you mean "answersTwice"?)',
  ],
  [
    'a trait with a value that no variant has',
    'traits: { order: random }',
    '4:18 traits.order: found "random", expected one of: fifo, lifo',
  ],
  ['a seed that is a list', 'seed: [ 1 ]', '4:7 seed: found a list, expected a whole number or a string'],
  ['a fractional seed', 'seed: 1.5', '4:7 seed: found 1.5, expected a whole number'],
  [
    'a check that is no word of the language',
    'check: sometimes',
    '4:8 check: found "sometimes", expected auto, event, or a duration such as 100ms',
  ],
  [
    'checks without a pause',
    'check: 1ms',
    '4:8 check: found "1ms", expected a period of at least 6ms, so that it happens at most 100000 times in this run',
  ],
]);

const WHOLE: readonly Mistake[] = [
  ['an empty file', '', '1:1 found nothing, expected a scenario: a map with at least `system` and `duration`'],
  ['a file of comments', '# Shows: nothing.\n', '1:1 found nothing, expected a scenario: a map with …'],
  ['a list', '- system: echo\n', '1:1 found a list, expected a scenario: …'],
  ['a text', 'system', '1:1 found "system", expected a scenario: …'],
  ['no system', 'duration: 1m\n', '1:1 system: found nothing, expected one of: echo, mute'],
  ['a system that is a number', 'system: 7\n', '1:9 system: found 7, expected one of: echo, mute'],
  [
    'an unknown system',
    'seed: 1\nsystem: ecoh\n',
    '1:1 duration: found nothing, …',
    '2:9 system: found unknown system "ecoh", expected one of: echo, mute (did you mean "echo"?)',
  ],
  ['no duration', 'system: echo\n', '1:1 duration: found nothing, expected a duration …'],
  [
    'a duration of nothing',
    'system: echo\nduration: 0s',
    '2:11 duration: found "0s", expected a duration greater than 0 …',
  ],
  [
    'steps in a system without steps',
    'system: mute\nduration: 1m\nscript: [ { at: 1s, step: { node: 1, do: forget } } ]',
    '3:21 script.0.step: found unknown key "step", …',
  ],
  [
    'a workload in a system without operations',
    'system: mute\nduration: 1m\nworkload: [ { ping: { rate: 1/s } } ]',
    '3:15 workload.0.ping: found unknown key "ping", expected no key (there are none)',
  ],
  [
    'groups in a system without groups',
    'system: mute\nduration: 1m\nfaults: [ { at: 1s, scale: { left: 3 } } ]',
    '3:21 faults.0.scale: found scale, expected an action of mute, which has no groups to scale',
  ],
  [
    'several mistakes, told in the order of the file',
    'system: echo\nexpect: [ { someone is up: allways } ]\nduration: ten\nnetwork: { loss: 5, latncy: 3ms }\nconfig: { patience: 0 }\n',
    '2:28 expect.0.someone is up: found "allways", …',
    '3:11 duration: found "ten", …',
    '4:18 network.loss: found 5, expected a probability from 0 to 1, or from 0% to 100%',
    '4:21 network.latncy: found unknown key "latncy", …(did you mean "latency"?)',
    '5:21 config.patience: found 0, expected a number of at least 1',
  ],
];

test.each(WHOLE)('%s', (_name, text, ...expected) => expectTold(text, expected));

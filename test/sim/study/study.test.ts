/**
 * What a study makes of its file. A question has the keys of the file behind `study:` and `scenario:`, in
 * one line; the answer has the cells, or what is wrong.
 */
import { inLine } from '../../support/lines-of.ts';
import { read } from '../../support/sim/studies.ts';
import { testTranscripts } from '../../support/transcripts.ts';

testTranscripts('test/sim/study/testdata/files', () => (question) => {
  const study = read(`{ study: Why?, scenario: ring.yaml, ${question} }`);
  if (typeof study === 'string') return study.split('\n');
  const { cells, measures, factors, ...rest } = study;
  return [
    `measures: ${measures.map(({ name }) => name).join(', ')}`,
    ...factors.map(
      ({ name, levels, unit }) => `factor ${name} (${unit}): ${levels.map(({ number }) => number).join(' ')}`,
    ),
    ...cells.map(
      ({ name, set, measuredFromUs, published }) =>
        `${name}: ${set.join(' ')} ${inLine({ measuredFromUs, published })}`,
    ),
    inLine({ ...rest, plot: { ...rest.plot, y: rest.plot.y.name } }),
  ];
});

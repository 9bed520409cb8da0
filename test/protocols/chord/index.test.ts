// All texts that explain Chord to users. `-u` rewrites them.

import { expect, test } from 'vitest';
import type { ZodObject } from 'zod';
import { chord } from '../../../protocols/chord/index.ts';
import { chordSettings } from '../../../protocols/chord/setup/config.ts';
import { sections } from '../../support/protocols/words.ts';

const peer = chord.membership.participants?.peer as ZodObject;
const { joinArguments } = chord.membership;
const argumentsOf = (name: string) => chord.operations[name].arguments;

test('all that the system says about itself', async () => {
  const keysOf = ({ shape }: ZodObject, indent = '') =>
    Object.entries(shape).map(([key, schema]) => `${indent}${key}: ${schema.description}`);
  const entries = (all: object) => Object.entries(all).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  const { title, margins, defaultVariant, corrections, roles } = chord;
  const text = sections({
    system: entries({
      title,
      margins,
      defaultVariant,
      corrections,
      peer: roles.peer.description,
      stretch: chord.judge.stretch,
    }),
    variants: Object.entries(chord.variants).flatMap(([name, { description, traits }]) => [
      `${name}: ${description}`,
      `  ${Object.keys(traits)
        .filter((trait) => traits[trait])
        .join(', ')}`,
    ]),
    settings: keysOf(chordSettings),
    'settings: files': keysOf(chordSettings.shape.files.unwrap()),
    'settings: maintenance': keysOf(chordSettings.shape.maintenance.unwrap().options[1]),
    participants: keysOf(peer),
    join: keysOf(joinArguments),
    operations: Object.entries(chord.operations).flatMap(([name, { plural, step, description }]) => [
      `${name} (${step ? 'a step' : plural}): ${description}`,
      ...keysOf(argumentsOf(name), '  '),
    ]),
    verdicts: entries(chord.judge.verdicts),
    properties: Object.entries(chord.properties).map(
      ([name, { description, source }]) => `${name}: ${description} (${source})`,
    ),
    metrics: entries(chord.metrics),
    flaws: entries(chord.flaws ?? {}),
  });
  await expect(text).toMatchFileSnapshot('testdata/reference.txt');
});

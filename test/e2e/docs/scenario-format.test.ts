/** Every example in the documentation of the format is loaded, and every message is compared. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';

const page = ['scenario', 'expectations'].map((name) => readFileSync(`docs/reference/${name}.md`, 'utf8')).join('');

interface Block {
  readonly language: string;
  readonly text: string;
  readonly line: number;
}

const blocks: readonly Block[] = [...page.matchAll(/^```(.+)\n([\s\S]*?)^```$/gm)].map((found) => ({
  language: found[1],
  text: found[2],
  line: page.slice(0, found.index).split('\n').length + 1,
}));

/** A fragment is about gossip; what it does not say of the top level is added after it. */
function whole(text: string): string {
  if (/^system:/m.test(text)) return text;
  return `${text}system: gossip\nduration: 10m\nnodes: 64\n`;
}

function told(text: string): string {
  const loaded = loadScenario(text, { file: 'scenarios/example.yaml', systems });
  return loaded.ok ? 'no problem' : formatProblems(loaded.problems, text);
}

describe('docs/reference/scenario.md, followed by expectations.md', () => {
  const examples = blocks.filter(({ language }) => language === 'yaml');

  test('has examples', () => {
    expect(examples.length).toBeGreaterThan(9);
  });

  test.each(examples)('the example in line $line loads', ({ text }) => {
    expect(told(whole(text))).toBe('no problem');
  });

  test('the mistake gives the message on the page', () => {
    const wrong = blocks.findIndex(({ language }) => language === 'yaml wrong');
    const [{ text }, message] = blocks.slice(wrong);
    expect(`${told(text)}\n`).toBe(message.text);
  });

  test('the overrides that it shows apply to the first example', () => {
    const shown = blocks.find(({ text }) => text.startsWith('--set'))?.text ?? '';
    const overrides = [...shown.matchAll(/--set (?:"([^"]+)"|(\S+))/g)].map(([, quoted, bare]) => quoted ?? bare);
    expect(overrides).toHaveLength(6);
    const loaded = loadScenario(examples[0].text, { file: 'a.yaml', systems, overrides });
    expect(loaded.ok ? 'ok' : formatProblems(loaded.problems)).toBe('ok');
  });
});

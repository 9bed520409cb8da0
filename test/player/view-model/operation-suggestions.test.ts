import { expect, test } from 'vitest';
import { Suggestions } from '../../../player/view-model/operation-suggestions.ts';
import { keysOf } from '../../support/ui/dashboard.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

/** Types a request, and then takes the proposals. */
function askTwice(system: string, line: string) {
  const files = system === 'chord' ? 'config: { files: { perPeer: 3 } }' : '';
  const { press, view } = openScenario(`system: ${system}\nduration: 20s\nnodes: 4\n${files}`);
  return [keysOf(line), []].map((keys) => {
    press(...at('+3s'), 'o', 'enter', ...keys, 'enter');
    const { id, issuer, operation } = view().followed;
    return { id, asker: view().texts.name(issuer), operation };
  });
}

test.each([
  ['chord', 'lookup'],
  ['chord', 'lookup name=dog.jpg'],
  ['chord', 'download'],
  ['supernode', 'find'],
  ['supernode', 'findMany'],
  ['superpeer', 'search'],
  ['news', 'read unread=true'],
  ['gossip', 'whoHas'],
  ['gossip', 'filesOf'],
])('in %s, asking again repeats "%s" with what was drawn for it', (system, line) => {
  const [first, second] = askTwice(system, line);
  expect(second).toEqual({ ...first, id: first.id + 1 });
});

test('the proposed asker is a client', () => {
  expect(askTwice('supernode', '')[0]).toMatchObject({ asker: 'node-1', operation: { kind: 'find' } });
});

test('a proposal leaves out what the script expects of its own request', () => {
  const script = 'script: [{ at: 1s, lookup: { node: n0, key: 5, expect: [1, 2] } }]';
  const { session } = openScenario(`system: chord\nduration: 5s\nnodes: 4\n${script}`);
  expect(new Suggestions(session.player).proposeOperation(1)).toBe('lookup 5');
});

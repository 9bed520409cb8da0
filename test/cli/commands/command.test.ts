import { expect, test } from 'vitest';
import { examples } from '../../../cli/commands/command.ts';
import { commandName } from '../../../loader/process/user.ts';

test('examples begin with what the user types', () => {
  expect(examples({}, 'list', 'schema > a.json')).toBe(
    '\nExamples:\n  npm run sim -- list\n  npm run --silent sim -- schema > a.json\n',
  );
  expect(examples({ PEERSCOPE_COMMAND: 'ps' }, 'schema > a.json')).toBe('\nExample:\n  ps schema > a.json\n');
  expect(commandName({ PEERSCOPE_COMMAND: 'my ps' })).toBe('"my ps"');
});

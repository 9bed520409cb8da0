/** The generated pages say what the code says. `-u` writes them again. */
import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { formatCommandsPage } from '../../../scripts/reference/commands.ts';
import { formatCorrectionsPage } from '../../../scripts/reference/corrections.ts';
import { formatSettingsPage } from '../../../scripts/reference/settings.ts';

const settingsPage = formatSettingsPage([...systems.values()]);

test('the page of commands is up to date', () =>
  expect(formatCommandsPage()).toMatchFileSnapshot('../../../docs/reference/commands.md'));

test('the page of corrections is up to date', () =>
  expect(formatCorrectionsPage()).toMatchFileSnapshot('../../../docs/reference/corrections.md'));

test('the page of settings is up to date', () =>
  expect(settingsPage).toMatchFileSnapshot('../../../docs/reference/settings.md'));

test.each([...systems])('each setting of %s has a row with its values and its meaning', (name, { settings }) => {
  const [, section] = settingsPage.split(new RegExp(`^## ${name}$|^### Variants of ${name}$`, 'm'));
  const described = [...section.matchAll(/^\| `(\w+)` \| (?!any )[^|]+ \| [^|]* \| \S/gm)].map(([, key]) => key);
  expect(described).toEqual(
    Object.keys(settings.shape).filter((key) => !['commissions', 'filesUseLinks'].includes(key)),
  );
});

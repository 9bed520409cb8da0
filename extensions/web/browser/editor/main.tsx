/** Starts the editor with the run in the URL, or with a starter scenario. */

import { createRoot } from 'react-dom/client';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { followTheme } from '../components/theme.tsx';
import { version } from '../hosting.ts';
import { drawInLanguage } from '../language/choice.ts';
import { t } from '../language/t.ts';
import { decodeRun, LinkTooLargeError } from '../link.ts';
import { Assistant } from './assistant.ts';
import { Editor } from './editor.tsx';
import { starterRun } from './starter.ts';
import { latestRun } from './url.ts';

async function start(root: HTMLElement): Promise<void> {
  followTheme();
  const fragment = location.hash.slice(1);
  let isTooLarge = false;
  const refuse = (error: unknown) => {
    isTooLarge = error instanceof LinkTooLargeError;
    return null;
  };
  const run = latestRun() ?? (fragment === '' ? starterRun : await decodeRun(fragment).catch(refuse));
  const page = createRoot(root);
  const props = run === null ? null : { initial: keepScenarioOnly(run), assistant: new Assistant('engine.js') };
  await drawInLanguage(() => {
    document.title = `${t('Write a scenario')} · Peerscope`;
    page.render(props === null ? <UnreadableUrl isTooLarge={isTooLarge} /> : <Editor {...props} />);
  });
}

function UnreadableUrl({ isTooLarge }: { readonly isTooLarge: boolean }) {
  return (
    <p className="failure">
      {isTooLarge
        ? t('This URL has a run that is too large to open.')
        : t('This URL is incomplete, so its scenario cannot be read. Copy it again.')}{' '}
      <a href="edit.html">{t('Or begin with a small scenario.')}</a>
    </p>
  );
}

/** The text is about to change, so the recording, position and fingerprint no longer apply. */
const keepScenarioOnly = (run: RunData): RunData => ({
  ...run,
  engine: version ?? '',
  recording: null,
  event: null,
  fingerprint: null,
});

// Another URL fragment in the same tab is another scenario.
addEventListener('hashchange', () => location.reload());
const root = document.getElementById('root');
if (root !== null) void start(root);

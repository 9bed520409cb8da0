/**
 * Starts the page. The run stands in the page itself, or in its address. So does the worker's code
 * in a file that stands alone; on a site, all pages share one file with it.
 */
import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { FirstFile } from './components/files.tsx';
import { Page } from './components/page.tsx';
import { followGround } from './components/theme.tsx';
import { timeOf } from './format.ts';
import { site, version } from './hosting.ts';
import { drawInLanguage } from './language/choice.ts';
import { t } from './language/t.ts';
import { unpacked } from './link.ts';
import { withAddress } from './play/url.ts';
import { RemoteSession } from './remote.ts';
import type { RunData } from './run-data.ts';

const textOf = (id: string) => document.getElementById(id)?.textContent ?? null;

const engine =
  site === undefined
    ? URL.createObjectURL(new Blob([textOf('engine') ?? ''], { type: 'text/javascript' }))
    : `${site}engine.js`;

/** An address that ends in `#1:43.6` opens the page at that time. */
function goToTimeInAddress(session: RemoteSession): void {
  const timeUs = timeOf(location.hash.slice(1));
  if (timeUs !== null) session.act({ kind: 'goTo', timeUs });
}

/** A link to a lesson that was made on this page. It wins over the page's own run. */
const hasRunInAddress = () => /^#[\w-]{100,}$/.test(location.hash);

async function start(): Promise<void> {
  followGround();
  const element = document.getElementById('root');
  if (element === null) return;
  const root = createRoot(element);
  let content = (): ReactNode => null;
  await drawInLanguage(() => root.render(content()));
  const draw = (next: typeof content) => {
    content = next;
    root.render(content());
  };
  const show = (run: RunData) => {
    const session = new RemoteSession(engine, run);
    draw(() => <Page session={session} />);
    return session;
  };
  const here = textOf('run');
  if (here !== null && !hasRunInAddress()) {
    const session = show(withAddress(JSON.parse(here) as RunData));
    goToTimeInAddress(session);
    addEventListener('hashchange', () => (hasRunInAddress() ? location.reload() : goToTimeInAddress(session)));
    return;
  }
  addEventListener('hashchange', () => location.reload());
  if (location.hash === '') {
    draw(() => <FirstFile engine={version ?? ''} onOpen={show} />);
    return;
  }
  const run = await unpacked(location.hash.slice(1)).catch(() => null);
  if (run !== null) show(withAddress(run));
  else
    draw(() => (
      <p className="waiting">{t('This address is not complete. Copy it again, from its start to its end.')}</p>
    ));
}

start();

/**
 * The picture of a card: a moment of the run that the card leads to. A worker simulates the run
 * when the card comes into view, so the picture cannot go out of date. Simulating at build time
 * would make each start of `web` wait for all lessons.
 */
import { useEffect, useRef, useState } from 'react';
import type { RichText } from '../../../../sim/index.ts';
import { siteUrl } from '../hosting.ts';
import { translateState } from '../language/translate-state.ts';
import { Picture } from '../picture/picture.tsx';
import { layOutView } from '../picture/viewport.ts';
import type { PageState } from '../worker/page-state.ts';
import { WorkerClient } from '../worker-client.ts';
import { fetchRun } from './fetch-run.ts';
import { useIsVisible } from './visibility.ts';

/** The scene is laid out at this size, and scaled to the card. */
const FRAME = { width: 432, height: 324, scale: 1, left: 0, top: 0 };
const MARGIN = 16;
/** Limits how much a small scene is enlarged. */
const MIN_WIDTH = 260;

/** One for all cards. */
let worker: WorkerClient | undefined;

async function simulate(address: string): Promise<PageState> {
  worker ??= new WorkerClient(siteUrl('engine.js'));
  return worker.call({ kind: 'thumbnail', run: await fetchRun(address) });
}

/** @param address of the run's page. */
export function Thumbnail({ address }: { readonly address: string }) {
  const box = useRef<HTMLDivElement>(null);
  const isVisible = useIsVisible(box, '300px');
  // Null if the run cannot be loaded. The card then works without its picture.
  const [page, setPage] = useState<PageState | null>();
  const isRequested = useRef(false);
  useEffect(() => {
    if (!isVisible || isRequested.current) return;
    isRequested.current = true;
    simulate(address).then(setPage, () => setPage(null));
  }, [isVisible, address]);
  return (
    <div className="thumbnail" ref={box} inert aria-busy={page === undefined}>
      {page != null && <Scene page={translateState(page)} />}
    </div>
  );
}

/** Cropped to what is drawn, so that a small scene fills its card too. */
function Scene({ page: whole }: { readonly page: PageState }) {
  const page = { ...whole, scene: { ...whole.scene, facts: whole.scene.facts?.filter(isAboutDamage) ?? [] } };
  const crop = (svg: SVGSVGElement | null) => svg?.setAttribute('viewBox', toViewBox(svg.getBBox()));
  return (
    <svg ref={crop} aria-hidden="true">
      <Picture page={page} view={layOutView(page, FRAME)} onSelect={() => {}} />
    </svg>
  );
}

const isAboutDamage = (fact: RichText) => fact.some((part) => typeof part !== 'string' && part[1] === 'wrong');

function toViewBox({ x, y, width, height }: DOMRect): string {
  const shownWidth = Math.max(MIN_WIDTH, width + 2 * MARGIN);
  return `${x + (width - shownWidth) / 2} ${y - MARGIN} ${shownWidth} ${height + 2 * MARGIN}`;
}

/** Reads the run that another page of the site has embedded. */

import type { RunData } from '../../../../player/recording/run-data.ts';
import { siteUrl } from '../hosting.ts';

/** @throws Error if the page cannot be loaded, or has no run. */
export async function fetchRun(address: string): Promise<RunData> {
  const html = await (await fetch(siteUrl(address))).text();
  const page = new DOMParser().parseFromString(html, 'text/html');
  return JSON.parse(page.getElementById('run')?.textContent ?? '') as RunData;
}

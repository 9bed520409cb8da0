/** Plots as files for a paper: they stand alone, and leave nothing out that a reader needs. */
import { describe, expect, test } from 'vitest';
import { plotFile, plotName } from '../../../cli/study/plot-file.ts';
import { buildPanels } from '../../../sim/study/panels.ts';
import { type Numbers, resultsOf } from '../../support/sim/study-results.ts';

const VARY = 'vary: { nodes: [8, 16], loss: { network.loss: [0%, 5%] } }\nrepeat: 8\n';
const shares = (set: string): Numbers => ({
  values: { 'lookups wrong': set.includes('nodes=8') ? 0 : 0.02, 'lookups judged': 1_000 },
});

describe('a plot as a file', () => {
  const svgOf = (text: string, numbersOf: (set: string, seed: number) => Numbers) => {
    const [panel] = buildPanels(resultsOf(text, numbersOf));
    expect(plotName(panel)).toMatch(/^plot-[a-z-]+\.svg$/);
    return plotFile(panel);
  };

  test('has a legend, titles with units, and needs nothing from elsewhere', () => {
    const svg = svgOf(`${VARY}measure: lookups wrong`, shares);
    for (const text of ['lookups wrong (%)', 'nodes', 'loss 0%', 'loss 5%', 'means with 95 % intervals'])
      expect(svg).toContain(`>${text}</text>`);
    expect(svg).toMatch(/^<svg [^>]*xmlns="http:\/\/www\.w3\.org\/2000\/svg"/);
    expect(svg).toMatch(/^<svg [^>]*viewBox=/);
    expect(svg).not.toMatch(/var\(|currentColor|<style|href=|NaN/);
  });

  test('may have a logarithmic axis, on which 0 has an interval but no dot', () => {
    const dots = (svg: string) => /aria-label="dot"[^>]*>(.*?)<\/g>/s.exec(svg)?.[1].match(/<path|<circle/g)?.length;
    const linear = svgOf(`${VARY}measure: lookups wrong`, shares);
    const log = svgOf(`${VARY}measure: lookups wrong\nplot: { scale: log }`, shares);
    expect([dots(linear), dots(log)]).toEqual([2, 1]);
    expect(log.match(/aria-label="rule"/g)).toHaveLength(2);
    expect(log).toMatch(/>0\.2<\/text>.*>0\.5<\/text>.*>1<\/text>.*>2<\/text>/s);
  });

  test('shows medians if a time did not end', () => {
    const svg = svgOf(`${VARY}measure: convergence time`, (set, seed) =>
      set.includes('nodes=8') || seed === 1
        ? { values: {}, unended: ['convergence time'] }
        : { values: { 'convergence time': 1e6 * seed } },
    );
    expect(svg).toContain('>convergence time (s), median</text>');
    expect(svg.match(/>∞</g)).toHaveLength(2);
  });
});

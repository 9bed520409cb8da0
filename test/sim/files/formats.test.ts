/** One random network, written in each format, gives one run. */
import { expect } from 'vitest';
import { runText } from '../../support/load-text.ts';
import { runs } from '../../support/long.ts';
import { fc, test } from '../../support/property.ts';

const NAMES = ['n0', 'n1', 'n2', 'n3', 'n4'];
const lines = (items, write) => items.map(write).join('\n');

const graphml = (key, writeNode) => (names, links) =>
  `<graphml xmlns:y="http://www.yworks.com/xml/graphml"><key id="k" for="node" ${key}/><key id="d" for="edge" attr.name="delay"/>
  <graph edgedefault="undirected">${lines(names, (name, i) => `<node id="n${i}"><data key="k">${writeNode(name)}</data></node>`)}
  ${lines(links, ([a, b, ms]) => `<edge source="n${a}" target="n${b}"><data key="d">${ms}</data></edge>`)}</graph></graphml>`;

/** A link is two indexes of `names`, and a delay in milliseconds. */
const FORMATS = {
  csv: (names, links) => `from,to,delay\n${lines(links, ([a, b, ms]) => [names[a], names[b], ms].join())}`,
  gml: (names, links) => `graph [\n${lines(names, (name, i) => `node [ id ${i} label "${name}" ]`)}
    ${lines(links, ([a, b, ms]) => `edge [ source ${a} target ${b} delay ${ms} ]`)}\n]`,
  igraph: graphml('attr.name="name"', String),
  yEd: graphml('yfiles.type="nodegraphics"', (name) => `<y:ShapeNode><y:NodeLabel>${name}</y:NodeLabel></y:ShapeNode>`),
};

const delay = fc.integer({ min: 5, max: 90 });
const tree = fc.tuple(...[1, 2, 3, 4].map((node) => fc.tuple(fc.nat(node - 1), fc.constant(node), delay)));

/** The delays along the tree, as a square matrix. */
function toSquare(names, links) {
  const measure = (from, to) => {
    if (from === to) return 0;
    const [parent, , ms] = links[Math.max(from, to) - 1];
    return ms + measure(parent, Math.min(from, to));
  };
  const within = (site) => links.find(([a, b]) => a === site && b === site)[2];
  return `,${names}\n${lines(names, (name, a) => [name, ...names.map((_, b) => measure(a, b) || within(a))].join())}`;
}

function run({ config, ...more }, content = '') {
  const scenario = { system: 'gossip', duration: '3s', config: { t1: '1s', t2: '200ms', ...config }, ...more };
  return runText(JSON.stringify({ ...scenario, ...(content && { data: { net: content } }) })).fingerprint;
}

test.prop([fc.shuffledSubarray(NAMES, { minLength: 5 }), tree], { numRuns: runs(15) })(
  'as a topology',
  (names, links) => {
    const topology = links.map((link) => link.slice(0, 2).map((node) => NAMES.indexOf(names[node]) + 1));
    const expected = run({ nodes: 5, config: { topology } });
    for (const [format, write] of Object.entries(FORMATS))
      expect(run({ nodes: 5, config: { topology: { file: 'net' } } }, write(names, links)), format).toBe(expected);
  },
);

test.prop([tree, delay], { numRuns: runs(15) })('as delays between and within sites', (between, ms) => {
  const sites = ['east', 'west', 'north', 'south', 'centre'];
  const links = [...between, ...sites.map((_, site) => [site, site, ms + site])];
  const scenario = { nodes: 8, network: { matrix: { file: 'net', unit: 'ms' } } };
  const expected = run({ nodes: 8, network: { matrix: { file: 'net', form: 'matrix' } } }, toSquare(sites, links));
  for (const [format, write] of Object.entries(FORMATS))
    expect(run(scenario, write(sites, links)), format).toBe(expected);
});

test('of two links within a site, the faster one counts in either order', () => {
  const scenario = { nodes: 4, network: { matrix: { file: 'net', unit: 'ms' } } };
  const runLoops = (...delays) =>
    run(scenario, FORMATS.gml(['east', 'west'], [[0, 1, 40], ...delays.map((ms) => [0, 0, ms])]));
  expect([runLoops(5, 20), runLoops(20, 5)]).toEqual([runLoops(5), runLoops(5)]);
});

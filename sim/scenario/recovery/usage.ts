/** How to write each section, for errors that have no certain correction. */
import { CONVERGENCE_TIME, listMetrics } from '../../contract/metric-table.ts';
import { propertiesOf } from '../../contract/progress.ts';
import type { System } from '../../contract/system.ts';
import { accepts, type Field, fieldsOf, type Schema, unwrapSchema } from '../errors/fields.ts';
import type { Path } from '../syntax/tree.ts';
import { GAP } from './lines.ts';

/** Valid values of the sections. */
function makeExamples(system: System): Readonly<Record<string, string>> {
  const [name, spec] = clientOperations(system)[0] ?? [];
  const [property] = Object.keys(propertiesOf(system));
  const [verdict = 'aborted'] = Object.keys(system.judge.verdicts);
  return {
    network: '{ latency: { uniform: [ 20ms, 80ms ] }, loss: 1%, bandwidth: 10Mbit/s }',
    churn: '{ joins: 2/min, leaves: 1/min, crashes: 1/min, from: 10s, until: 50s }',
    faults:
      "[ { at: 10s, crash: { nodes: any 2, restart: after 5s } }, { at: 20s, partition: { between: [ '0-2', rest ], for: 10s } }, { rate: 2/min, until: 40s, degrade: { loss: 20%, for: 5s } } ]",
    ...(spec && {
      workload: `[ { ${name}: { rate: 1/s, by: all, from: 10s, until: 50s } } ]`,
      script: `[ { at: 10s, ${name}: { node: any } } ]`,
      expect: `[ { ${property}: always }, { ${property}: stable after 50s }, { ${spec.plural} ${verdict}: { at least: 99% } }, { ${spec.plural} latency: { p99: { at most: 2s } } } ]`,
    }),
  };
}

export function describeUsage(system: System, section: string): readonly string[] {
  return Object.entries(makeExamples(system))
    .filter(([key]) => key === section || (key === 'script' && section === 'workload'))
    .map(([key, example]) => `for example, ${key}: ${example}`);
}

/** The words and maps that a union takes. An error in a map names only the keys of that map. */
export function describeForms(path: Path, schema: Schema): readonly string[] {
  const words = unwrapSchema(schema)
    .flatMap((option) => [...(option._zod.values ?? [])])
    .filter((word) => word !== null);
  const fields = fieldsOf(schema);
  if (words.length === 0 || fields.length === 0) return [];
  const required = fields.filter(([, child]) => !accepts(child, undefined));
  const maps = required.length > 0 ? [formatKeys(required)] : fields.map((field) => formatKeys([field]));
  return [`forms of ${String(path.at(-1))}: ${[...words.filter((word) => word !== 0), ...maps].join(', ')}`];
}

function formatKeys(fields: readonly Field[]): string {
  const keys = fields.map(([key, child]) => `${key}: ${formatKeys(fieldsOf(child))}`);
  return keys.length === 0 ? GAP : `{ ${keys.join(', ')} }`;
}

/** All names for `expect`. */
export function describeExpectations(system: System): readonly string[] {
  return [...describeMetrics(system), `properties: ${Object.keys(propertiesOf(system)).join(', ')}`];
}

/** The metrics of operations are a product, so only its factors are listed. */
export function describeMetrics(system: System): readonly string[] {
  const metrics = listMetrics(system).flatMap((metric) =>
    metric.kind === 'own' || metric.name === CONVERGENCE_TIME ? (metric.label ?? metric.name) : [],
  );
  const plurals = clientOperations(system).map(([name, { plural }]) =>
    plural.startsWith(name) ? plural : `${plural} (${name})`,
  );
  const ends = [...Object.keys(system.judge.verdicts), 'latency'];
  return [
    ...(plurals.length === 0
      ? []
      : [`metrics of operations: one of ${plurals.join(', ')}; then one of ${ends.join(', ')}`]),
    ...(metrics.length === 0 ? [] : [`other metrics: ${metrics.join(', ')}`]),
    'traffic: messages or bytes; then sent per node, or received per node; then optionally per second',
  ];
}

export function describeOperations(system: System): readonly string[] {
  return clientOperations(system).map(([name, { description }]) => `${name}: ${description}`);
}

export function describeVariants({ variants }: System): readonly string[] {
  return Object.entries(variants).map(([name, { description }]) => `${name}: ${description}`);
}

function clientOperations({ operations }: System) {
  return Object.entries(operations).filter(([, spec]) => spec.step !== true);
}

import type { Distribution } from '../../random/distributions.ts';
import type { NetworkSettings } from '../language/network.ts';
import type { NetworkPlan, RegionsPlan } from '../plan.ts';
import { ALL, hasRest } from '../selector.ts';
import { distancesPlan } from './distances.ts';
import type { Draft } from './draft.ts';

export function networkPlan(network: NetworkSettings, draft: Draft): NetworkPlan {
  const { latency, loss, duplicate, bandwidth, local, requests, regions, links, rounds } = network;
  const distances = distancesPlan(network, draft);
  const former = draft.isBefore('0.4.0') ? 'queued' : 'shared';
  const isInstant = (distribution: Distribution) => distribution.kind === 'constant' && distribution.us === 0;
  if (rounds !== undefined && draft.says(['network', 'latency']) && !isInstant(latency)) {
    draft.contradiction(
      ['network', 'latency'],
      'no latency together with `rounds`: in lock-step rounds messages take no time',
    );
  }
  if (regions !== undefined && draft.says(['network', 'latency'])) {
    draft.contradiction(['network', 'latency'], 'no latency together with `regions`, which set it for every pair');
  }
  return {
    latency: distances === null || draft.says(['network', 'latency']) ? latency : { kind: 'constant', us: 0 },
    distances,
    loss,
    bursts: network.bursts ?? null,
    duplicate,
    bandwidth: bandwidth ?? null,
    ...((network.transfers ?? former) === 'queued' ? { transfers: 'queued' } : {}),
    access: [network.access].flat(),
    nat: network.nat ?? null,
    localLatency: local,
    requests: { transport: requests.transport, rtoUs: requests.rto, retries: requests.retries },
    regions: regions === undefined ? null : regionsPlan(regions, draft),
    links,
    roundUs: rounds ?? null,
  };
}

function regionsPlan(regions: NonNullable<NetworkSettings['regions']>, draft: Draft): RegionsPlan {
  const { names, placement, latency } = regions;
  const path = ['network', 'regions'];
  names.forEach((name, index) => {
    if (names.indexOf(name) < index)
      draft.contradiction([...path, 'names', index], 'a name that no earlier region has');
  });
  if (latency.length !== names.length)
    draft.problems.value([...path, 'latency'], `${latency.length} rows`, `${names.length}, one for each region`);
  latency.forEach((row, index) => {
    if (row.length === names.length) return;
    draft.problems.value(
      [...path, 'latency', index],
      `${row.length} latencies`,
      `${names.length}, one for each region`,
    );
  });
  const placed = Object.entries(placement).map(([name, who]) => {
    const here = [...path, 'placement', name];
    const region = names.indexOf(name);
    if (region < 0) draft.problems.name(here, 'region', name, names);
    return { region, who };
  });
  const rests = Object.keys(placement).filter((name) => hasRest(placement[name]));
  if (rests.length > 1) draft.contradiction([...path, 'placement', rests[1]], '`rest` in one region only');
  // The last match wins, so the region with `rest` comes first, as the region of all.
  return {
    names,
    placement: [
      ...placed.filter(({ who }) => hasRest(who)).map(({ region }) => ({ region, who: ALL })),
      ...placed
        .map(({ region, who }) => ({ region, who: who.filter((term) => term.kind !== 'rest') }))
        .filter(({ who }) => who.length > 0),
    ],
    latency,
  };
}

/** Warns about links that stay saturated: once for each setting that limits them. */
import { groupBy, indices, maxOf } from '../../base/collections.ts';
import { counted } from '../../base/format.ts';
import { formatDuration, SECOND } from '../../base/time.ts';
import { formatAdvice, roundUp } from '../../contract/advice.ts';
import type { World } from '../../contract/world.ts';
import type { SaturatedLink } from '../../engine/network/path/saturation.ts';
import type { Simulation } from '../../engine/simulation.ts';
import type { NetworkPlan } from '../../scenario/plan.ts';

/** Requests that time out in the handshake hide a part of the load, so the advice is generous. */
const HEADROOM = 10;

/** @param isHarmed whether results were bad. If not, a link that has recovered is no problem. */
export function saturationWarnings({ saturatedLinks, plan, world, nowUs }: Simulation, isHarmed: boolean): string[] {
  const links = saturatedLinks.filter(
    ({ fromUs, busyUs, freeAtUs }) => isHarmed || (freeAtUs > nowUs && busyUs >= nowUs - fromUs),
  );
  const seconds = (us: number) => formatDuration(Math.round(us / SECOND) * SECOND);
  return [...groupBy(links, (link) => findSetting(link, plan.network))].map(([setting, same]) => {
    const [{ name, bitsPerSecond, fromUs, freeAtUs, maxWaitUs }] = same.sort((a, b) => b.maxWaitUs - a.maxWaitUs);
    const offered = maxOf(same.map((link) => (link.bitsPerSecond * link.busyUs) / (link.untilUs - link.fromUs)));
    const enough = formatBandwidth(roundUp(HEADROOM * offered));
    return [
      `The ${describeLink(name, world)} (${formatBandwidth(bitsPerSecond)}) was saturated from ${seconds(fromUs)} to ${seconds(Math.min(freeAtUs, nowUs))},`,
      `with a queueing delay of up to ${formatDuration(roundUp(maxWaitUs))}.`,
      ...(same.length > 1 ? [`The same happened to ${counted(same.length - 1, 'other link')}.`] : []),
      'It needs less load or more bandwidth.',
      setting === null ? `Try ${enough} in the fault \`degrade\`.` : formatAdvice({ [setting]: enough }),
    ].join(' ');
  });
}

/** The path of its bandwidth in the scenario; null if a fault has set it. */
function findSetting({ name, bitsPerSecond }: SaturatedLink, { access, links, bandwidth }: NetworkPlan): string | null {
  const [direction] = name.split(' ');
  if (direction === 'up' || direction === 'down')
    return `network.access.${access.findLastIndex((each) => each[direction] === bitsPerSecond)}.${direction}`;
  const rule = links.findLastIndex((each) => each.bandwidth === bitsPerSecond);
  if (rule >= 0) return `network.links.${rule}.bandwidth`;
  return bandwidth === bitsPerSecond ? 'network.bandwidth' : null;
}

/** @param name `up 3` or `down 3` with the number of a host, or `1 to 2` with addresses. */
function describeLink(name: string, world: World): string {
  const [first, second, third] = name.split(' ');
  if (second === 'to') return `link from ${world.process(Number(first)).name} to ${world.process(Number(third)).name}`;
  const processes = indices(world.size).map((address) => world.process(address));
  const onHost = [...groupBy(processes, ({ host }) => host).values()][Number(second)];
  return `${first}link of ${onHost.length === 1 ? onHost[0].name : `the host ${onHost[0].host}`}`;
}

function formatBandwidth(bitsPerSecond: number): string {
  if (bitsPerSecond >= 1e6) return `${bitsPerSecond / 1e6}Mbit/s`;
  return bitsPerSecond >= 1e3 ? `${bitsPerSecond / 1e3}kbit/s` : `${bitsPerSecond}bit/s`;
}

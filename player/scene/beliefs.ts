/** For the card of the selected process: what it believes about the others, beside what is so. */
import { type Address, formatNumber, type RichText, type Scene, type World } from '../../sim/index.ts';
import type { ShownScene } from './shown-scene.ts';

type Belief = keyof NonNullable<Scene['beliefs']>;
type Row = NonNullable<Scene['card']>[number];

const TITLES = { dead: 'Thinks dead', suspected: 'Suspects', alive: 'Thinks alive' } as const;
/** In the order of the rows. */
const TRUTHS = ['up, but cut off', 'paused', 'crashed', 'left', 'up'] as const;
const MAX_NAMES = 4;

/** During a partition, the rows come first. Otherwise they follow the card, and leave out whom it rightly takes for alive. */
export function addBeliefs(scene: ShownScene, viewer: Address | null, world: World): ShownScene {
  const { beliefs, card = [], cuts = [] } = scene;
  if (beliefs === undefined || viewer === null || !world.alive(viewer)) return scene;
  const listed = new Set([viewer]);
  const rows = (Object.keys(TITLES) as Belief[]).flatMap((belief) => {
    const others = new Set(beliefs[belief]?.filter((other) => other >= 0 && other < world.size)).difference(listed);
    for (const other of others) listed.add(other);
    const byTruth = Map.groupBy(others, (other) => findTruth(viewer, other, world));
    if (belief === 'alive' && cuts.length === 0) byTruth.delete('up');
    return TRUTHS.filter((truth) => byTruth.has(truth)).map((truth): Row => {
      const names = listNames(byTruth.get(truth) ?? [], world);
      return [TITLES[belief], [...names, ' ', ...rate(belief, truth)]];
    });
  });
  if (rows.length === 0) return scene;
  return { ...scene, card: cuts.length > 0 ? [...rows, ...card] : [...card, ...rows] };
}

function findTruth(viewer: Address, other: Address, world: World): (typeof TRUTHS)[number] {
  const { status } = world.process(other);
  if (status !== 'up') return ({ paused: 'paused', down: 'crashed', gone: 'left' } as const)[status];
  return world.reachable(viewer, other) && world.reachable(other, viewer) ? 'up' : 'up, but cut off';
}

/** A process that is paused or cut off is not dead, and is of no use either. So no belief about it is right. */
function rate(belief: Belief, truth: (typeof TRUTHS)[number]): RichText {
  const isRight = belief === 'alive' ? truth === 'up' : truth === 'crashed' || truth === 'left';
  const tone = isRight ? 'right' : 'wrong';
  return [
    [isRight ? '✓ ' : '✗ ', tone],
    [truth, tone],
  ];
}

function listNames(processes: readonly Address[], world: World): RichText {
  const names = processes.slice(0, MAX_NAMES).map((each) => world.process(each).name);
  const more = processes.length - names.length;
  return [names.join(', '), [more === 0 ? '' : ` +${formatNumber(more)}`, 'quiet']];
}

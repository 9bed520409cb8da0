/** Scenes as earlier versions drew them, for key scripts that click on their nodes. */
import type { Simulation } from '../../sim/index.ts';
import type { ShownScene } from './scene.ts';

const MAX_NODES_WITHOUT_CALLOUTS = 16;

/** Version 0.16.0 counted no keys. Only a large or changing ring without finger tables had callouts. */
export function restoreOldRing(scene: ShownScene, { world, plan }: Simulation, isLesson: boolean): ShownScene {
  if (scene.form !== 'ring') return scene;
  const isSmall = world.size <= MAX_NODES_WITHOUT_CALLOUTS && plan.churn.length === 0;
  return {
    ...scene,
    isToScale: false,
    callouts: isSmall || isLesson || scene.showsAllTables ? undefined : scene.callouts,
    marks: scene.marks.map((node) => ({ ...node, keyCount: undefined })),
  };
}

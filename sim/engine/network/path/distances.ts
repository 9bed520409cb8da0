import type { StreamFamily } from '../../../random/streams.ts';
import type { MatrixPlan, PlanePlan, Selector } from '../../../scenario/plan.ts';
import type { SnapshotOf } from '../../part.ts';
import type { PathModel } from './model.ts';

/**
 * Hosts are points in a square, and the delay between two hosts is their distance. So the triangle
 * inequality holds, as it mostly does on the Internet (Dabek et al. 2004, "Vivaldi").
 */
export class Plane implements PathModel {
  private readonly plan: PlanePlan;
  private readonly random: StreamFamily;
  private points: (readonly [number, number])[] = [];

  constructor(plan: PlanePlan, random: StreamFamily) {
    this.plan = plan;
    this.random = random;
  }

  place(host: number, isIn: (who: Selector) => boolean): void {
    const { sideUs, at } = this.plan;
    const random = this.random.stream(host);
    this.points[host] = at.findLast(({ who }) => isIn(who))?.point ?? [
      random.uniform(0, sideUs),
      random.uniform(0, sideUs),
    ];
  }

  send(from: number, to: number): number {
    const [x, y] = this.points[from];
    const [otherX, otherY] = this.points[to];
    return Math.round(Math.sqrt((x - otherX) * (x - otherX) + (y - otherY) * (y - otherY)));
  }

  snapshot() {
    return this.points.slice();
  }

  restore(points: SnapshotOf<Plane>): void {
    this.points = points.slice();
  }
}

/** Measured delays between hosts. Hosts after the last row begin again with the first one. */
export class Matrix implements PathModel {
  private readonly plan: MatrixPlan;

  constructor(plan: MatrixPlan) {
    this.plan = plan;
  }

  send(from: number, to: number): number {
    const { size, delaysUs, rows } = this.plan;
    return delaysUs[((rows?.[from] ?? from) % size) * size + ((rows?.[to] ?? to) % size)];
  }
}

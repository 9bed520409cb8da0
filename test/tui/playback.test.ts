import { describe, expect, it } from 'vitest';
import { Simulation } from '../../sim/index.ts';
import { isLong } from '../support/long.ts';
import { openDashboard } from '../support/ui/dashboard.ts';
import { livelyPlan, quietPlan } from '../support/ui/plans.ts';

describe('the clock on the wall', () => {
  it('does nothing while nothing moves', () => {
    const { clock, frames } = openDashboard(quietPlan());
    clock.pass(1000);
    expect(frames()).toBe(0);
    expect(clock.isIdle).toBe(true);
  });

  it('plays virtual time at its pace, and shows some fifteen frames a second', () => {
    const { session, clock, frames, press } = openDashboard(quietPlan());
    press('space');
    clock.pass(2000);
    const { simulation } = session.player;
    expect(simulation.nowUs).toBeGreaterThan(1_900_000);
    expect(simulation.nowUs).toBeLessThanOrEqual(2_010_000);
    expect(frames()).toBeGreaterThan(25);
    expect(frames()).toBeLessThan(35);
  });

  it('plays a number of events a second', () => {
    const { session, clock, press } = openDashboard(quietPlan(), { speed: { kind: 'events', perSecond: 4 } });
    const before = session.player.simulation.events;
    press('space');
    clock.pass(5000);
    expect(session.player.simulation.events - before).toBeGreaterThanOrEqual(19);
    expect(session.player.simulation.events - before).toBeLessThanOrEqual(20);
  });

  it('shows as many frames at full speed as before, whatever the rate of events', () => {
    const { dashboard, session, clock, frames } = openDashboard(livelyPlan(), {
      speed: { kind: 'max' },
      playing: true,
    });
    clock.costMs = 1.5;
    session.driver.redraw();
    clock.pass(8000);
    expect(session.player.isAtEnd).toBe(true);
    expect(dashboard.ui.pace.playing).toBe(false);
    expect(dashboard.ui.notice?.text).toBe('This is the end of the run.');
    expect(frames()).toBeGreaterThan(1);
    const bare = new Simulation(livelyPlan());
    bare.run();
    expect(session.player.simulation.fingerprint).toBe(bare.fingerprint);
    // What was played too fast to be heard is there to be read at the end.
    expect(session.getSnapshot().view.entries.length).toBeGreaterThan(300);
  });

  it.runIf(isLong)('answers a key at full speed at once, though frames are few then', () => {
    const drawnAtMs: number[] = [];
    const plan = { ...quietPlan(), durationUs: 1e12 };
    const { dashboard, session, clock } = openDashboard(plan, {
      speed: { kind: 'max' },
      playing: true,
      changed() {
        // A frame is expensive here, so they are rare.
        clock.costMs = 10;
        clock.now();
        clock.costMs = 1;
        drawnAtMs.push(clock.now());
      },
    });
    clock.costMs = 1;
    session.driver.redraw();
    clock.pass(3000);
    const calm = drawnAtMs.filter((ms) => ms > 1000).length;
    expect(calm).toBeGreaterThan(4);
    expect(calm).toBeLessThan(12);
    for (let i = 0; i < 20; i++) {
      clock.pass(137);
      const pressedMs = clock.now();
      dashboard.press('n');
      clock.pass(50);
      expect(drawnAtMs.at(-1)).toBeGreaterThan(pressedMs);
      expect(drawnAtMs.find((ms) => ms > pressedMs)).toBeLessThan(pressedMs + 50);
    }
  });

  it('pauses at full speed with a log to read, and a step back at hand', () => {
    const { session, clock, press } = openDashboard({ ...quietPlan(), durationUs: 1e12 }, { speed: { kind: 'max' } });
    const { player } = session;
    press('space');
    clock.costMs = 1.5;
    clock.pass(600);
    clock.costMs = 0;
    press('space');
    const { event } = player.position;
    expect(event).toBeGreaterThan(10_000);
    expect(player.log.coversFrom(event - 400)).toBe(true);
    const known = player.simulation.fingerprint;
    // The first frame of the pause looks up the messages of the followed request.
    session.getSnapshot();
    let executed = 0;
    const original = player.simulation.runUntil.bind(player.simulation);
    player.simulation.runUntil = (timeUs, atMost) => {
      const done = original(timeUs, atMost);
      executed += done;
      return done;
    };
    press('left');
    expect(player.position.event).toBe(event - 1);
    expect(executed).toBeLessThan(1000);
    press('right');
    expect(player.simulation.fingerprint).toBe(known);
  });

  it('plays backwards to the beginning, and stands', () => {
    const { dashboard, session, clock, press } = openDashboard(quietPlan());
    press('g', '3', 's', 'enter', 'r');
    clock.pass(1000);
    expect(session.player.simulation.nowUs).toBeGreaterThan(1_900_000);
    expect(session.player.simulation.nowUs).toBeLessThan(2_100_000);
    clock.pass(2500);
    expect(session.player.simulation.events).toBe(session.player.firstEvent);
    expect(dashboard.ui.notice?.text).toBe('This is the beginning of the run.');
    expect(dashboard.ui.pace.playing).toBe(false);
  });

  it('does not make up for a time when nothing ran: the machine slept', () => {
    const { session, clock, press } = openDashboard(quietPlan());
    press('space');
    clock.pass(100);
    const before = session.player.simulation.nowUs;
    clock.costMs = 4000;
    clock.now();
    clock.costMs = 0;
    clock.pass(50);
    expect(session.player.simulation.nowUs - before).toBeLessThan(400_000);
  });

  it('answers a key within a slice, however long the way is', () => {
    const { dashboard, session, clock } = openDashboard(livelyPlan());
    clock.costMs = 3;
    dashboard.press('end');
    clock.pass(30);
    expect(session.player.isSeeking).toBe(true);
    dashboard.press('left');
    clock.costMs = 0;
    clock.pass(200);
    expect(session.player.isSeeking).toBe(false);
    expect(session.player.isAtEnd).toBe(false);
  });

  it('draws where a way ends, and counts quick keys from where they lead', () => {
    const drawn: number[] = [];
    const { dashboard, session, clock } = openDashboard(quietPlan(), {
      changed: () => drawn.push(session.player.simulation.events),
    });
    dashboard.press('end');
    clock.pass(3000);
    expect(session.player.isAtEnd).toBe(true);
    expect(drawn.at(-1)).toBe(session.player.simulation.events);
    const end = session.player.simulation.events;
    for (let i = 0; i < 10; i++) dashboard.press('left');
    clock.pass(100);
    expect(session.player.simulation.events).toBe(end - 10);
    for (let i = 0; i < 9; i++) dashboard.press('right');
    dashboard.press('left');
    clock.pass(100);
    expect(drawn.at(-1)).toBe(end - 2);
  });

  it('stands where a machine breaks down, and goes on from before it', () => {
    const plan = quietPlan();
    const { roles } = plan.system;
    const node = roles.node;
    const broken = {
      ...plan,
      system: {
        ...plan.system,
        roles: {
          node: {
            ...node,
            machine: {
              ...node.machine,
              handle: () => {
                throw new Error('a defect');
              },
            },
          },
        },
      },
    };
    const { dashboard, session, clock, screen } = openDashboard(broken);
    dashboard.press('space');
    clock.pass(1000);
    expect(screen()).toContain('a defect');
    expect(clock.isIdle).toBe(true);
    const { events } = session.player.simulation;
    dashboard.press('escape');
    dashboard.press('left');
    clock.pass(100);
    expect(session.player.simulation.events).toBe(events - 1);
  });
});

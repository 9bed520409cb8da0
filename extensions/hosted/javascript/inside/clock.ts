/** The clocks of a process. Code takes no time, and the time zone is UTC. */
/// <reference lib="esnext.temporal" />
import { randomInt } from './random.ts';
import { makeRefusals } from './refusals.ts';

/** What `Date` shows when a run starts: 1 January 2025. */
const EPOCH_MS = Date.UTC(2025, 0, 1);
/** Each reading moves the clock a little, so that two differ, and a loop that waits for it ends. */
const READING_US = 1 / 16;

let nowUs = 0;
let startUs: number | undefined;
let lastReadingUs = 0;
let wallOffsetUs = 0;
/** `hrtime` counts from an arbitrary moment, and programs seed generators with it. */
const bootNs = randomInt(1e14);

export function setClock(atUs: number, offsetUs: number): void {
  startUs ??= atUs;
  nowUs = atUs;
  wallOffsetUs = offsetUs;
}

export const getNowUs = (): number => nowUs;

function readUs(): number {
  lastReadingUs = Math.max(lastReadingUs + READING_US, nowUs);
  return lastReadingUs;
}

const readUptimeUs = () => readUs() - (startUs ?? 0);
const readWallMs = () => EPOCH_MS + Math.floor((readUs() + wallOffsetUs) / 1000);

export const performance = {
  now: () => readUptimeUs() / 1000,
  get timeOrigin() {
    return EPOCH_MS + (startUs ?? 0) / 1000;
  },
  mark() {},
  measure() {},
  clearMarks() {},
  clearMeasures() {},
  markResourceTiming() {},
  clearResourceTimings() {},
  setResourceTimingBufferSize() {},
  onresourcetimingbufferfull: null,
  // Code takes no time, so the loop is always idle.
  eventLoopUtilization: () => ({ idle: 0, active: 0, utilization: 0 }),
  nodeTiming: { name: 'node', entryType: 'node', startTime: 0 },
  toJSON() {
    return { nodeTiming: this.nodeTiming, timeOrigin: this.timeOrigin };
  },
  ...makeRefusals('performance', 'getEntries getEntriesByName getEntriesByType timerify'),
  ...makeRefusals('performance', 'addEventListener dispatchEvent removeEventListener'),
};

const readNs = () => bootNs + Math.round(readUptimeUs() * 1000);

export function hrtime([seconds, nanoseconds] = [0, 0]): [number, number] {
  const ns = readNs() - seconds * 1e9 - nanoseconds;
  return [Math.floor(ns / 1e9), ns % 1e9];
}
hrtime.bigint = () => BigInt(readNs());

export function installDate(): void {
  const NativeDate = Date;
  const { parse, prototype } = Date;
  // Without a zone, a time in ISO format is local.
  const parseUtc = (text: unknown) => parse(String(text).replace(/^\d{4}-\d\d-\d\d[T ][\d:.]+$/, '$&Z'));
  const toTime = (args: unknown[]) => {
    if (args.length === 0) return readWallMs();
    if (args.length > 1) return NativeDate.UTC(...(args as [number, number]));
    return typeof args[0] === 'string' ? parseUtc(args[0]) : args[0];
  };
  Object.assign(NativeDate, { now: readWallMs, parse: parseUtc });
  switchToUtc(prototype);
  globalThis.Date = prototype.constructor = new Proxy(NativeDate, {
    construct: (target, args, subclass) => Reflect.construct(target, [toTime(args)], subclass),
    apply: () => new NativeDate(readWallMs()).toString(),
  });
}

/** A build of Node may lack `Temporal`. */
export function installTemporal(): void {
  if (typeof Temporal === 'undefined') return;
  const instant = () => Temporal.Instant.fromEpochMilliseconds(readWallMs());
  const inZone = (zone: Temporal.TimeZoneLike = 'UTC') => instant().toZonedDateTimeISO(zone);
  Object.assign(Temporal.Now, {
    instant,
    timeZoneId: () => 'UTC',
    zonedDateTimeISO: inZone,
    plainDateTimeISO: (zone?: Temporal.TimeZoneLike) => inZone(zone).toPlainDateTime(),
    plainDateISO: (zone?: Temporal.TimeZoneLike) => inZone(zone).toPlainDate(),
    plainTimeISO: (zone?: Temporal.TimeZoneLike) => inZone(zone).toPlainTime(),
  });
}

function switchToUtc(prototype: Date): void {
  const methods = prototype as unknown as Record<string, unknown>;
  for (const name of Object.getOwnPropertyNames(prototype))
    if (/^[gs]etUTC/.test(name)) methods[name.replace('UTC', '')] = methods[name];
  const format = (pattern: string) =>
    function (this: Date) {
      return this.toUTCString().replace(/^(\w+), (\d+) (\w+) (\S+) (\S+) GMT$/, pattern);
    };
  const time = '$5 GMT+0000 (Coordinated Universal Time)';
  Object.assign(prototype, {
    getYear(this: Date) {
      return this.getUTCFullYear() - 1900;
    },
    getTimezoneOffset: () => 0,
    toDateString: format('$1 $3 $2 $4'),
    toTimeString: format(time),
    toString: format(`$1 $3 $2 $4 ${time}`),
  });
}

/**
 * The locale is en-US and the time zone UTC, whatever the computer has, and a format without a date
 * reads the realm's clock.
 */
import type { AnyFunction } from './outside.ts';

const LOCALE = 'en-US';

/** A class of `Intl`. */
interface Service {
  readonly prototype: object;
  supportedLocalesOf(locales: unknown): string[];
}

/**
 * @returns what completes the arguments `locales` and `options`. V8 would take the computer's
 *   locale if the service supports none of the given ones.
 */
function createDefaults(service: Service): (args: readonly unknown[]) => unknown[] {
  // A comparison in a sort must be fast.
  const known = new Map<unknown, string>([[undefined, LOCALE]]);
  const hasZone = service.prototype === Intl.DateTimeFormat.prototype;
  return ([locales, options]) => {
    const locale = known.get(locales) ?? service.supportedLocalesOf(locales)[0] ?? LOCALE;
    if (typeof locales === 'string') known.set(locales, locale);
    const given = options as Intl.DateTimeFormatOptions | undefined;
    return [locale, hasZone ? { ...given, timeZone: given?.timeZone ?? 'UTC' } : given];
  };
}

function wrap(owner: object, name: string, change: (args: unknown[]) => unknown[]): void {
  const members = owner as Record<string, AnyFunction>;
  members[name] = new Proxy(members[name], {
    apply: (target, self, args) => Reflect.apply(target, self, change(args)),
    construct: (target, args, subclass) => Reflect.construct(target, change(args), subclass),
  });
}

export function fixLocale(): void {
  const services = Intl as unknown as Record<string, Service>;
  const [forNumbers, forDates, forOrder] = [Intl.NumberFormat, Intl.DateTimeFormat, Intl.Collator].map(createDefaults);
  for (const name of Object.getOwnPropertyNames(Intl).filter((name) => 'supportedLocalesOf' in services[name])) {
    wrap(Intl, name, createDefaults(services[name]));
    Object.assign(services[name].prototype, { constructor: services[name] });
  }
  for (const { prototype } of [Number, BigInt]) wrap(prototype, 'toLocaleString', forNumbers);
  for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'])
    wrap(Date.prototype, name, forDates);
  if (typeof Temporal !== 'undefined') {
    const { Instant, PlainDate, PlainDateTime, PlainMonthDay, PlainTime, PlainYearMonth } = Temporal;
    for (const { prototype } of [Instant, PlainDate, PlainDateTime, PlainMonthDay, PlainTime, PlainYearMonth])
      wrap(prototype, 'toLocaleString', forDates);
    // These take no time zone.
    for (const { prototype } of [Temporal.Duration, Temporal.ZonedDateTime])
      wrap(prototype, 'toLocaleString', forNumbers);
  }
  wrap(String.prototype, 'localeCompare', ([other, ...rest]) => [other, ...forOrder(rest)]);
  for (const name of ['toLocaleLowerCase', 'toLocaleUpperCase'])
    wrap(String.prototype, name, ([locales]) => [Intl.getCanonicalLocales(locales as string)[0] ?? LOCALE]);

  const { prototype } = Intl.DateTimeFormat;
  const getFormat = Object.getOwnPropertyDescriptor(prototype, 'format')!.get!;
  wrap(prototype, 'formatToParts', ([date = Date.now()]) => [date]);
  Object.defineProperty(prototype, 'format', {
    get() {
      return (date = Date.now()) => getFormat.call(this)(date);
    },
  });
}

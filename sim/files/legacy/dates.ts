/** Dates and UNIX times in tables, as microseconds since 1970 (UTC). */

const ISO = /^(\d{4})[-/](\d\d?)[-/](\d\d?)/;
/** As German and many other spreadsheets write it. */
const DAY_FIRST = /^(\d\d?)\.(\d\d?)\.(\d{4})/;
const TIME = /^(?:[T ]+(\d\d?):(\d\d)(?::(\d\d(?:[.,]\d+)?))?)?\s*(?:Z|UTC|GMT|([+-])(\d\d):?(\d\d))?$/;

/** `2026-12-24 10:00:00`, `2026-12-24T10:00+01:00`, `24.12.2026 10:00`; null for anything else. */
export function parseDate(text: string): number | null {
  const isDayFirst = DAY_FIRST.test(text);
  const [date, ...parts] = (isDayFirst ? DAY_FIRST : ISO).exec(text) ?? [];
  const time = date === undefined ? null : TIME.exec(text.slice(date.length));
  if (time === null) return null;
  const [year, month, day] = (isDayFirst ? parts.reverse() : parts).map(Number);
  if (month < 1 || month > 12 || day < 1 || daysSinceEpoch(year, month, day) >= daysSinceEpoch(year, month + 1, 1))
    return null;
  const [, hour = 0, minute = 0, second = '0', sign, zoneHours = 0, zoneMinutes = 0] = time;
  const zone = (sign === '-' ? -60 : 60) * (Number(zoneHours) * 60 + Number(zoneMinutes));
  const seconds = Number(hour) * 3_600 + Number(minute) * 60 + Number(second.replace(',', '.')) - zone;
  return daysSinceEpoch(year, month, day) * DAY_US + Math.round(seconds * 1_000_000);
}

const DAY_US = 86_400_000_000;

/** Days since 1970. A year that begins in March has its leap day at the end. */
function daysSinceEpoch(year: number, month: number, day: number): number {
  const years = month > 2 ? year : year - 1;
  const months = month > 2 ? month - 3 : month + 9;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return 365 * years + leapDays + Math.floor((153 * months + 2) / 5) + day - 719_469;
}

/** No run lasts this many seconds, so larger numbers are UNIX times (after 1973). */
const UNIX_SECONDS = 100_000_000;

/** A number of seconds, or of milliseconds, since 1970; null for a smaller number. */
export function parseUnixTime(number: number): number | null {
  if (!(number >= UNIX_SECONDS)) return null;
  return Math.round(number * (number >= 1_000 * UNIX_SECONDS ? 1_000 : 1_000_000));
}

/** `2003-01-01 00:00`, for messages. */
export function dateText(us: number): string {
  const days = Math.floor(us / DAY_US);
  let year = 1970 + Math.floor(days / 366);
  while (daysSinceEpoch(year + 1, 1, 1) <= days) year++;
  let month = 1;
  while (month < 12 && daysSinceEpoch(year, month + 1, 1) <= days) month++;
  const minutes = Math.floor((us - days * DAY_US) / 60_000_000);
  const two = (number: number) => String(number).padStart(2, '0');
  const time = `${two(Math.floor(minutes / 60))}:${two(minutes % 60)}`;
  return `${year}-${two(month)}-${two(days - daysSinceEpoch(year, month, 1) + 1)} ${time}`;
}

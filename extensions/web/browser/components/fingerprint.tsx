import { t } from '../language/t.ts';

/** The hash of all events of a finished run, to compare with that of a report. */
export function Fingerprint({ value }: { readonly value: string }) {
  return <p className="fingerprint">{t('Fingerprint: {value}', { value })}</p>;
}

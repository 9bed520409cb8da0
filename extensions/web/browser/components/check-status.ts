import type { CheckStatus } from '../../../../player/lesson/verdict.ts';
import { t } from '../language/t.ts';

/** The verdict on one expectation, for a lesson's figure and for the editor. */
export function formatCheckStatus(status: CheckStatus, name: string): string {
  switch (status) {
    case 'violated':
      return `✕ ${t('Violated: {name}', { name })}`;
    case 'holds':
      return `✓ ${t('Holds: {name}', { name })}`;
    case 'holds so far':
      return `✓ ${t('Holds so far: {name}', { name })}`;
    case 'symptom':
      return `✕ ${t('Symptom present: {name}', { name })}`;
    case 'no symptom':
      return `✓ ${t('Symptom absent: {name}', { name })}`;
    case 'different':
      return t('Not in this run: {name}', { name });
    case 'undecided':
      return t('Undecided: {name}', { name });
  }
}

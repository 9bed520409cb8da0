/** The size limit of a recording's file. */
import { MAX_DATA_LENGTH } from '../scenario/language/bounds.ts';

/** Enough for a scenario of 1 MiB with its data, and a long session. */
export const MAX_RECORDING_BYTES = 4 * 1_048_576 + MAX_DATA_LENGTH;

export const mebibytes = (bytes: number) => `${Math.round(bytes / 1_048_576)} MiB`;

/** The default size of a message: the headers of a datagram and some fields. */
export const DEFAULT_BYTES = 100;

export const isSize = (bytes: unknown) => typeof bytes === 'number' && bytes >= 0 && bytes < Infinity;

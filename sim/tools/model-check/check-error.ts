/** The scenario cannot be explored; the message says why. */
export class CheckError extends Error {
  override readonly name = 'CheckError';
}

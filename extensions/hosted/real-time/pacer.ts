/**
 * Keeps virtual time in step with the wall clock. After a stall, virtual time does not catch up:
 * clients would time out before their nodes had any time to respond. The time is lost instead,
 * which the processes see as a delay of all messages.
 */
import { formatDuration, MILLISECOND, SECOND } from '../../../sim/base/time.ts';

/** The most that virtual time advances before the processes get a turn. */
const MAX_ADVANCE_US = 25 * MILLISECOND;
/** Programs commonly time out after a second, and a longer delay than this may cause that. */
const MAX_STALL_US = 500 * MILLISECOND;
const MAX_LOST_SHARE = 0.2;

export class Pacer {
  private nowUs = 0;
  private lostUs = 0;
  private longestStallUs = 0;
  /** The wall clock at the last `advance`; null before the first. */
  private wallUs: number | null = null;

  /** @returns the virtual time up to which the run may go now. It is 0 at the first call. */
  advance(wallMs: number): number {
    const wallUs = Math.round(wallMs * MILLISECOND);
    const passedUs = wallUs - (this.wallUs ?? wallUs);
    this.wallUs = wallUs;
    this.nowUs += Math.min(passedUs, MAX_ADVANCE_US);
    this.lostUs += Math.max(passedUs - MAX_ADVANCE_US, 0);
    this.longestStallUs = Math.max(this.longestStallUs, passedUs);
    return this.nowUs;
  }

  /**
   * How the host fell so far behind that the run is no fair test; null if it kept up.
   * @param endUs with the end of the test, only a lag that the rest cannot make up for counts.
   */
  explainLag(endUs = this.nowUs): string | null {
    const format = (us: number) => formatDuration(Math.round(us / MILLISECOND) * MILLISECOND);
    if (this.longestStallUs > MAX_STALL_US) return `no message was delivered for ${format(this.longestStallUs)}`;
    if (this.lostUs <= Math.max(SECOND, MAX_LOST_SHARE * endUs)) return null;
    return `${format(this.nowUs)} of the test took ${format(this.nowUs + this.lostUs)}`;
  }
}

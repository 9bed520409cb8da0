/**
 * Sends a frame only when the UI has drawn the last one. Otherwise frames would queue up on a slow
 * device, and the picture would play on long after Pause.
 */
export class FrameGate {
  private isDrawing = false;
  /** Makes up for the frames that were skipped; null if none was. */
  private catchUp: (() => void) | null = null;

  /** @param again is called in place of `send` as soon as the UI is ready, and offers a new frame. */
  offer(send: () => void, again: () => void): void {
    if (this.isDrawing) {
      this.catchUp = again;
      return;
    }
    this.isDrawing = true;
    send();
  }

  /** The UI has drawn the last frame. */
  release(): void {
    const { catchUp } = this;
    this.isDrawing = false;
    this.catchUp = null;
    catchUp?.();
  }
}

export function nextFrame(_: object, { frames }: { readonly frames: FrameGate }): void {
  frames.release();
}

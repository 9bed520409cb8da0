/** Asks the worker about a scenario: what is wrong in it, what can stand at a place, what a key means. */

import type { Answers, Question } from '../worker/editor/service.ts';
import type { Answer, Request } from '../worker/main.ts';

type Kind = Question['kind'];

/** The loader needs minutes for some scenarios with a million processes. */
const TIMEOUT_MS = 10_000;

export class Assistant {
  private readonly engine: string;
  private worker: Worker;
  /** The worker answers in the order of the questions. */
  private waiting: ((answer: Answer) => void)[] = [];

  /** @param engine the address of the worker's code. */
  constructor(engine: string) {
    this.engine = engine;
    this.worker = this.started();
  }

  ask<K extends Kind>(question: Question & { readonly kind: K }): Promise<Answers[K]> {
    this.worker.postMessage({ kind: 'assist', question } satisfies Request);
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.giveUp(), TIMEOUT_MS);
      this.waiting.push((answer) => {
        clearTimeout(timer);
        if (answer.kind === 'assisted') resolve(answer.answer as Answers[K]);
        else reject(new Error(answer.kind === 'failed' ? answer.text : answer.kind));
      });
    });
  }

  private started(): Worker {
    const worker = new Worker(this.engine);
    worker.onmessage = ({ data }: MessageEvent<Answer>) => this.waiting.shift()?.(data);
    return worker;
  }

  private giveUp(): void {
    this.worker.terminate();
    this.worker = this.started();
    const waiting = this.waiting;
    this.waiting = [];
    for (const answer of waiting) answer({ kind: 'failed', text: 'this scenario is too large for a browser' });
  }
}

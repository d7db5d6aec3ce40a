// SPDX-License-Identifier: Apache-2.0
// Notices what no event tells a page: a customer hears little of others, and nobody of payments.
import { ContractError } from '@vtchain/client';

/** Each is asked again at every look, so a page must not make the list grow. */
const QUESTIONS_MAX = 32;

function textOf(value: unknown): string {
  return JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? `${one}` : one));
}

/** Undefined if the node did not answer, which says nothing about the chain. */
function digestOf(answer: Promise<unknown>): Promise<string | undefined> {
  return answer.then(textOf,
    (error) => (error instanceof ContractError ? error.reason : undefined));
}

/** Remembers a page's latest questions with their answers. */
export class Watch {
  readonly #questions = new Map<string, { ask(): Promise<unknown>; digest?: string }>();
  #isLooking = false;

  async ask<T>(question: unknown[], ask: () => Promise<T>): Promise<T> {
    const [key, answer] = [textOf(question), ask()];
    const digest = await digestOf(answer);
    this.#questions.delete(key);
    this.#questions.set(key, { ask, digest });
    const [oldest] = this.#questions.keys();
    if (this.#questions.size > QUESTIONS_MAX) this.#questions.delete(oldest!);
    return answer;
  }

  /** Asks everything again. Each change counts once, also if the page ignores it. */
  async hasChanged(signal: AbortSignal): Promise<boolean> {
    if (this.#isLooking) return false;
    this.#isLooking = true;
    let isChanged = false;
    for (const [key, known] of [...this.#questions]) {
      const digest = signal.aborted ? undefined : await digestOf(known.ask());
      // The page may have asked again meanwhile, and then has a newer answer.
      if (digest === undefined || this.#questions.get(key) !== known) continue;
      isChanged ||= digest !== known.digest;
      known.digest = digest;
    }
    this.#isLooking = false;
    return isChanged;
  }
}

// SPDX-License-Identifier: Apache-2.0
// The state of a transaction at any step of its trace.

/** An item of `steps` in `tx trace --json`. */
export interface Step {
  step: string;
  depth: number;
  /** What is left. */
  gas: number;
  contract?: string;
  input?: unknown;
  request?: unknown[];
  answer?: unknown;
  old?: unknown;
  error?: unknown;
  outcome?: number;
  output?: unknown;
}

export interface Change {
  contract: string;
  /** The storage's name and the key. */
  slot: string;
  before: unknown;
  after: unknown;
}

const show = (value: unknown) => JSON.stringify(value ?? null);
const showAll = (values: unknown[]) => values.map(show).join(', ');

function slotOf([storage, ...key]: unknown[]): string {
  return key.length > 0 ? `${storage}[${showAll(key)}]` : String(storage);
}

function callOf(parts: unknown): string {
  return Array.isArray(parts) ? `${parts[0]}(${showAll(parts.slice(1))})` : show(parts);
}

function errorOf(error: unknown): string {
  return Array.isArray(error) ? error.filter(Boolean).join(': ') : show(error);
}

export const hasFailed = (step: Step) => Boolean(step.outcome) || step.error !== undefined;

/** What the step did, in the notation of `vtchain tx trace`. */
export function describe({ step, request = [], ...rest }: Step): string {
  if (rest.error !== undefined) return `${showAll(request)}: ${errorOf(rest.error)}`;
  if (rest.input !== undefined) return callOf(rest.input);
  switch (step) {
    case 'end': return rest.outcome ? errorOf(rest.output) : `→ ${show(rest.output)}`;
    case 'get': return `${slotOf(request)} → ${show(rest.answer)}`;
    case 'put':
      return `${slotOf(request.slice(0, -1))}: ${show(rest.old)} → ${show(request.at(-1))}`;
    case 'emit': return callOf(request);
    case 'log': return String(request[0]);
    default: return `${showAll(request)}${rest.answer ? ` → ${show(rest.answer)}` : ''}`;
  }
}

/** The open calls and the storage changes once step `at` is done. A failed call's are undone. */
export function stateAt(steps: readonly Step[], at: number) {
  const frames: { call: Step; firstWrite: number }[] = [];
  const writes: Change[] = [];
  for (const step of steps.slice(0, at + 1)) {
    if (step.step === 'call' && step.contract) {
      frames.push({ call: step, firstWrite: writes.length });
    } else if (step.step === 'end') {
      const frame = frames.pop();
      if (frame && step.outcome) writes.length = frame.firstWrite;
    } else if (step.step === 'put' && step.request && step.error === undefined) {
      const contract = frames.at(-1)?.call.contract ?? '';
      const slot = slotOf(step.request.slice(0, -1));
      writes.push({ contract, slot, before: step.old ?? null, after: step.request.at(-1) });
    }
  }
  const changes = new Map<string, Change>();
  for (const write of writes) {
    const key = `${write.contract} ${write.slot}`;
    changes.set(key, { ...(changes.get(key) ?? write), after: write.after });
  }
  return { calls: frames.map(({ call }) => call), changes: [...changes.values()] };
}

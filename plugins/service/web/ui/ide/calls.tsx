// SPDX-License-Identifier: Apache-2.0
// Calls to contracts through the commands, which hold the keys.
import type { ApiRun } from '@vtchain/client';
import {
  Button, ErrorNotice, formatNumber, JsonValue, Notice, useTask, type FormCall,
} from '../common/index.js';
import { CommandError, run, signing } from './api.js';
import { debug, Located } from './results.js';
import { t } from './strings.js';

/** A call may first have to load its code, which a simulation does not count. */
const LOADING_GAS = 60_000_000;

export interface Sent {
  id: string;
  run: ApiRun;
}

/** The commands read each word by its type, and take a string as it is. */
export function wordsOf(args: readonly unknown[]): string[] {
  return args.map((arg) => typeof arg === 'string' ? arg : JSON.stringify(arg ?? null));
}

/** What a failed command tells of its transaction or its simulation. */
export function sentOf(error: unknown): Partial<Sent> {
  return error instanceof CommandError ? error.details as Partial<Sent> : {};
}

function Outcome({ id, run }: Partial<Sent>) {
  return (
    <Notice tone="good" title={t('result')}>
      <JsonValue value={run?.result} />
      {run?.events.map(({ name, fields }) => <JsonValue value={{ [name ?? '']: fields }} />)}
      <p class="muted small">{t('gasUsed', { gas: formatNumber(run?.gas_used ?? 0) })}</p>
      {id && <Button onClick={() => debug(id)}>{t('stepThrough')}</Button>}
    </Notice>
  );
}

/** A call that would fail is not sent, and only a transaction has a trace. */
function Refusal({ message, send }: { message: string; send?: () => Promise<Sent> }) {
  const task = useTask(async () => {
    const { id } = await send!().catch((error: unknown) => {
      if (sentOf(error).id) return sentOf(error);
      throw error;
    });
    debug(id!);
  });
  return (
    <>
      <Notice tone="danger" title={t('callFails')}>
        <p><Located text={message} /></p>
        {send && <Button isBusy={task.isBusy} onClick={task.run}>{t('sendAnyway')}</Button>}
      </Notice>
      <ErrorNotice error={task.error} />
    </>
  );
}

/** `contract` is an address or a folder. The debugger has no steps for Solidity. */
export async function callByForm(contract: string, call: FormCall, hasTrace: boolean) {
  const { method, args, amount } = call;
  const words = [contract, method.name, ...wordsOf(args)];
  const send = (gas?: string) =>
    run<Sent>('contract call', words, { ...signing(), value: amount, gas });
  try {
    return method.view ? <Outcome run={await run<ApiRun>('contract query', words, signing())} />
      : <Outcome {...await send()} {...!hasTrace && { id: undefined }} />;
  } catch (error) {
    const failed = sentOf(error).run;
    if (!failed?.error) throw error;
    const { name, message, location } = failed.error;
    const gas = String(2 * Number(failed.gas_used) + LOADING_GAS);
    return (
      <Refusal message={[name, message, location].filter(Boolean).join(': ')}
        send={method.view || !hasTrace ? undefined : () => send(gas)} />
    );
  }
}

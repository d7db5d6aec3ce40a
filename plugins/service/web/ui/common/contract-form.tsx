// SPDX-License-Identifier: Apache-2.0
import { InputError, type Interface } from '@vtchain/client';
import type { Method, Unit } from '@vtchain/client/interface';
import { cloneElement, isValidElement } from 'preact';
import { useState } from 'preact/hooks';
import { declaration, inputsOf, isJson, readInputs, type Input } from './contract-input.js';
import { Badge, Button, Field, Form } from './controls.js';
import { language, locale } from './language.js';
import { ErrorNotice, Notice } from './notices.js';
import { readNumber } from './numbers.js';
import { useTask } from './query.js';
import { t } from './strings.js';
import { JsonValue, UserText } from './values.js';
import { Assets, countLabel, DURATIONS, isMoney } from './wording.js';

export interface FormMethod extends Method {
  readonly help?: string;
  readonly payable?: boolean;
  readonly internal?: boolean;
}

export interface FormCall {
  method: FormMethod;
  /** JSON values, as `Contract.view`, `Contract.action` and the API's `args` take them. */
  args: unknown[];
  /** What to send with a payable method, in whole units of the token. */
  amount?: string;
}

interface FormProps {
  description: Interface;
  /** Where the assets of amounts are looked up. A contract that is not deployed has no address. */
  chain: string;
  address?: string;
  caller?: string;
  /** Its result is shown under the form: an element as it is, anything else as a JSON value. */
  onCall: (call: FormCall) => Promise<unknown>;
  /** The button's label for methods that are no views. */
  sendLabel?: string;
}

export function isSolidity(description: Interface): boolean {
  return (description as { language?: string }).language === 'solidity';
}

function choicesOf(description: Interface, type: string): [string, string][] | undefined {
  const base = type.replace(/\?$/, '');
  const choices: [string, string][] | undefined = base === 'bool'
    ? [['false', t('no')], ['true', t('yes')]]
    : declaration(description, base)?.values?.map((value) => [value, value]);
  return choices && base !== type ? [['', t('none')], ...choices] : choices;
}

function unitNote(unit: Unit): string {
  if (isMoney(unit)) return t('unitAmount');
  if (unit.kind === 'count') return countLabel(unit);
  if (unit.kind !== 'duration') return unit.kind === 'time' ? t('unitTime') : '%';
  const [name] = DURATIONS.find(([, ms]) => Number(ms) === unit.ms)!;
  const style = { style: 'unit', unit: name, unitDisplay: 'long' } as const;
  const steps = (2).toLocaleString(locale(), style).replace(/^2\s?/, '');
  return unit.ms === 1 ? t('unitDuration') : t('unitSteps', { steps });
}

function label({ path, type, unit }: Input) {
  const name = unit ? unitNote(unit) : type.replace(/\?$/, '');
  const note = type.endsWith('?') ? `${name}, ${t('optional')}` : name;
  return <>{path.join('.')} <span class="muted small">{note}</span></>;
}

/** The form of one method. Give it a `key` if the method can change. */
export function MethodForm(props: FormProps & { method: FormMethod }) {
  const { description, method, onCall, sendLabel } = props;
  const inputs = inputsOf(description, method.params ?? []);
  const [texts, setTexts] = useState<Record<number, string>>({});
  const [errors, setErrors] = useState<Record<number, string>>({});
  const [amount, setAmount] = useState('');
  const task = useTask(onCall);
  const textOf = ({ type }: Input, i: number) =>
    texts[i] ?? choicesOf(description, type)?.[0]?.[0] ?? '';

  const submit = useTask(async () => {
    const assets = new Assets(props);
    const { args, errors: found } =
      await readInputs(description, inputs, inputs.map(textOf), assets);
    let sent;
    try {
      if (amount.trim()) {
        const token = await assets.named(undefined);
        sent = readNumber(amount, { language: language.value, decimals: token?.decimals });
      }
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      found[inputs.length] = error.message;
    }
    setErrors(found);
    if (Object.keys(found).length === 0) await task.run({ method, args, amount: sent });
  });

  return (
    <Form onSubmit={submit.run}>
      {method.help && <p class="muted"><UserText text={method.help} /></p>}
      {inputs.map((input, i) => (
        <Field label={label(input)} value={textOf(input, i)} error={errors[i]}
          onValue={(text) => setTexts((old) => ({ ...old, [i]: text }))}
          help={input.help && <UserText text={input.help} />}
          options={choicesOf(description, input.type)}
          {...(input.unit?.kind === 'time' && { type: 'datetime-local', step: 1 })}
          rows={isJson(description, input.type.replace(/\?$/, '')) ? 3 : undefined} />
      ))}
      {method.payable && (
        <Field label={t('payment')} value={amount} onValue={setAmount}
          help={t(isSolidity(description) ? 'gasPaymentHelp' : 'paymentHelp')}
          error={errors[inputs.length]} inputMode="decimal" />
      )}
      <div class="row">
        <Button type="submit" variant="primary" isBusy={submit.isBusy}>
          {method.view ? t('view') : sendLabel ?? t('call')}
        </Button>
      </div>
      <ErrorNotice error={submit.error ?? task.error} />
      {task.outcome && <Result value={task.outcome.value} />}
    </Form>
  );
}

function Result({ value }: { value: unknown }) {
  // Preact would not render the same element again when the language changes.
  if (isValidElement(value)) return cloneElement(value);
  if (value === undefined) return <Notice tone="good" title={t('done')} />;
  return <Notice tone="good" title={t('result')}><JsonValue value={value} /></Notice>;
}

/** A form for each method that an account can call. */
export function ContractForms(props: FormProps) {
  const methods = ((props.description.methods ?? []) as FormMethod[])
    .filter(({ name, internal }) => !internal && name !== 'init' && name !== 'migrate');
  if (methods.length === 0) return <p class="empty">{t('noMethods')}</p>;
  return <div>{methods.map((one) => <Fold key={one.name} {...props} method={one} />)}</div>;
}

/** An interface can declare thousands of fields, so a form is made when it is first opened. */
function Fold(props: FormProps & { method: FormMethod }) {
  const [wasOpened, setOpened] = useState(false);
  const { name, view, payable } = props.method;
  return (
    <details class="method" onToggle={() => setOpened(true)}>
      <summary>
        <code>{name}</code> {view && <Badge>{t('readOnly')}</Badge>}
        {payable && <Badge tone="warning">{t('payable')}</Badge>}
      </summary>
      {wasOpened && <MethodForm {...props} />}
    </details>
  );
}

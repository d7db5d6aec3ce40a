import { cell, chain, ContractError, event, map } from 'vtchain';

export class NotFound extends ContractError {}
export class NotHolder extends ContractError {}
export class BadText extends ContractError {}

function checkText(...texts) {
  if (texts.some((text) => text === '' || text.length > 200)) {
    throw new BadText('each text has 1 to 200 characters');
  }
}

// Only the holder of a batch adds to its history, and nobody can change or remove a step.
export default class Trace {
  static types = {
    Batch: { product: 'string', producer: 'address', holder: 'address', steps: 'int32' },
    Step: { place: 'string', note: 'string', by: 'address', to: 'address?', time: 'int' },
  };

  static methods = {
    count: 'view () -> int32',
    get: 'view (id: int32) -> Batch',
    step: 'view (id: int32, number: int32) -> Step',
    register: '(product: string, place: string, note: string) -> int32',
    record: '(id: int32, place: string, note: string, to: address?)',
  };

  lastId = cell('int32');
  batches = map('int32', 'Batch');
  history = map('int32', 'int32', 'Step');

  Recorded = event({ id: 'int32', number: 'int32', holder: 'address' });

  count() {
    return this.lastId.get() ?? 0;
  }

  get(id) {
    const batch = this.batches.get(id);
    if (!batch) throw new NotFound(`there is no batch ${id}`);
    return batch;
  }

  step(id, number) {
    const step = this.history.get(id, number);
    if (!step) throw new NotFound(`batch ${id} has no step ${number}`);
    return step;
  }

  register(product, place, note) {
    checkText(product);
    const id = this.count() + 1;
    this.lastId.set(id);
    this.batches.set(id, { product, producer: chain.caller, holder: chain.caller, steps: 0 });
    this.record(id, place, note);
    return id;
  }

  // With `to`, the step also hands the batch over.
  record(id, place, note, to) {
    const batch = this.get(id);
    if (batch.holder !== chain.caller) throw new NotHolder('only its holder can add to a batch');
    checkText(place, note);
    const number = ++batch.steps;
    batch.holder = to ?? batch.holder;
    this.history.set(id, number, { place, note, by: chain.caller, to, time: chain.time });
    this.Recorded.emit({ id, number, holder: batch.holder });
  }
}

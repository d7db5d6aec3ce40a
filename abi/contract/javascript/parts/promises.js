// SPDX-License-Identifier: Apache-2.0
//
// Promises and async functions whose jobs the SDK runs itself, in the order
// that ECMAScript prescribes. async.awk has turned async functions into
// generators. A call ends when no job is left.
import { hasJobs, loader, running } from 'vtchain';

const { queueMicrotask: queueNativeJob, vt$ } = globalThis;
const [PENDING, FULFILLED, REJECTED] = ['pending', 'fulfilled', 'rejected'];

let jobs = [];
// The rejected promises that have no handler yet, with their reasons.
const unhandled = new Map();
// The reactions that the source has registered and that have not run yet.
const waiting = new Set();

function runJobs() {
  while (jobs.length > 0) {
    const batch = jobs;
    jobs = [];
    for (let i = 0; i < batch.length; i++) batch[i]();
  }
}

function queueJob(job) {
  if (jobs.push(job) > 1) return;
  // While the code is loaded, the engine runs the interpreter's own jobs.
  if (!running) queueNativeJob(runJobs);
  else if (!hasJobs) loader.expectJobs();
}

const isFunction = (value) => typeof value === 'function';

// react(promise, onValue, onError, code) is `then` without a new promise. If
// `code` is a function, the call fails at its place unless the promise settles.
let react;
let stateOf;

class Promise {
  #state = PENDING;
  #result;
  #reactions = [];

  constructor(executor) {
    if (!isFunction(executor)) throw new TypeError(`Promise resolver ${executor} is not a function`);
    this.#start(executor);
  }

  #start(executor) {
    let isResolved = false;
    const reject = (reason) => {
      if (isResolved) return;
      isResolved = true;
      this.#settle(REJECTED, reason);
    };
    try {
      executor((value) => {
        if (isResolved) return;
        isResolved = true;
        this.#resolve(value);
      }, reject);
    } catch (error) {
      reject(error);
    }
  }

  #resolve(value) {
    let then;
    try {
      if (value === this) throw new TypeError('Chaining cycle detected for promise #<Promise>');
      if (Object(value) === value) ({ then } = value);
    } catch (error) {
      this.#settle(REJECTED, error);
      return;
    }
    if (isFunction(then)) queueJob(() => this.#start((resolve, reject) => then.call(value, resolve, reject)));
    else this.#settle(FULFILLED, value);
  }

  #settle(state, result) {
    this.#state = state;
    this.#result = result;
    if (state === REJECTED) {
      vt$.caught?.(result);
      if (this.#reactions.length === 0) unhandled.set(this, result);
      if (!hasJobs) loader.expectJobs();
    }
    for (const reaction of this.#reactions.splice(0)) this.#notify(reaction);
  }

  #notify(reaction) {
    waiting.delete(reaction);
    queueJob(() => reaction[this.#state](this.#result));
  }

  static {
    stateOf = (promise) => [promise.#state, promise.#result];
    react = (promise, fulfilled, rejected, code) => {
      const reaction = { fulfilled, rejected, code };
      if (promise.#state === PENDING) {
        promise.#reactions.push(reaction);
        if (running && code?.fileName === 'contract.js') waiting.add(reaction);
        if (running && !hasJobs) loader.expectJobs();
      } else {
        unhandled.delete(promise);
        promise.#notify(reaction);
      }
    };
  }

  then(onValue, onError) {
    return new this.constructor((resolve, reject) => {
      const through = (handler, pass) => (!isFunction(handler) ? pass : (result) => {
        try {
          resolve(handler(result));
        } catch (error) {
          reject(error);
        }
      });
      react(this, through(onValue, resolve), through(onError, reject), onValue);
    });
  }

  catch(onError) {
    return this.then(undefined, onError);
  }

  finally(action) {
    if (!isFunction(action)) return this.then();
    return this.then(
      (value) => Promise.resolve(action()).then(() => value),
      (error) => Promise.resolve(action()).then(() => { throw error; }),
    );
  }

  static resolve(value) {
    return Object(value) === value && #state in value && value.constructor === this
      ? value
      : new this((resolve) => resolve(value));
  }

  static reject(reason) {
    return new this((_, reject) => reject(reason));
  }

  static try(action, ...args) {
    return new this((resolve) => resolve(action(...args)));
  }

  static withResolvers() {
    let ends;
    const promise = new this((resolve, reject) => { ends = { resolve, reject }; });
    return { promise, ...ends };
  }

  static race(items) {
    return new this((resolve, reject) => {
      for (const item of items) this.resolve(item).then(resolve, reject);
    });
  }

  static all(items) {
    return new this((resolve, reject) => gather(this, items, resolve, (keep) => [keep, reject]));
  }

  static allSettled(items) {
    return new this((resolve) => gather(this, items, resolve, (keep) => [
      (value) => keep({ status: FULFILLED, value }),
      (reason) => keep({ status: REJECTED, reason }),
    ]));
  }

  static any(items) {
    return new this((resolve, reject) => gather(
      this, items,
      (errors) => reject(new AggregateError(errors, 'All promises were rejected')),
      (keep) => [resolve, keep],
    ));
  }
}
Object.defineProperty(Promise.prototype, Symbol.toStringTag, { value: 'Promise', configurable: true });

// Calls `finish` with a list, once the handlers of each item have kept a result.
function gather(type, items, finish, handlers) {
  const results = [];
  let left = 1;
  for (const item of items) {
    const index = results.push(undefined) - 1;
    left++;
    type.resolve(item).then(...handlers((result) => {
      results[index] = result;
      if (--left === 0) finish(results);
    }));
  }
  if (--left === 0) finish(results);
}

// ---- Async functions ----

// What a rewritten function yields for `await`, and for an item of `yield*`.
class Awaited {
  constructor(value) { this.value = value; }
}
class Passed {
  constructor(value) { this.value = value; }
}

// Resumes a generator until it yields something that is not awaited, or ends.
function resume(task, how, sent) {
  let step;
  try {
    step = task.generator[how](sent);
  } catch (error) {
    task.fail(error);
    return;
  }
  if (step.value instanceof Awaited) wait(task, step.value.value, (value) => resume(task, 'next', value));
  else task.finish(step);
}

function wait(task, value, onValue, onError = (error) => resume(task, 'throw', error)) {
  react(Promise.resolve(value), onValue, onError, task.code);
}

const run = (self, args, code) => new Promise((resolve, fail) => {
  resume({ code, generator: code.apply(self, args), fail, finish: (step) => resolve(step.value) }, 'next');
});

class AsyncGenerator {
  #task;
  #requests = [];

  constructor(self, args, code) {
    const fail = (error) => this.#answer('reject', error);
    const give = (value, done) => this.#answer('resolve', { value, done });
    const finish = ({ value, done }) => {
      if (value instanceof Passed) give(value.value, false);
      else if (done && (value === undefined || this.#requests[0].how === 'return')) give(value, true);
      else wait(this.#task, value, (result) => give(result, done), done ? fail : undefined);
    };
    this.#task = { code, generator: code.apply(self, args), fail, finish };
  }

  #ask(how, sent) {
    return new Promise((resolve, reject) => {
      if (this.#requests.push({ how, sent, resolve, reject }) === 1) this.#serve();
    });
  }

  #serve() {
    const { how, sent } = this.#requests[0];
    if (how === 'return') wait(this.#task, sent, (value) => resume(this.#task, how, value));
    else resume(this.#task, how, sent);
  }

  #answer(how, result) {
    this.#requests.shift()[how](result);
    if (this.#requests.length > 0) this.#serve();
  }

  next(value) { return this.#ask('next', value); }
  return(value) { return this.#ask('return', value); }
  throw(error) { return this.#ask('throw', error); }
  [Symbol.asyncIterator]() { return this; }
  get [Symbol.toStringTag]() { return 'AsyncGenerator'; }
}

// The state of `for await`.
class Loop {
  isOpen = false;
  hasFailed = false;

  constructor(source) {
    this.isAsync = Boolean(source[Symbol.asyncIterator]);
    this.iterator = source[this.isAsync ? Symbol.asyncIterator : Symbol.iterator]();
  }

  ask(how, ...sent) {
    const step = this.iterator[how](...sent);
    return new Awaited(this.isAsync ? step : Promise.resolve(step.value).then((value) => ({ value, done: step.done })));
  }

  * step(how = 'next', ...sent) {
    this.isOpen = false;
    const step = yield this.ask(how, ...sent);
    this.value = step.value;
    return (this.isOpen = !step.done);
  }

  fail() {
    this.hasFailed = true;
  }

  * close() {
    try {
      if (this.isOpen && this.iterator.return) yield this.ask('return');
    } catch (error) {
      if (!this.hasFailed) throw error;
    }
  }
}

function* delegate(source) {
  const loop = new Loop(source);
  try {
    for (let step = loop.step(); yield* step;) {
      try {
        step = loop.step('next', yield new Passed(loop.value));
      } catch (error) {
        if (!loop.iterator.throw) throw error;
        step = loop.step('throw', error);
      }
    }
    return loop.value;
  } finally {
    yield* loop.close();
  }
}

Object.assign(vt$, {
  run,
  delegate,
  stateOf,
  same: (value) => value,
  wait: (value) => new Awaited(value),
  loop: (source) => new Loop(source),
  iterate: (self, args, code) => new AsyncGenerator(self, args, code),
  parent: (read) => new Proxy({}, { get: (_, key) => read(key) }),
});

globalThis.Promise = Promise;
delete globalThis.AsyncDisposableStack;
globalThis.queueMicrotask = (job) => { Promise.resolve().then(() => { job(); }); };
Array.fromAsync = (source, change) => run(undefined, [], function* () {
  const items = [];
  const loop = new Loop(source[Symbol.asyncIterator] || source[Symbol.iterator] ? source : Array.from(source));
  while (yield* loop.step()) items.push(change ? yield new Awaited(change(loop.value, items.length)) : loop.value);
  return items;
});

// ---- Calls ----

function neverSettles(code) {
  const error = new Error('this waits for a promise that never settles, so its work would be lost');
  return Object.assign(error, { name: 'UnsettledPromise', declaredAt: code && loader.place(code.lineNumber) });
}

loader.settle = (result) => {
  const promise = isFunction(result?.then) ? Promise.resolve(result) : undefined;
  runJobs();
  const { 0: state, 1: value } = promise ? stateOf(promise) : [FULFILLED, result];
  if (state === REJECTED) throw value;
  if (unhandled.size > 0) throw unhandled.values().next().value;
  if (state === PENDING || waiting.size > 0) throw neverSettles(waiting.values().next().value?.code);
  if (value instanceof AsyncGenerator) throw new TypeError('a public method cannot be a generator. Return an array.');
  return value;
};

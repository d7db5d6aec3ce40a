// SPDX-License-Identifier: Apache-2.0
// Runs a soljson.js once, in the sandbox compiler.html. The answer is null if it is no compiler.

/** It follows the compiler's text in a worker, where a long compilation does not stop the page. */
const DRIVER = `
;onmessage = ({ data }) => postMessage({
  version: Module.cwrap('solidity_version', 'string', [])(),
  output: Module.cwrap('solidity_compile', 'string', ['string', 'number', 'number'])(data, 0, 0),
});`;

addEventListener('message', ({ data, ports: [port] }) => {
  const { compiler, input } = data as { compiler: Blob; input: string };
  const script = new Blob([compiler, DRIVER], { type: 'text/javascript' });
  const worker = new Worker(URL.createObjectURL(script));
  worker.onmessage = (answer) => port!.postMessage(answer.data);
  worker.onerror = () => port!.postMessage(null);
  worker.postMessage(input);
}, { once: true });

// Publishing adds app.json, which has the chain and the contracts' addresses.
const app = await (await fetch('app.json')).json();
const { address } = app.contracts.counter;

async function view(method) {
  const params = { chain: app.chain, address, method };
  const response = await fetch('rpc', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'contract.ask', params }),
  });
  const { result, error } = await response.json();
  if (error ?? result.error) throw new Error((error ?? result.error).message);
  return result.result;
}

function show(selector, text) {
  document.querySelector(selector).textContent = text;
}

async function refresh() {
  try {
    show('#count', await view('get'));
    show('#error', '');
  } catch (error) {
    show('#error', error.message);
  }
  setTimeout(refresh, 1000);
}

document.title = app.title;
show('h1', app.title);
show('#command', `vtchain contract call ${address} add 1 --chain ${app.chain}`);
await refresh();

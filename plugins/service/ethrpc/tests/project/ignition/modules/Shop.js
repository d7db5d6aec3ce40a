// SPDX-License-Identifier: Apache-2.0
//
// Hardhat Ignition deploys the token behind a proxy, pays with it, and upgrades it.
import { buildModule } from '@nomicfoundation/hardhat-ignition/modules';

export default buildModule('Shop', (m) => {
  const first = m.contract('Points', [1], { id: 'First' });
  const second = m.contract('Points', [2], { id: 'Second' });
  const proxy = m.contract('ERC1967Proxy', [first, m.encodeFunctionCall(first, 'initialize', [m.getAccount(0)])]);
  const points = m.contractAt('Points', proxy);
  m.call(points, 'transfer', [m.getAccount(1), 7n]);
  m.call(points, 'upgradeToAndCall', [second, '0x']);
  return { points };
});

// SPDX-License-Identifier: Apache-2.0
import { resolve } from 'node:path';
import ethers from '@nomicfoundation/hardhat-ethers';
import ignition from '@nomicfoundation/hardhat-ignition';
import { MNEMONIC } from './common.js';

export default {
  plugins: [ethers, ignition],
  solidity: {
    version: '0.8.39',
    path: resolve('node_modules/solc/soljson.js'),
    npmFilesToBuild: ['@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol'],
  },
  networks: { vtchain: { type: 'http', url: process.env.ETH_RPC_URL, accounts: { mnemonic: MNEMONIC } } },
};

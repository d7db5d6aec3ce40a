// SPDX-License-Identifier: Apache-2.0
//
// A script for `hardhat run` that upgrades the token at $POINTS.
import assert from 'node:assert/strict';
import { network } from 'hardhat';

const { ethers } = await network.create();
const [owner, stranger] = await ethers.getSigners();
const points = await ethers.getContractAt('Points', process.env.POINTS);
const code = await (await ethers.deployContract('Points', [3])).waitForDeployment();

await (await owner.sendTransaction({ to: stranger, value: ethers.parseEther('100') })).wait();
await assert.rejects(points.connect(stranger).upgradeToAndCall(code, '0x'), (error) => {
  assert.ok(error.data, error);
  assert.equal(points.interface.parseError(error.data).name, 'OwnableUnauthorizedAccount');
  return true;
});
await (await points.upgradeToAndCall(code, '0x')).wait();
assert.equal(await points.VERSION(), 3n);

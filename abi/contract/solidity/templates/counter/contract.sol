// SPDX-License-Identifier: Apache-2.0
// Run `npm install` in this folder first.
pragma solidity ^0.8.24;

/// A number that anybody can add to.
contract Counter {
    int64 private count;

    event Added(address indexed by, int64 amount);

    function add(int64 amount) external returns (int64) {
        count += amount;
        emit Added(msg.sender, amount);
        return count;
    }

    function get() external view returns (int64) {
        return count;
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

struct Item {
    address owner;
    uint256 price;
    string note;
    bytes4 tag;
}

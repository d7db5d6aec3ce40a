// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

// import "nothing.sol";
import {Item} from "./parts/Types.sol";

/// It has each kind of value, event and error.
contract Store {
    address public immutable OWNER;
    Item[] private items;

    event Listed(string indexed note, address indexed owner, uint256 price);

    error NotOwner(address caller);

    constructor(uint8 limit) payable {
        require(limit < 100, "the limit is too high");
        OWNER = msg.sender;
    }

    function list(Item calldata item) external returns (uint256) {
        if (msg.sender != OWNER) revert NotOwner(msg.sender);
        items.push(item);
        emit Listed(item.note, item.owner, item.price);
        return items.length;
    }

    function pay() external payable returns (uint256) {
        return msg.value;
    }

    function all() external view returns (Item[] memory) {
        return items;
    }

    function divide(int256 a, int256 b) external pure returns (int256 quotient, int256 rest) {
        return (a / b, a % b);
    }

    function sum(uint16[2] calldata pair) external pure returns (uint16) {
        return pair[0] + pair[1];
    }

    function sum(uint16 a, uint16 b, uint16 c) external pure returns (uint16) {
        return a + b + c;
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

/// @notice Computations for bench.mjs. Each takes a size and returns a checksum.
contract Kernels {
    uint256 private constant PRIME = 2 ** 256 - 2 ** 32 - 977;
    uint256 private constant ONE = 1e18;

    function sieve(uint256 size) external pure returns (uint256 count) {
        bytes memory composite = new bytes(size);
        for (uint256 i = 2; i < size; ++i) {
            if (composite[i] == 0) {
                ++count;
                for (uint256 j = i * i; j < size; j += i) {
                    composite[j] = 0x01;
                }
            }
        }
    }

    function sort(uint256 size) external pure returns (uint256) {
        uint256[] memory list = new uint256[](size);
        uint256 state = 1;
        for (uint256 i = 0; i < size; ++i) {
            state = (state * 48271) % 2147483647;
            uint256 j = i;
            for (; j > 0 && list[j - 1] > state; --j) {
                list[j] = list[j - 1];
            }
            list[j] = state;
        }
        return list[size / 2];
    }

    function fibonacci(uint256 size) public pure returns (uint256) {
        return size < 2 ? size : fibonacci(size - 1) + fibonacci(size - 2);
    }

    function hashes(uint256 size) external pure returns (uint256 hash) {
        for (uint256 i = 0; i < size; ++i) {
            hash = uint256(keccak256(abi.encode(hash, i)));
        }
    }

    function field(uint256 size) external pure returns (uint256 x) {
        x = PRIME / 3;
        for (uint256 i = 0; i < size; ++i) {
            x = addmod(mulmod(mulmod(x, x, PRIME), x, PRIME), i, PRIME);
        }
    }

    function roots(uint256 size) external pure returns (uint256 sum) {
        for (uint256 i = 1; i < size; ++i) {
            uint256 square = i * ONE * ONE;
            uint256 root = i * ONE;
            for (uint256 step = 0; step < 12; ++step) {
                root = (root + square / root) / 2;
            }
            sum += root;
        }
    }
}

/// @notice The ordinary workload.
contract Token {
    mapping(address => uint256) public balanceOf;

    event Transfer(address indexed from, address indexed to, uint256 value);

    function mint(address to, uint256 value) external {
        balanceOf[to] += value;
    }

    function transfer(address to, uint256 value) external returns (bool) {
        balanceOf[msg.sender] -= value;
        balanceOf[to] += value;
        emit Transfer(msg.sender, to, value);
        return true;
    }
}

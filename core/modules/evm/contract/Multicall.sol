// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

/// @title Several calls in one, with the interface of Multicall3
/// @notice It is predeployed where Ethereum's tools expect Multicall3. Its bytes are a consensus
/// rule.
/// @dev Only aggregate3Value is payable, because nobody could spend what the others were given.
contract Multicall {
    struct Call {
        address target;
        bytes callData;
    }

    struct Call3 {
        address target;
        bool allowFailure;
        bytes callData;
    }

    struct Call3Value {
        address target;
        bool allowFailure;
        uint256 value;
        bytes callData;
    }

    struct Result {
        bool success;
        bytes returnData;
    }

    function aggregate(Call[] calldata calls) external returns (uint256, bytes[] memory outputs) {
        outputs = new bytes[](calls.length);
        for (uint256 i; i < calls.length; ++i) {
            outputs[i] = forward(calls[i].target, 0, calls[i].callData, false).returnData;
        }
        return (block.number, outputs);
    }

    function aggregate3(Call3[] calldata calls) external returns (Result[] memory results) {
        results = new Result[](calls.length);
        for (uint256 i; i < calls.length; ++i) {
            results[i] = forward(calls[i].target, 0, calls[i].callData, calls[i].allowFailure);
        }
    }

    /// @dev The value of a call that has failed goes back to the sender.
    function aggregate3Value(Call3Value[] calldata calls)
        external
        payable
        returns (Result[] memory results)
    {
        uint256 total;
        for (uint256 i; i < calls.length; ++i) total += calls[i].value;
        require(total == msg.value, "Multicall3: value mismatch");

        uint256 unspent;
        results = new Result[](calls.length);
        for (uint256 i; i < calls.length; ++i) {
            Call3Value calldata item = calls[i];
            results[i] = forward(item.target, item.value, item.callData, item.allowFailure);
            if (!results[i].success) unspent += item.value;
        }
        if (unspent > 0) forward(msg.sender, unspent, msg.data[:0], false);
    }

    function blockAndAggregate(Call[] calldata calls)
        external
        returns (uint256, bytes32, Result[] memory)
    {
        return tryBlockAndAggregate(true, calls);
    }

    function getBasefee() external view returns (uint256) {
        return block.basefee;
    }

    function getBlockHash(uint256 number) external view returns (bytes32) {
        return blockhash(number);
    }

    function getBlockNumber() external view returns (uint256) {
        return block.number;
    }

    function getChainId() external view returns (uint256) {
        return block.chainid;
    }

    function getCurrentBlockCoinbase() external view returns (address) {
        return block.coinbase;
    }

    function getCurrentBlockDifficulty() external view returns (uint256) {
        return block.prevrandao;
    }

    function getCurrentBlockGasLimit() external view returns (uint256) {
        return block.gaslimit;
    }

    function getCurrentBlockTimestamp() external view returns (uint256) {
        return block.timestamp;
    }

    function getEthBalance(address account) external view returns (uint256) {
        return account.balance;
    }

    function getLastBlockHash() external view returns (bytes32) {
        return blockhash(block.number - 1);
    }

    function tryAggregate(bool requireSuccess, Call[] calldata calls)
        public
        returns (Result[] memory results)
    {
        results = new Result[](calls.length);
        for (uint256 i; i < calls.length; ++i) {
            results[i] = forward(calls[i].target, 0, calls[i].callData, !requireSuccess);
        }
    }

    /// @dev The running block has no hash yet, so that result is zero on every network.
    function tryBlockAndAggregate(bool requireSuccess, Call[] calldata calls)
        public
        returns (uint256, bytes32, Result[] memory)
    {
        return (block.number, 0, tryAggregate(requireSuccess, calls));
    }

    function forward(address target, uint256 value, bytes calldata input, bool mayFail)
        private
        returns (Result memory result)
    {
        (result.success, result.returnData) = target.call{value: value}(input);
        require(result.success || mayFail, "Multicall3: call failed");
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {TransientSlot} from "@openzeppelin/contracts/utils/TransientSlot.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Vault} from "./Vault.sol";

/// The code of a plain address while it is collected. It stays until the transaction ends, and
/// then the account is deleted with whatever ETH it has (EIP-6780). So it has no `receive`: a later
/// payment in that transaction reverts, where an address without code would burn it.
contract Collector {
    address public immutable VAULT = msg.sender;

    modifier onlyVault() {
        require(msg.sender == VAULT); // solhint-disable-line reason-string
        _;
    }

    function handOver(IERC20 token, uint256 amount) external onlyVault {
        SafeERC20.safeTransfer(token, msg.sender, amount);
    }

    function close() external onlyVault {
        selfdestruct(payable(msg.sender)); // solhint-disable-line avoid-suicide
    }
}

/// A vault that also gives each slot a plain address, which takes any transfer because it has no
/// code between collections. It counts its events, so that a reader can tell if it has them all.
contract CollectingVault is Vault {
    uint256 private constant SLOT_GAS = 600_000;
    uint256 private constant BALANCE_GAS = 100_000;
    uint256 private constant CALL_GAS = 10_000; // to make a call
    uint256 private constant PROXY_SIZE = 45; // EIP-1167

    address private collector; // the first contract that the vault creates
    uint40[] private eventBlocks; // the block of each event, in order

    modifier logsEvent() override {
        countEvent();
        _;
    }

    /// A collector refuses ETH, so a sender could otherwise make a payout to it fail for good.
    modifier paysOut() override {
        Payout memory payout = abi.decode(msg.data[4:], (Payout));
        require(payout.token != address(0) || !isCollector(payout.to), "being collected");
        _;
    }

    constructor(uint256 threshold_, address[] memory signers_) Vault(threshold_, signers_) {
        collector = address(new Collector());
    }

    /// Calls `collectSlot` for each slot, and tells which had funds that moved. A slot that
    /// reverts or uses up its gas does not stop the others.
    function collect(uint32[] calldata slots, address token)
        external
        returns (bool[] memory moved)
    {
        moved = new bool[](slots.length);
        for (uint256 i = 0; i < slots.length; i++) {
            // Otherwise the least gas with which this succeeds would be one that collects nothing.
            require(gasleft() >= SLOT_GAS * 64 / 63 + CALL_GAS, "too little gas");
            try this.collectSlot{gas: SLOT_GAS}(slots[i], token) returns (bool hasMoved) {
                moved[i] = hasMoved;
            } catch {} // solhint-disable-line no-empty-blocks
        }
    }

    /// Moves a plain address's funds into the vault, and logs them as a deposit. Its ETH comes
    /// along with a token, as a deposit of its own. Anybody may call it, with any amount of gas.
    function collectSlot(uint32 slot, address token) external nonReentrant returns (bool) {
        address plain = plainAddress(slot);
        uint256 amount = token == address(0) ? plain.balance : IERC20(token).balanceOf(plain);
        if (amount == 0) {
            return false;
        }
        // It has code only if this transaction has collected it before.
        if (plain.code.length == 0) {
            Clones.cloneDeterministic(collector, bytes32(uint256(slot)));
            TransientSlot.tstore(collectedFlag(plain), true);
        }
        if (token != address(0)) {
            amount = Math.min(amount, type(uint128).max);
            logDeposit(slot, token, takeToken(Collector(plain), IERC20(token), amount));
        }
        uint256 value = plain.balance;
        Collector(plain).close();
        if (value > 0) {
            logDeposit(slot, address(0), value);
        }
        return true;
    }

    /// What the slots' plain addresses hold. A token that does not answer counts as 0.
    function uncollected(uint32[] calldata slots, address token)
        external
        view
        returns (uint256[] memory amounts)
    {
        amounts = new uint256[](slots.length);
        for (uint256 i = 0; i < slots.length; i++) {
            address plain = plainAddress(slots[i]);
            amounts[i] = token == address(0) ? plain.balance : balanceOrZero(token, plain);
        }
    }

    /// How many events the blocks after `height` have, up to and including `until`, as the block
    /// `newest` knows them.
    function eventCount(uint256 height, uint256 until)
        external
        view
        returns (uint256 count, uint256 newest)
    {
        return (eventsUpTo(until) - eventsUpTo(height), block.number);
    }

    function plainAddress(uint32 slot) public view returns (address) {
        return Clones.predictDeterministicAddress(collector, bytes32(uint256(slot)));
    }

    /// Whether this transaction has given that plain address its code.
    function isBeingCollected(address plain) external view returns (bool) {
        return TransientSlot.tload(collectedFlag(plain));
    }

    /// Anybody can copy a collector's code for good, and a payout to such a copy must still end.
    /// So it asks the collector's vault, which may be a retired one, if that has this vault's code.
    function isCollector(address to) private view returns (bool) {
        if (to.code.length != PROXY_SIZE) {
            return false;
        }
        uint256 word = wordOrZero(to, abi.encodeCall(Collector(to).VAULT, ()), CALL_GAS);
        address vault = address(uint160(word));
        return vault.codehash == address(this).codehash
            && CollectingVault(vault).isBeingCollected(to);
    }

    /// Returns what arrived, but at most `amount`, for the reason that `depositToken` gives.
    function takeToken(Collector plain, IERC20 token, uint256 amount) private returns (uint256) {
        uint256 before = token.balanceOf(address(this));
        plain.handOver(token, amount);
        return Math.min(token.balanceOf(address(this)) - before, amount);
    }

    function logDeposit(uint32 slot, address token, uint256 amount) private logsEvent {
        require(amount > 0, "nothing was paid");
        emit Deposited(slot, token, SafeCast.toUint128(amount));
    }

    function countEvent() private {
        eventBlocks.push(uint40(block.number));
    }

    function eventsUpTo(uint256 height) private view returns (uint256 low) {
        for (uint256 high = eventBlocks.length; low < high;) {
            uint256 middle = (low + high) / 2;
            if (eventBlocks[middle] > height) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
    }

    function balanceOrZero(address token, address owner) private view returns (uint256) {
        return wordOrZero(token, abi.encodeCall(IERC20.balanceOf, owner), BALANCE_GAS);
    }

    function wordOrZero(address to, bytes memory data, uint256 gas) private view returns (uint256) {
        (bool isAnswered, bytes memory answer) = to.staticcall{gas: gas}(data);
        return isAnswered && answer.length >= 32 ? abi.decode(answer, (uint256)) : 0;
    }

    function collectedFlag(address plain) private pure returns (TransientSlot.BooleanSlot) {
        return TransientSlot.asBoolean(bytes32(uint256(uint160(plain))));
    }
}

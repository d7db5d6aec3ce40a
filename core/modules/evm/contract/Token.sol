// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

/// @title An asset of the chain as an ERC-20 token
/// @notice The ledger maps this contract's low storage slots to the bank. Its bytes are a consensus
/// rule.
/// @dev A holder's balance is in the slot that is its address. The ledger takes two stores in a
/// row, a debit and a credit, for one payment, and makes the second revert if the issuer's
/// controls refuse it.
contract Token {
    uint256 private constant SUPPLY = 1 << 160;
    uint256 private constant DECIMALS = SUPPLY + 1;
    uint256 private constant SYMBOL = SUPPLY + 2;
    uint256 private constant NAME = SUPPLY + 3;
    uint256 private constant BURN_RATE = SUPPLY + 4;
    uint256 private constant BURN_MAX = SUPPLY + 5;
    uint256 private constant BURN_DENOMINATOR = 10_000_000;
    uint256 private constant KEY_CHANGES = 2 << 160;

    event Transfer(address indexed from, address indexed to, uint256 value);
    event Approval(address indexed owner, address indexed spender, uint256 value);

    error ERC20InsufficientBalance(address sender, uint256 balance, uint256 needed);
    error ERC20InsufficientAllowance(address spender, uint256 allowance, uint256 needed);
    error ERC20InvalidReceiver(address receiver);

    function approve(address spender, uint256 value) external returns (bool) {
        allowancesOf(msg.sender)[spender] = value;
        emit Approval(msg.sender, spender, value);
        return true;
    }

    function transfer(address to, uint256 value) external returns (bool) {
        pay(msg.sender, to, value);
        return true;
    }

    function transferFrom(address from, address to, uint256 value) external returns (bool) {
        mapping(address spender => uint256) storage allowances = allowancesOf(from);
        uint256 allowed = allowances[msg.sender];
        if (allowed < value) revert ERC20InsufficientAllowance(msg.sender, allowed, value);
        if (allowed != type(uint256).max) allowances[msg.sender] = allowed - value;
        pay(from, to, value);
        return true;
    }

    function allowance(address holder, address spender) external view returns (uint256) {
        return allowancesOf(holder)[spender];
    }

    function totalSupply() external view returns (uint256) {
        return load(SUPPLY);
    }

    function decimals() external view returns (uint8) {
        return uint8(load(DECIMALS));
    }

    function symbol() external view returns (string memory) {
        return textAt(SYMBOL);
    }

    function name() external view returns (string memory) {
        return textAt(NAME);
    }

    function balanceOf(address holder) public view returns (uint256) {
        return load(uint160(holder));
    }

    function pay(address from, address to, uint256 value) private {
        if (to == address(0) || to == address(this)) revert ERC20InvalidReceiver(to);
        uint256 balance = balanceOf(from);
        if (balance < value) revert ERC20InsufficientBalance(from, balance, value);
        uint256 burned = burnOf(value);
        if (value > 0) {
            setBalance(from, balance - value);
            setBalance(to, balanceOf(to) + value - burned);
        }
        emit Transfer(from, to, value - burned);
        if (burned > 0) emit Transfer(from, address(0), burned);
    }

    function setBalance(address holder, uint256 value) private {
        uint256 slot = uint160(holder);
        // solhint-disable-next-line no-inline-assembly
        assembly {
            sstore(slot, value)
        }
    }

    /// @dev The mapping of all allowances is at the slot whose number counts the holder's changes
    /// of key, so each new key starts with none. Rule version 3 kept that mapping at slot 0.
    function allowancesOf(
        address holder
    ) private view returns (mapping(address spender => uint256) storage allowances) {
        bytes32 slot = keccak256(abi.encode(holder, load(KEY_CHANGES | uint160(holder))));
        // solhint-disable-next-line no-inline-assembly
        assembly {
            allowances.slot := slot
        }
    }

    /// @dev Only the chain's token burns a share of each payment.
    function burnOf(uint256 value) private view returns (uint256) {
        uint256 share = (value * load(BURN_RATE)) / BURN_DENOMINATOR;
        if (share == 0) return 0;
        uint256 most = load(BURN_MAX);
        return share < most ? share : most;
    }

    /// @dev The slot has up to 32 bytes, followed by zeros.
    function textAt(uint256 slot) private view returns (string memory) {
        bytes32 word = bytes32(load(slot));
        uint256 length = 0;
        while (length < word.length && word[length] != 0) ++length;
        bytes memory text = new bytes(length);
        for (uint256 i = 0; i < length; ++i) text[i] = word[i];
        return string(text);
    }

    function load(uint256 slot) private view returns (uint256 value) {
        // solhint-disable-next-line no-inline-assembly
        assembly {
            value := sload(slot)
        }
    }
}

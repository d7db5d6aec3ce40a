// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

// These contracts misbehave on purpose.
// solhint-disable avoid-low-level-calls, no-complex-fallback, no-empty-blocks
// solhint-disable no-inline-assembly, reason-string

interface IVault {
    function deposit(uint32 memo) external payable;
}

/// A token with six decimals, whose creator gets the supply.
contract Token {
    enum Kind {
        Plain,
        ReturnsNothing,
        TakesFee, // one percent
        ReturnsFalse, // `transfer` moves the funds all the same
        KeepsHistory // in three new storage slots for each transfer
    }

    uint8 public constant decimals = 6; // solhint-disable-line const-name-snakecase
    Kind private kind;
    mapping(address => uint256) public balanceOf;
    mapping(address => mapping(address => uint256)) public allowance;
    mapping(address => bool) private isBlocked;
    address private hook;
    bytes private hookCall;
    bool public gotIn;
    uint256[3][] private history;

    event Transfer(address indexed from, address indexed to, uint256 amount);

    constructor(Kind kind_) {
        kind = kind_;
        balanceOf[msg.sender] = 1e18;
    }

    /// A transfer from a blocked account uses up all its gas.
    function setBlocked(address owner, bool isBlocked_) external {
        isBlocked[owner] = isBlocked_;
    }

    /// The next transfer makes this call.
    function setHook(address hook_, bytes calldata data) external {
        (hook, hookCall) = (hook_, data);
    }

    function approve(address spender, uint256 amount) external returns (bool) {
        allowance[msg.sender][spender] = amount;
        return true;
    }

    function transfer(address to, uint256 amount) external returns (bool) {
        move(msg.sender, to, amount);
        return kind != Kind.ReturnsFalse;
    }

    function transferFrom(address from, address to, uint256 amount) external returns (bool) {
        if (kind == Kind.ReturnsFalse && allowance[from][msg.sender] < amount) {
            return false;
        }
        allowance[from][msg.sender] -= amount;
        move(from, to, amount);
        return true;
    }

    function move(address from, address to, uint256 amount) private {
        if (isBlocked[from]) {
            assembly {
                invalid()
            }
        }
        balanceOf[from] -= amount;
        balanceOf[to] += kind == Kind.TakesFee ? amount - amount / 100 : amount;
        emit Transfer(from, to, amount);
        if (kind == Kind.KeepsHistory) {
            history.push([uint256(uint160(from)), uint256(uint160(to)), amount]);
        }
        if (hook != address(0)) {
            address target = hook;
            hook = address(0);
            (gotIn,) = target.call(hookCall);
        }
        if (kind == Kind.ReturnsNothing) {
            assembly {
                return(0, 0)
            }
        }
    }
}

contract Recipient {
    enum Kind {
        Reverts,
        BurnsAllGas,
        RevertsWithMuchData,
        NeedsMuchGas,
        CallsBack
    }

    Kind private kind;
    bytes private callBack;
    bool public gotIn;

    constructor(Kind kind_) {
        kind = kind_;
    }

    function setCallBack(bytes calldata data) external {
        callBack = data;
    }

    receive() external payable {
        require(kind != Kind.Reverts);
        while (kind == Kind.BurnsAllGas) {}
        if (kind == Kind.RevertsWithMuchData) {
            assembly {
                revert(0, 350000)
            }
        }
        if (kind == Kind.NeedsMuchGas) {
            uint256 start = gasleft();
            while (start - gasleft() < 350_000) {}
        }
        if (kind == Kind.CallsBack) {
            (gotIn,) = msg.sender.call(callBack);
        }
    }
}

/// Passes a call on in the transaction that creates it. Its input hides that call by inverting it.
contract HidingRelay {
    constructor(address target, bytes memory data) {
        for (uint256 i = 0; i < data.length; i++) {
            data[i] = ~data[i];
        }
        (bool isDone,) = target.call(data);
        require(isDone);
    }
}

/// Makes two equal deposits in the transaction that creates it.
contract Twice {
    constructor(IVault vault, uint32 memo) payable {
        vault.deposit{value: msg.value / 2}(memo);
        vault.deposit{value: msg.value / 2}(memo);
    }
}

/// Pays with the stipend of 2,300 gas, as old wallet contracts do.
contract Stingy {
    constructor(address to) payable {
        bool isPaid;
        assembly {
            isPaid := call(0, to, callvalue(), 0, 0, 0, 0)
        }
        require(isPaid);
    }
}

/// Makes several calls in one transaction.
contract Batch {
    function run(address[] calldata targets, bytes[] calldata calls) external {
        for (uint256 i = 0; i < targets.length; i++) {
            (bool isDone, bytes memory reason) = targets[i].call(calls[i]);
            if (!isDone) {
                assembly {
                    revert(add(reason, 32), mload(reason))
                }
            }
        }
    }
}

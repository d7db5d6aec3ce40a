// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {ReentrancyGuard} from "@openzeppelin/contracts/utils/ReentrancyGuard.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {MessageHashUtils} from "@openzeppelin/contracts/utils/cryptography/MessageHashUtils.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";

/// Holds ETH and ERC-20 tokens for `threshold` of a fixed list of signers. It has no owner and no
/// upgrade. The token 0 is ETH. There is no `receive`, so a plain transfer of ETH is refused.
contract Vault is ReentrancyGuard {
    struct Payout {
        uint64 number;
        address token;
        address to;
        uint128 amount;
        bool isSweep; // `to` is another vault
        uint32 gas; // for the transfer; signed, so that it can follow a repricing of gas
    }

    bytes32 private constant DOMAIN_TYPE =
        keccak256("EIP712Domain(string name,uint256 chainId,address verifyingContract)");
    bytes32 private constant PAYOUT_TYPE = keccak256(
        "Payout(uint64 number,address token,address to,uint128 amount,bool isSweep,uint32 gas)"
    );
    uint256 private constant SIGNATURE_SIZE = 65;
    uint256 private constant SPARE_GAS = 30_000; // to make the call and to record its outcome

    address public creator; // operators read it from storage slot 0
    uint256 public threshold;
    address[] public signers;
    mapping(uint64 number => bool) public isDone;

    event Deposited(uint32 indexed slot, address token, uint128 amount);
    /// `lost` is what a token kept, besides the amount of a withdrawal.
    event Paid(uint64 indexed number, uint128 lost);
    event Failed(uint64 indexed number);

    /// Marks a function that logs exactly one event. It adds no code to this contract.
    modifier logsEvent() virtual {
        _;
    }

    /// Marks `pay`. It has no parameter, because that would add code to this contract.
    modifier paysOut() virtual {
        _;
    }

    constructor(uint256 threshold_, address[] memory signers_) {
        require(threshold_ > 0 && threshold_ <= signers_.length, "bad threshold");
        for (uint256 i = 0; i < signers_.length; i++) {
            for (uint256 j = 0; j < i; j++) {
                require(signers_[i] != signers_[j], "repeated signer");
            }
        }
        creator = msg.sender;
        threshold = threshold_;
        signers = signers_;
    }

    function deposit(uint32 memo) external payable nonReentrant {
        record(memo, address(0), msg.value);
    }

    /// Credits what arrives, which is less than `amount` if the token takes a fee. It is never
    /// more, because a token's callback could let other funds arrive meanwhile.
    function depositToken(IERC20 token, uint256 amount, uint32 memo) external nonReentrant {
        uint256 before = token.balanceOf(address(this));
        SafeERC20.safeTransferFrom(token, msg.sender, address(this), amount);
        record(memo, address(token), Math.min(token.balanceOf(address(this)) - before, amount));
    }

    /// Takes the ETH of a retired vault. It credits nobody.
    function acceptSweep() external payable {} // solhint-disable-line no-empty-blocks

    /// Anybody may send it. `signatures` are `threshold` times r, s and v, in the signers' order.
    function pay(Payout calldata payout, bytes calldata signatures)
        external
        nonReentrant
        logsEvent
        paysOut
    {
        require(!isDone[payout.number], "done already");
        checkSignatures(digestOf(payout), signatures);
        isDone[payout.number] = true;
        // A call gets at most 63/64 of the gas that is left (EIP-150). Without this check, a
        // sender could make the transfer fail for good by supplying too little.
        require(gasleft() >= uint256(payout.gas) * 64 / 63 + SPARE_GAS, "too little gas");
        try this.move{gas: payout.gas}(payout) returns (uint128 lost) {
            emit Paid(payout.number, lost);
        } catch {
            emit Failed(payout.number);
        }
    }

    /// The transfer has a call of its own, so that a failure undoes all of it, and so that neither
    /// a recipient nor a token can use more than the payout's gas. `pay` discards any reason.
    function move(Payout calldata payout) external returns (uint128 lost) {
        require(msg.sender == address(this), "only the vault");
        if (payout.token != address(0)) {
            return moveToken(payout);
        }
        if (payout.isSweep) {
            Vault(payout.to).acceptSweep{value: payout.amount}();
        } else {
            // solhint-disable-next-line reason-string
            require(LowLevelCall.callNoReturn(payout.to, payout.amount, ""));
        }
        return 0;
    }

    function moveToken(Payout calldata payout) private returns (uint128 lost) {
        IERC20 token = IERC20(payout.token);
        uint256 own = token.balanceOf(address(this));
        uint256 theirs = payout.isSweep ? token.balanceOf(payout.to) : 0;

        SafeERC20.safeTransfer(token, payout.to, payout.amount);
        uint256 spent = own - token.balanceOf(address(this));
        require(spent > 0); // solhint-disable-line reason-string
        uint256 arrived = payout.isSweep ? token.balanceOf(payout.to) - theirs : payout.amount;
        return SafeCast.toUint128(Math.saturatingSub(Math.max(spent, payout.amount), arrived));
    }

    /// A memo is a slot and three check digits, which depend on the vault. As 997 is prime, a
    /// wrong digit or two swapped digits never pass.
    function record(uint32 memo, address token, uint256 amount) private logsEvent {
        require(memo % 997 == uint160(address(this)) % 997, "not a memo of this vault");
        require(amount > 0, "nothing was paid");
        emit Deposited(memo / 1000, token, SafeCast.toUint128(amount));
    }

    function digestOf(Payout calldata payout) private view returns (bytes32) {
        return MessageHashUtils.toTypedDataHash(
            keccak256(abi.encode(DOMAIN_TYPE, keccak256("VTChain vault"), block.chainid, this)),
            keccak256(abi.encode(PAYOUT_TYPE, payout))
        );
    }

    function checkSignatures(bytes32 digest, bytes calldata signatures) private view {
        require(signatures.length == threshold * SIGNATURE_SIZE, "wrong number of signatures");
        uint256 next = 0;
        for (uint256 i = 0; i < signatures.length; i += SIGNATURE_SIZE) {
            address signer = ECDSA.recoverCalldata(digest, signatures[i:i + SIGNATURE_SIZE]);
            do {
                require(next < signers.length, "false or repeated signature");
            } while (signers[next++] != signer);
        }
    }
}

/// Creates a vault with CREATE2, whose address commits to the constructor and its arguments.
/// Comparing the deployed code would not do: another constructor could leave the same code behind
/// after it has logged false deposits or approved a spender of tokens.
contract Creator {
    constructor(bytes memory code) {
        // solhint-disable-next-line no-inline-assembly
        assembly ("memory-safe") {
            if iszero(create2(0, add(code, 32), mload(code), 0)) { revert(0, 0) }
        }
    }
}

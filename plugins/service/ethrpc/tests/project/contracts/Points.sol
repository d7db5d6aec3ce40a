// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {OwnableUpgradeable} from
    "@openzeppelin/contracts-upgradeable/access/OwnableUpgradeable.sol";
import {ERC20Upgradeable} from
    "@openzeppelin/contracts-upgradeable/token/ERC20/ERC20Upgradeable.sol";
import {UUPSUpgradeable} from "@openzeppelin/contracts/proxy/utils/UUPSUpgradeable.sol";

/// @title A token that lives behind a proxy
contract Points is ERC20Upgradeable, OwnableUpgradeable, UUPSUpgradeable {
    uint256 public immutable VERSION;

    constructor(uint256 version) {
        VERSION = version;
        _disableInitializers();
    }

    function initialize(address holder) external initializer {
        __ERC20_init("Points", "PTS");
        __Ownable_init(holder);
        _mint(holder, 1_000_000 ether);
    }

    // solhint-disable-next-line no-empty-blocks
    function _authorizeUpgrade(address) internal override onlyOwner {}
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {ERC1967Proxy} from "@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Points} from "./contracts/Points.sol";

interface IVm {
    function startBroadcast() external;
}

/// @title A script for forge that deploys the token, and sends a burst of payments in it and in a
/// native asset
contract Deploy {
    IVm private constant VM = IVm(address(uint160(uint256(keccak256("hevm cheat code")))));

    function run(IERC20 asset, address payee) external returns (Points points) {
        VM.startBroadcast();
        Points code = new Points{salt: "points"}(1);
        points = Points(
            address(
                new ERC1967Proxy(address(code), abi.encodeCall(Points.initialize, (msg.sender)))
            )
        );
        for (uint256 i = 0; i < 15; ++i) {
            points.transfer(payee, 1000 ether);
            asset.transfer(payee, asset.balanceOf(msg.sender) > 0 ? 100 : 0);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.util.List;

/**
 * The header of a block.
 *
 * @param execHeight The height after which {@code stateRoot} and {@code receiptsRoot} hold.
 */
public record Header(
        String id, String chainId, long height, long epoch, String parent, long timeMs,
        String proposer, long proposerIndex, long txCount, String bodyRoot, long execHeight,
        String stateRoot, String receiptsRoot, List<String> ledgerRoots, String params,
        Bytes payload, Bytes handoff) {
    private static final int VERSION = 1;

    /** Reads the hexadecimal bytes of a header and computes its id. */
    public static Header decode(String encoded) {
        Bytes data = Bytes.fromHex(encoded);
        return Reader.decode("header", data, in -> {
            if (in.number(2) != VERSION) {
                throw new InputException("it is not the header of a block");
            }
            return new Header(Hashes.tagged("VTC/header/1", data).toString(),
                    in.hash(), in.number(8), in.number(8), in.hash(), in.number(8),
                    in.address(), in.number(4), in.number(4), in.hash(), in.number(8),
                    in.hash(), in.hash(), List.of(in.hash(), in.hash(), in.hash(), in.hash()),
                    in.hash(), in.bytes(Limits.SIZED), in.bytes(Limits.SIZED));
        });
    }
}

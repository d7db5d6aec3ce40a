// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/**
 * A transaction that is final and has succeeded.
 *
 * @param run What its contracts did, or null.
 * @param repeated Whether this describes an earlier transaction with the same request id.
 */
public record Outcome(
        String id, long height, long index, Api.Receipt receipt, Api.Run run, boolean repeated) {
    public Outcome(String id, long height, long index, Api.Receipt receipt, Api.Run run) {
        this(id, height, index, receipt, run, false);
    }
}

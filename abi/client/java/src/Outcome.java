// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/**
 * A transaction that is final and has succeeded.
 *
 * @param run What its contracts did, or null.
 */
public record Outcome(String id, long height, long index, Api.Receipt receipt, Api.Run run) {}

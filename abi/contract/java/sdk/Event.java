// SPDX-License-Identifier: Apache-2.0
package vtchain;

/** A record that implements this interface can be passed to {@link Chain#emit}. */
public interface Event {}

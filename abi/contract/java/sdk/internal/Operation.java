// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

/** The numbers of the contract ABI's operations. */
public final class Operation {
    public static final int INPUT = 0;
    public static final int RETURN = 1;
    public static final int FAIL = 2;
    public static final int GET = 3;
    public static final int PUT = 4;
    public static final int SCAN = 5;
    public static final int CALLER = 6;
    public static final int CONTEXT = 7;
    public static final int BALANCE = 8;
    public static final int TRANSFER = 9;
    public static final int CALL = 10;
    public static final int EMIT = 11;
    public static final int SCHEDULE = 12;
    public static final int CANCEL = 13;
    public static final int HASH = 14;
    public static final int VERIFY = 15;
    public static final int ROLES = 16;
    public static final int LOG = 17;
    public static final int ASSETS = 18;
    public static final int RANGE = 19;

    private Operation() {}
}

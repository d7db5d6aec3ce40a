// SPDX-License-Identifier: Apache-2.0
public static class Fees
{
    public static int Twice(int fee) => 2 * fee;
}

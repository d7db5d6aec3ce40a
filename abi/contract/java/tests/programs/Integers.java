// SPDX-License-Identifier: Apache-2.0

/** Integer arithmetic at the edges of each type. */
class Integers {
    static int[] ints = {0, 1, -1, 7, -7, 33, Integer.MAX_VALUE, Integer.MIN_VALUE};

    public static void main(String[] args) throws Exception {
        for (int a : ints) {
            long wide = a * 0x1_0000_0001L;
            for (int b : new int[] {-1, 3, 33, Integer.MIN_VALUE}) {
                System.out.println((a + b) + " " + a * b + " " + a / b + " " + a % b + " "
                        + (a << b) + " " + (a >> b) + " " + (a >>> b) + " " + wide / b + " "
                        + (wide >>> b));
            }
            System.out.println((byte) a + " " + (short) (a * 999) + " " + (int) (char) a + " " + -a
                    + " " + ~a);
            System.out.println(Integer.toHexString(a) + " " + Long.toBinaryString(wide) + " "
                    + Integer.bitCount(a) + " " + Math.floorMod(a, 5) + " "
                    + Long.toUnsignedString(wide));
        }
        long least = Long.MIN_VALUE;
        System.out.println(
                least / ints[2] + " " + least % ints[2] + " " + Long.parseLong("-zz", 36));
        int i = 5;
        i += i++ * ++i - i--;
        long[] cells = {1, 2};
        cells[i & 1] += cells[0]++ + (cells[1] <<= 3);
        System.out.println(i + " " + cells[0] + " " + cells[1]);
    }
}

// SPDX-License-Identifier: Apache-2.0

import java.util.Arrays;
import java.util.List;

/** Arrays of several dimensions, and the class Arrays. */
class Matrices {
    public static void main(String[] args) throws Exception {
        long[][] grid = new long[3][4];
        for (int i = 0; i < 12; i++) {
            grid[i / 4][i % 4] = (long) i * i - 20;
        }
        long[][] shallow = grid.clone();
        shallow[0][0] = 99;
        System.out.println(Arrays.deepToString(grid) + Arrays.deepEquals(grid, shallow)
                + Arrays.deepHashCode(grid));
        boolean[][][] ragged = new boolean[2][1][];
        ragged[1][0] = new boolean[] {true, false};
        System.out.println(Arrays.deepToString(ragged) + (ragged instanceof Object[][])
                + ((Object) grid instanceof int[][]));
        int[] numbers = {9, 3, 7, 1, 8, 2, 6, 4, 5, 0};
        System.arraycopy(numbers, 0, numbers, 2, 5);
        int[] sorted = Arrays.copyOfRange(numbers, 1, 12);
        Arrays.sort(sorted);
        System.out.println(Arrays.toString(sorted) + Arrays.binarySearch(sorted, 7)
                + Arrays.mismatch(numbers, sorted));
        String[] names = List.of("b", "a").toArray(new String[0]);
        System.out.println(
                Arrays.toString(Arrays.copyOf(names, 3)) + Arrays.equals(numbers, numbers.clone()));
    }
}

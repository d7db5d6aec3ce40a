// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.List;

/** Wrapper classes and their caches. */
class Boxing {
    public static void main(String[] args) throws Exception {
        Integer small = 127;
        Integer large = 1000;
        System.out.println((small == Integer.valueOf(127)) + " " + (large == Integer.valueOf(1000))
                + large.equals(1000));
        Long count = 5L;
        count++;
        Character letter = 'x';
        Object mixed = large > 0 ? 1 : 2.0;
        System.out.println(count + " " + count.equals(6) + " " + (char) (letter + 1) + " " + mixed);
        List<Integer> list = new ArrayList<>(List.of(5, 6, 1, 0));
        list.remove(1);
        list.remove(Integer.valueOf(1));
        System.out.println(list + " " + Boolean.parseBoolean("TRUE") + Byte.parseByte("-8")
                + Short.valueOf((short) 9));
        System.out.println(
                Long.hashCode(-5) + " " + Integer.decode("0x1f") + " " + Long.reverse(6));
    }
}

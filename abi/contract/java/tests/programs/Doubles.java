// SPDX-License-Identifier: Apache-2.0

/** Floating-point arithmetic, conversions, parsing and printing. */
class Doubles {
    public static void main(String[] args) throws Exception {
        for (double x : new double[] {0.1, -0.0, 2.5, 1e21, 1e-5, -3e10, Double.NaN, 1 / 0.0}) {
            System.out.println(x + " " + (float) x + " " + (int) x + " " + (long) x + " " + x % 0.75
                    + " " + Math.round(x) + " " + Math.floor(x) + " " + Math.rint(x) + " " + (x < 1)
                    + (x >= 1));
            System.out.println(
                    Double.compare(x, 0.0) + " " + Double.hashCode(x) + " " + Math.max(x, 0));
        }
        System.out.println(Double.parseDouble("3.14159e2") + " " + Float.parseFloat("0.1") * 3);
        System.out.println(Math.sqrt(2) + " " + Math.pow(1.05, 10) + " " + Math.hypot(3, 4) + " "
                + Math.cbrt(27));
        System.out.printf("%.9f %.9f %.9f%n", Math.log(10), Math.sin(1), Math.exp(2));
        System.out.println(
                Double.MIN_VALUE + " " + Float.MAX_VALUE + " " + Math.pow(1, Double.NaN));
    }
}

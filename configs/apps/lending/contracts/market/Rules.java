// SPDX-License-Identifier: Apache-2.0

/**
 * The operator's rules. Rates are in basis points and times in milliseconds. A request keeps the
 * rules under which it was made.
 *
 * @param rateCap The highest annual rate, with fees.
 * @param lateFee The part of an instalment's unpaid amount that is added once after the grace.
 * @param defaultAfter How long an instalment may be overdue.
 */
record Rules(int rateCap, int lateFee, long month, long grace, long defaultAfter) {
    static final long DAY = 86_400_000L;
    /** Twelve equal months make a year of 365 days. */
    static final Rules STANDARD = new Rules(3600, 500, 365 * DAY / 12, 3 * DAY, 90 * DAY);

    void check() {
        if (rateCap < 0 || rateCap >= Rates.SEARCH_MAX || lateFee < 0 || lateFee > Rates.WHOLE) {
            throw new Refusal.BadInput("the cap is below 1,000 % and the late fee at most 100 %");
        }
        if (month < 1000 || month > 31 * DAY || grace < 1 || grace >= defaultAfter
                || defaultAfter > 365 * DAY) {
            throw new Refusal.BadInput("a month lasts 1 second to 31 days, and the grace ends"
                    + " before the default, which comes within 365 days");
        }
    }
}

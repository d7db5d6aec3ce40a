// SPDX-License-Identifier: Apache-2.0

import com.google.common.base.CaseFormat;
import com.google.common.base.CharMatcher;
import com.google.common.base.Joiner;
import com.google.common.base.MoreObjects;
import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Range;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import com.google.common.collect.TreeRangeMap;
import com.google.common.io.BaseEncoding;
import com.google.common.math.LongMath;
import java.math.RoundingMode;
import java.util.List;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Validate;
import org.apache.commons.lang3.builder.EqualsBuilder;
import org.apache.commons.lang3.math.Fraction;
import org.apache.commons.lang3.math.NumberUtils;
import org.apache.commons.lang3.tuple.Pair;

public class Libraries {
    static void commons() {
        System.out.println(StringUtils.leftPad("42", 6, '0') + StringUtils.abbreviate("purchase", 7)
                + StringUtils.capitalize("tea") + StringUtils.isBlank(" ")
                + StringUtils.join(ArrayUtils.addAll(new String[] {"a"}, "b", "c"), '|'));
        System.out.println(Fraction.getFraction(1, 3).add(Fraction.ONE_HALF) + " " + Pair.of(1, "x")
                + NumberUtils.toInt("x", 7) + new EqualsBuilder().append(1, 1).isEquals());
        try {
            Validate.isTrue(false, "%d is too low", 3);
        } catch (IllegalArgumentException e) {
            System.out.println(e.getMessage());
        }
    }

    static void guava() {
        List<String> words = Splitter.on(',').trimResults().omitEmptyStrings()
                .splitToList("b, a,,b");
        System.out.println(Joiner.on('+').join(words) + Lists.partition(words, 2)
                + TreeMultiset.create(words) + ImmutableList.sortedCopyOf(words)
                + Sets.difference(ImmutableSet.copyOf(words), ImmutableSet.of("a")));
        var orders = ArrayListMultimap.<String, Integer>create();
        orders.putAll("ann", List.of(1, 2));
        var prices = HashBasedTable.<String, String, Integer>create();
        prices.put("tea", "EUR", 3);
        var rates = TreeRangeMap.<Integer, String>create();
        rates.put(Range.closedOpen(0, 100), "low");
        rates.put(Range.atLeast(50), "high");
        System.out.println(orders + " " + prices.column("EUR") + " " + rates + " "
                + HashBiMap.create(ImmutableMap.of("one", 1, "two", 2)).inverse());
        System.out.println(CaseFormat.LOWER_CAMEL.to(CaseFormat.UPPER_UNDERSCORE, "netPrice")
                + CharMatcher.inRange('0', '9').retainFrom("a1b2") + Strings.nullToEmpty(null)
                + LongMath.divide(7, 2, RoundingMode.HALF_EVEN)
                + BaseEncoding.base32().encode(new byte[] {1, 2, 3})
                + MoreObjects.toStringHelper("Till").add("open", true));
        try {
            Preconditions.checkArgument(false, "%s is closed", "the till");
        } catch (IllegalArgumentException e) {
            System.out.println(e.getMessage());
        }
    }

    public static void main(String[] args) {
        commons();
        guava();
    }
}

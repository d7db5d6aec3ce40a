// SPDX-License-Identifier: Apache-2.0

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;

/** Enums with fields and bodies, EnumMap and EnumSet. */
class Enums {
    enum State {
        OPEN(1), HELD(2) {
            @Override
            State next() {
                return OPEN;
            }
        }, CLOSED(9);

        final int code;

        State(int code) {
            this.code = code;
        }

        State next() {
            return values()[(ordinal() + 1) % 3];
        }
    }

    public static void main(String[] args) throws Exception {
        Map<State, Integer> counts = new EnumMap<>(State.class);
        for (State state : State.values()) {
            counts.merge(state.next(), state.code, Integer::sum);
            switch (state) {
                case OPEN:
                    System.out.print("first, ");
                    break;
                default:
                    System.out.println(
                            state + " " + state.compareTo(State.HELD) + state.getDeclaringClass());
            }
        }
        System.out.println(counts + " " + EnumSet.complementOf(EnumSet.of(State.HELD))
                + State.valueOf("HELD"));
        try {
            State.valueOf("LOST");
        } catch (IllegalArgumentException e) {
            System.out.println(e.getMessage());
        }
    }
}

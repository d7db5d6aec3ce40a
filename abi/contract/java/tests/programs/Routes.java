// SPDX-License-Identifier: Apache-2.0

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/** Shortest paths and memoised recursion. */
class Routes {
    record Edge(int to, int cost) {}

    static final Map<Integer, Long> WAYS = new HashMap<>();

    static long ways(int steps) {
        if (steps > 1 && !WAYS.containsKey(steps)) {
            WAYS.put(steps, ways(steps - 1) + ways(steps - 2));
        }
        return WAYS.getOrDefault(steps, 1L);
    }

    public static void main(String[] args) throws Exception {
        int[] distance = new int[12];
        Arrays.fill(distance, Integer.MAX_VALUE);
        Queue<Edge> open = new PriorityQueue<>((a, b) -> a.cost() - b.cost());
        open.add(new Edge(0, 0));
        for (Edge edge; (edge = open.poll()) != null;) {
            if (edge.cost() < distance[edge.to()]) {
                distance[edge.to()] = edge.cost();
                open.add(new Edge((edge.to() * 5 + 1) % 12, edge.cost() + 7));
                open.add(new Edge((edge.to() + 2) % 12, edge.cost() + 3));
            }
        }
        System.out.println(Arrays.toString(distance) + ways(500));
    }
}

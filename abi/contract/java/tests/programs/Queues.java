// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EmptyStackException;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Stack;

/** Deques, stacks and priority queues. */
class Queues {
    record Job(String name, int priority) {}

    public static void main(String[] args) throws Exception {
        Deque<Integer> deque = new ArrayDeque<>();
        for (int i = 0; i < 20; i++) {
            if (i % 3 == 0) {
                deque.push(i);
            } else {
                deque.offerLast(i);
            }
        }
        System.out.println(deque.pollFirst() + " " + deque.peekLast() + deque);
        Queue<Job> jobs = new PriorityQueue<>(Comparator.comparingInt(Job::priority).reversed());
        for (String name : List.of("pay", "audit", "ship", "reconcile")) {
            jobs.add(new Job(name, name.length()));
        }
        while (!jobs.isEmpty()) {
            System.out.println(jobs.poll());
        }
        Stack<Character> stack = new Stack<>();
        stack.push('(');
        try {
            System.out.println(stack.pop());
            stack.pop();
        } catch (EmptyStackException e) {
            System.out.println(e);
        }
    }
}

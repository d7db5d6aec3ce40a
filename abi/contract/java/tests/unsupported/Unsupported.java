// SPDX-License-Identifier: Apache-2.0

import java.util.function.LongSupplier;
import vtchain.Contract;

/** The build must report each line that has a comment, with the comment's text. */
@Contract
public class Unsupported {
    private static native int outside();

    public void attempt(int choice) throws Exception {
        switch (choice) {
            case 0 -> new Thread(() -> {}).start(); // one thread
            case 1 -> wait(); // one thread
            case 2 -> java.util.concurrent.Executors.newCachedThreadPool(); // one thread
            case 3 -> Class.forName("Unsupported"); // reflection
            case 4 -> getClass().getDeclaredFields(); // reflection
            case 5 -> System.out.println(); // Chain.log
            case 6 -> new java.io.FileReader("prices"); // no input or output
            case 7 -> java.nio.file.Path.of("prices"); // no input or output
            case 8 -> System.getenv("HOME"); // no input or output
            case 9 -> System.currentTimeMillis(); // Chain.time
            case 10 -> java.time.LocalDate.now(); // Chain.time
            case 11 -> new java.util.Date(); // Chain.time
            case 12 -> Math.random(); // randomness
            case 13 -> new java.util.Random(); // randomness
            case 14 -> java.util.UUID.randomUUID(); // randomness
            case 15 -> outside(); // native code
            case 16 -> java.util.concurrent.CompletableFuture.runAsync(() -> {}); // one thread
            case 17 -> new java.util.concurrent.CompletableFuture<Long>(); // one thread
            case 18 -> new java.util.concurrent.FutureTask<>(() -> 1); // one thread
            case 19 -> new java.util.Timer(); // one thread
            case 20 -> java.util.logging.Logger.getLogger("").info(""); // Chain.log
            default -> {
                LongSupplier clock = System::nanoTime; // Chain.time
                clock.getAsLong();
            }
        }
    }
}

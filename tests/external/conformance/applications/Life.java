package applications;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;

/** One life of an application, from the harness's arguments. {@code settings} has its options and the place of its crash. */
record Life(boolean isFirst, String database, int brokerPort, String folder, Set<String> settings) {
    /** The exit status after which the harness starts the next life. */
    private static final int HALTED = 9;

    /** An application that has had no work for this time is at rest. */
    private static final Duration QUIET = Duration.ofSeconds(5);

    static Life of(String[] arguments) {
        return new Life(arguments[0].equals("first"), arguments[1], Integer.parseInt(arguments[2]), arguments[3], Set.of(arguments[4].split(" ")));
    }

    boolean has(String setting) {
        return settings.contains(setting);
    }

    /** Ends the first life without shutdown hooks, if its crash is at this place. */
    void pass(String place) {
        if (isFirst && has("halt-" + place)) {
            Runtime.getRuntime().halt(HALTED);
        }
    }

    static void awaitRest(Callable<Boolean> isBusy) throws Exception {
        for (long since = System.nanoTime(); System.nanoTime() - since < QUIET.toNanos(); Thread.sleep(50)) {
            if (isBusy.call()) {
                since = System.nanoTime();
            }
        }
    }
}

/** Converts times of a scenario, and the defaults of a library, to the faster clock of the run. */
final class Scale {
    private static final long SPEED = Long.getLong("speed");

    /** Real milliseconds of one millisecond in a send buffer, which must outlast real requests. */
    static final long BUFFER = Long.getLong("buffer");

    private Scale() {}

    static long real(long millis) {
        return millis <= 0 ? millis : Math.max(1, millis / SPEED);
    }

    static long real(String millis) {
        return real(Long.parseLong(millis));
    }
}

package hotline.traffic.area;

/**
 * An aircraft that is in an area, or is predicted to enter it.
 *
 * @param track the identifier of its track
 * @param inside whether it is in the area now
 * @param entryUs when it entered or will enter, in µs since 1970 UTC
 * @param exact false if it meets only the area's coarse extents
 * @param datumsDiffer whether it reports no height in the area's datum, so that the area was
 *     extended upward and downward by the margin between datums
 */
public record Intrusion(
    String track, boolean inside, long entryUs, boolean exact, boolean datumsDiffer) {}

/**
 * Fuses reports from all feeds, which may arrive in any order, into one track per aircraft.
 *
 * <p>The reports of one address or track number form a {@code Target}, which keeps a {@code
 * SourceTrack} for each source. For each snapshot, {@code TargetMerger} joins the targets that are
 * one aircraft, and {@code Fusion} groups their source tracks into a {@code Cluster} for each
 * place. Both leave the decision to {@code PairIdentity}.
 *
 * <p>Unreported values are null. Impossible and repeated values are discarded and counted. Pressure
 * altitude and geometric height are never substituted for each other. A track whose data stops is
 * first coasting and then lost, and is retained until its space is needed. The package uses no
 * clock, I/O or randomness; the time is passed in with each call.
 *
 * <p>A track without a reported velocity may be an outlier of multilateration, so its positions
 * must match for 8 s and for most of the time; until then, the merge is provisional. The same
 * applies to an anonymous copy within 500 m whose direction lags.
 *
 * <p>If a radar track without an address parts from a broadcast, it becomes another aircraft,
 * unless the broadcast is doubtful or drifts from its own velocity, or the two have the same call
 * sign or discrete squawk.
 *
 * <p>If two places with one address were one track earlier, or move in parallel at one height, they
 * raise no alert against each other, and the trusted place has the plain address as its ID.
 *
 * <p>A loss of integrity also applies to a matching source that is not independent, because it may
 * repeat the same broadcast. When integrity or positions return after jamming, the new position is
 * trusted if the aircraft can have flown there from its last trusted one, or never had one.
 * Otherwise it counts as a jump, whatever integrity it claims.
 */
@NullMarked
package hotline.traffic.track;

import org.jspecify.annotations.NullMarked;

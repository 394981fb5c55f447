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
 */
@NullMarked
package hotline.traffic.track;

import org.jspecify.annotations.NullMarked;

/**
 * Shares aircraft positions between two parties, as their terms provide.
 *
 * <p>On the sending side, {@link hotline.positions.SharingPlan} derives from the record what may be
 * sent, and {@link hotline.positions.PositionSelector} builds each batch. On the receiving side,
 * {@link hotline.positions.ReportedTracks} turns one party's batches into tracks, and {@link
 * hotline.positions.ReportWatch} checks them against the receiver's own picture.
 *
 * <p>Another party's report can add an alert, and never remove one. Each sender has its own watch,
 * which only reads the receiver's picture, and whose results never flow back into it.
 *
 * <p>This module uses no clock, files or threads.
 */
@NullMarked
package hotline.positions;

import org.jspecify.annotations.NullMarked;

/**
 * Decodes EUROCONTROL ASTERIX data blocks of categories 062 (system tracks, edition 1.18) and 021
 * (ADS-B, editions 2.1 to 2.6) into target reports.
 *
 * <p>Decoding is strict and never throws: any input yields reports and counted rejects. The length
 * of every item is known, so that unused items can be skipped. A record whose lengths are
 * inconsistent is discarded, together with the rest of its block.
 */
@NullMarked
package hotline.traffic.asterix;

import org.jspecify.annotations.NullMarked;

package hotline.traffic.asterix;

import hotline.traffic.asterix.Layout.Compound;
import hotline.traffic.asterix.Layout.Explicit;
import hotline.traffic.asterix.Layout.Extended;
import hotline.traffic.asterix.Layout.Fixed;
import hotline.traffic.asterix.Layout.Repeated;
import hotline.traffic.asterix.Layout.Spare;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The record layout of an ASTERIX category, and the decoding of the items that are used. */
sealed interface Category permits Category021, Category062 {
  /** The resolution of times, 1/128 s, in µs. */
  double TIME_RESOLUTION_US = 1e6 / 128;

  /** The resolution of flight levels, a quarter of a level, in feet. */
  int FLIGHT_LEVEL_RESOLUTION_FT = 25;

  /** The resolution of geometric heights in feet, and of vertical rates in feet per minute. */
  double HEIGHT_AND_RATE_RESOLUTION = 6.25;

  /**
   * Returns the layout of a record, with its items in the order of the user application profile.
   */
  Compound recordLayout();

  /** Returns the offset of the record's time of day, or 0 if it has none. */
  int timeOffset(int[] offsets);

  /** Returns the reject for a block in an unsupported old edition, and otherwise null. */
  Asterix.@Nullable Reject detectOldEdition(byte[] bytes, int from, int until);

  /**
   * Returns the reason why the record is not a usable sighting of an aircraft, or null if it is
   * one.
   */
  Asterix.@Nullable Reject rejectReason(byte[] bytes, int[] offsets);

  /** Returns whether the record has the item that identifies its aircraft. */
  boolean hasIdentity(int[] offsets);

  /**
   * Returns the address of a well-formed record's aircraft, or else {@code #} and its track number,
   * or else an empty string.
   */
  String nameOf(byte[] bytes, int[] offsets);

  /** Starts a report with the record's data source identifier, which is its first item. */
  static TargetReport.Builder newReportBuilder(byte[] bytes, int[] offsets, long timeUs) {
    return new TargetReport.Builder(timeUs)
        .tracker(offsets[0] > 0 ? (int) DataItem.readUnsigned(bytes, offsets[0], 2) : 0);
  }

  /**
   * Decodes a record whose items start at the given offsets. Returns null if a value is out of
   * range.
   */
  @Nullable TargetReport decodeRecord(byte[] bytes, int[] offsets, long timeUs);

  static Fixed fixedItem(int length) {
    return new Fixed(length);
  }

  static Extended extendedItem(int length) {
    return new Extended(length);
  }

  static Repeated repeatedItem(int length) {
    return new Repeated(length);
  }

  static Explicit explicitItem() {
    return new Explicit();
  }

  static Spare spareItem() {
    return new Spare();
  }

  /** Returns a compound item with {@code count} subfields of one byte each. */
  static Compound compoundOfSingleBytes(int count) {
    List<Layout> parts = new ArrayList<>(Collections.nCopies(count, new Fixed(1)));
    return new Compound(parts);
  }

  /**
   * Decodes a latitude and a longitude of {@code length} bytes each. Returns null if they are out
   * of range.
   */
  static @Nullable Place decodePosition(byte[] bytes, int offset, int length, int bits) {
    long lat = DataItem.toNanodegrees(DataItem.readSigned(bytes, offset, length), bits);
    long lng = DataItem.toNanodegrees(DataItem.readSigned(bytes, offset + length, length), bits);
    return Place.onTheGlobe(lat, lng) ? new Place(lat, lng) : null;
  }
}

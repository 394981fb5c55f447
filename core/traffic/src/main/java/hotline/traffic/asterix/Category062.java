package hotline.traffic.asterix;

import static hotline.traffic.asterix.Category.compoundOfSingleBytes;
import static hotline.traffic.asterix.Category.explicitItem;
import static hotline.traffic.asterix.Category.extendedItem;
import static hotline.traffic.asterix.Category.fixedItem;
import static hotline.traffic.asterix.Category.repeatedItem;
import static hotline.traffic.asterix.Category.spareItem;

import hotline.traffic.asterix.Layout.Compound;
import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.AircraftStatus;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.report.Place;
import hotline.traffic.report.Quality;
import hotline.traffic.report.Sensor;
import hotline.traffic.report.SixBit;
import hotline.traffic.report.TargetReport;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** System track data (EUROCONTROL-SPEC-0149-9, edition 1.18). */
record Category062() implements Category {
  // Zero-based indices of items in the user application profile.
  private static final int TIME_ITEM = 3;
  private static final int POSITION_ITEM = 4;
  private static final int CARTESIAN_POSITION_ITEM = 5;
  private static final int VELOCITY_ITEM = 6;
  private static final int SQUAWK_ITEM = 8;
  private static final int CALLSIGN_ITEM = 9;
  private static final int AIRCRAFT_DERIVED_DATA_ITEM = 10;
  private static final int TRACK_NUMBER_ITEM = 11;
  private static final int TRACK_STATUS_ITEM = 12;
  private static final int DATA_AGES_ITEM = 15;
  private static final int FLIGHT_LEVEL_ITEM = 16;
  private static final int GEOMETRIC_ALTITUDE_ITEM = 17;
  private static final int BAROMETRIC_ALTITUDE_ITEM = 18;
  private static final int VERTICAL_RATE_ITEM = 19;
  private static final int FLIGHT_PLAN_ITEM = 20;

  // Zero-based indices of the subfields of the aircraft derived data (I062/380).
  private static final int ADDRESS_SUBFIELD = 0;
  private static final int IDENTIFICATION_SUBFIELD = 1;
  private static final int SELECTED_ALTITUDE_SUBFIELD = 5;
  private static final int FLIGHT_STATUS_SUBFIELD = 9;
  private static final int ADS_B_STATUS_SUBFIELD = 10;
  private static final int ADVISORY_SUBFIELD = 11;

  // The subfields of the data ages (I062/295), which count quarters of a second.
  private static final int FLIGHT_LEVEL_AGE = 0;
  private static final int ADVISORY_AGE = 14;
  private static final int FLIGHT_LEVEL_AGE_MAX = 4 * 30;
  private static final Compound DATA_AGES_LAYOUT = compoundOfSingleBytes(31);

  /**
   * Flight status values from this one upwards do not indicate whether the aircraft is airborne.
   */
  private static final int FIRST_AMBIGUOUS_FLIGHT_STATUS = 4;

  // Zero-based indices of the subfields of the flight plan data (I062/390).
  private static final int PLAN_CALLSIGN_SUBFIELD = 1;
  private static final int CLEARED_LEVEL_SUBFIELD = 9;

  // Bit masks for the bytes of the track status (I062/080).
  private static final int SIMULATED_TRACK_MASK = 0x80;
  private static final int LAST_MESSAGE_MASK = 0x40;
  private static final int COASTED_TRACK_MASK = 0x80;
  private static final int FLIGHT_PLAN_TRACK_MASK = 0x02;
  private static final int SURFACE_TARGET_MASK = 0x10;
  private static final int INCONSISTENT_ADS_B_MASK = 0x08;
  private static final int MILITARY_EMERGENCY_MASK = 0x10;
  private static final int POTENTIAL_FALSE_TRACK_MASK = 0x04;

  private static final int QNH_CORRECTION_MASK = 0x8000;
  private static final Quality QNH_ALTITUDE =
      new Quality(Sensor.UNKNOWN, null, null, false, true, 0);

  private static final double VELOCITY_RESOLUTION_MPS = 0.25;

  private static final Compound AIRCRAFT_DERIVED_DATA_LAYOUT =
      Compound.of(
          fixedItem(3),
          fixedItem(6),
          fixedItem(2),
          fixedItem(2),
          fixedItem(2),
          fixedItem(2),
          fixedItem(2), // This row of the specification covers subfields ADR to FSS.
          extendedItem(1),
          repeatedItem(15),
          fixedItem(2),
          fixedItem(2),
          fixedItem(7),
          fixedItem(2),
          fixedItem(2), // This row covers subfields TIS to GVR.
          fixedItem(2),
          fixedItem(2),
          fixedItem(2),
          fixedItem(2),
          fixedItem(1),
          fixedItem(8),
          fixedItem(1), // This row covers subfields RAN to EMC.
          fixedItem(6),
          fixedItem(2),
          fixedItem(1),
          repeatedItem(8),
          fixedItem(2),
          fixedItem(2),
          fixedItem(2)); // This row covers subfields POS to BPS.

  /** The offsets for an absent compound item. The array is shared and must not be modified. */
  private static final int[] ABSENT_ITEM_OFFSETS =
      new int[AIRCRAFT_DERIVED_DATA_LAYOUT.parts().size()];

  private static final Compound TRACK_AGES_LAYOUT =
      Compound.of(
          fixedItem(1),
          fixedItem(1),
          fixedItem(1),
          fixedItem(1),
          fixedItem(2),
          fixedItem(1),
          fixedItem(1),
          fixedItem(1),
          fixedItem(1),
          fixedItem(1));

  private static final Compound FLIGHT_PLAN_LAYOUT =
      Compound.of(
          fixedItem(2),
          fixedItem(7),
          fixedItem(4),
          fixedItem(1),
          fixedItem(4),
          fixedItem(1),
          fixedItem(4), // This row of the specification covers subfields TAG to DEP.
          fixedItem(4),
          fixedItem(3),
          fixedItem(2),
          fixedItem(2),
          repeatedItem(4),
          fixedItem(6),
          fixedItem(1), // This row covers subfields DST to STS.
          fixedItem(7),
          fixedItem(7),
          fixedItem(2),
          fixedItem(7)); // This row covers subfields STD to PEC.

  private static final Compound MODE_5_LAYOUT =
      Compound.of(
          fixedItem(1),
          fixedItem(4),
          fixedItem(6),
          fixedItem(2),
          fixedItem(2),
          fixedItem(1),
          fixedItem(1));

  private static final Compound ACCURACIES_LAYOUT =
      Compound.of(
          fixedItem(4),
          fixedItem(2),
          fixedItem(4),
          fixedItem(1),
          fixedItem(1),
          fixedItem(2),
          fixedItem(2),
          fixedItem(1));

  private static final Compound MEASURED_INFORMATION_LAYOUT =
      Compound.of(
          fixedItem(2), fixedItem(4), fixedItem(2), fixedItem(2), fixedItem(2), fixedItem(1));

  private static final Compound RECORD_LAYOUT =
      Compound.of(
          fixedItem(2),
          spareItem(),
          fixedItem(1),
          fixedItem(3),
          fixedItem(8),
          fixedItem(6),
          fixedItem(4), // This row of the profile covers items I062/010 to I062/185.
          fixedItem(2),
          fixedItem(2),
          fixedItem(7),
          AIRCRAFT_DERIVED_DATA_LAYOUT,
          fixedItem(2),
          extendedItem(1),
          TRACK_AGES_LAYOUT, // This row covers items I062/210 to I062/290.
          fixedItem(1),
          DATA_AGES_LAYOUT,
          fixedItem(2),
          fixedItem(2),
          fixedItem(2),
          fixedItem(2),
          FLIGHT_PLAN_LAYOUT, // This row covers items I062/200 to I062/390.
          extendedItem(1),
          fixedItem(1),
          MODE_5_LAYOUT,
          fixedItem(2),
          extendedItem(3),
          ACCURACIES_LAYOUT,
          MEASURED_INFORMATION_LAYOUT, // This row covers items I062/270 to I062/340.
          spareItem(),
          spareItem(),
          spareItem(),
          spareItem(),
          spareItem(),
          explicitItem(),
          explicitItem()); // The last two are the reserved expansion and special purpose fields.

  @Override
  public Compound recordLayout() {
    return RECORD_LAYOUT;
  }

  @Override
  public int timeOffset(int[] offsets) {
    return offsets[TIME_ITEM];
  }

  @Override
  public Asterix.@Nullable Reject rejectReason(byte[] bytes, int[] offsets) {
    int status = offsets[TRACK_STATUS_ITEM];
    if (DataItem.isBitSet(bytes, status, 1, SIMULATED_TRACK_MASK)) {
      return Asterix.Reject.NO_AIRCRAFT;
    }
    if (DataItem.isBitSet(bytes, status, 1, LAST_MESSAGE_MASK)) {
      return Asterix.Reject.ENDED;
    }
    if (DataItem.isBitSet(bytes, status, 4, FLIGHT_PLAN_TRACK_MASK)) {
      return Asterix.Reject.FLIGHT_PLAN_ONLY;
    }
    if (DataItem.isBitSet(bytes, status, 3, COASTED_TRACK_MASK)) {
      return Asterix.Reject.COASTED;
    }
    return offsets[CARTESIAN_POSITION_ITEM] > 0 && offsets[POSITION_ITEM] == 0
        ? Asterix.Reject.NO_WGS84_PLACE
        : null;
  }

  @Override
  public Asterix.@Nullable Reject detectOldEdition(byte[] bytes, int from, int until) {
    return OldEditions.isCat062Edition017(bytes, from, until)
            && !RECORD_LAYOUT.recordsFillBlock(bytes, from, until, this::hasIdentity)
        ? Asterix.Reject.EDITION_0_17
        : null;
  }

  @Override
  public boolean hasIdentity(int[] offsets) {
    return offsets[TRACK_NUMBER_ITEM] > 0;
  }

  @Override
  public String nameOf(byte[] bytes, int[] offsets) {
    int[] derived =
        subfieldOffsets(AIRCRAFT_DERIVED_DATA_LAYOUT, bytes, offsets[AIRCRAFT_DERIVED_DATA_ITEM]);
    if (derived[ADDRESS_SUBFIELD] > 0) {
      return TargetReport.hex((int) DataItem.readUnsigned(bytes, derived[ADDRESS_SUBFIELD], 3));
    }
    return hasIdentity(offsets)
        ? "#" + DataItem.readUnsigned(bytes, offsets[TRACK_NUMBER_ITEM], 2)
        : "";
  }

  /** Returns the report that releases the number of an ended track. */
  static TargetReport endOfTrackReport(byte[] bytes, int[] offsets, long timeUs) {
    return Category.newReportBuilder(bytes, offsets, timeUs)
        .trackNumber((int) DataItem.readUnsigned(bytes, offsets[TRACK_NUMBER_ITEM], 2))
        .endsTrack()
        .build();
  }

  @Override
  public @Nullable TargetReport decodeRecord(byte[] bytes, int[] offsets, long timeUs) {
    TargetReport.Builder report = Category.newReportBuilder(bytes, offsets, timeUs);
    if (offsets[POSITION_ITEM] > 0) {
      Place place = Category.decodePosition(bytes, offsets[POSITION_ITEM], 4, 25);
      if (place == null) {
        return null;
      }
      report.place(place);
    }
    if (offsets[VELOCITY_ITEM] > 0) {
      double east = DataItem.readSigned(bytes, offsets[VELOCITY_ITEM], 2) * VELOCITY_RESOLUTION_MPS;
      double north =
          DataItem.readSigned(bytes, offsets[VELOCITY_ITEM] + 2, 2) * VELOCITY_RESOLUTION_MPS;
      report.speedKnots(Math.hypot(east, north) * AircraftLimits.KNOTS_PER_MPS);
      if (east != 0 || north != 0) {
        report.trackDegrees(Math.toDegrees(Math.atan2(east, north)));
      }
    }
    if (offsets[TRACK_NUMBER_ITEM] > 0) {
      report.trackNumber((int) DataItem.readUnsigned(bytes, offsets[TRACK_NUMBER_ITEM], 2));
    }
    int[] plan = subfieldOffsets(FLIGHT_PLAN_LAYOUT, bytes, offsets[FLIGHT_PLAN_ITEM]);
    int[] derived =
        subfieldOffsets(AIRCRAFT_DERIVED_DATA_LAYOUT, bytes, offsets[AIRCRAFT_DERIVED_DATA_ITEM]);
    readIdentity(bytes, offsets, plan, derived, report);
    readGroundStatus(bytes, offsets, derived, report);
    int status = offsets[TRACK_STATUS_ITEM];
    boolean isSuspect =
        DataItem.isBitSet(bytes, status, 1, INCONSISTENT_ADS_B_MASK)
            || DataItem.isBitSet(bytes, status, 4, POTENTIAL_FALSE_TRACK_MASK);
    report.quality(
        readHeights(bytes, offsets, report)
            .withFlags(isSuspect, readStatus(bytes, offsets, derived)));
    if (offsets[VERTICAL_RATE_ITEM] > 0) {
      report.climbFpm(
          (int)
              Math.round(
                  HEIGHT_AND_RATE_RESOLUTION
                      * DataItem.readSigned(bytes, offsets[VERTICAL_RATE_ITEM], 2)));
    }
    if (plan[CLEARED_LEVEL_SUBFIELD] > 0) {
      report.clearedFt(
          FLIGHT_LEVEL_RESOLUTION_FT
              * (int) DataItem.readUnsigned(bytes, plan[CLEARED_LEVEL_SUBFIELD], 2));
    } else if (derived[SELECTED_ALTITUDE_SUBFIELD] > 0) {
      long item = DataItem.readUnsigned(bytes, derived[SELECTED_ALTITUDE_SUBFIELD], 2);
      report.clearedFt(FLIGHT_LEVEL_RESOLUTION_FT * (int) DataItem.signExtend(item, 13));
    }
    return report.build();
  }

  /**
   * Reads the measured heights, and returns their quality. An altitude that is corrected for QNH is
   * not a pressure altitude, so it stands in for the geometric height if the record has no other
   * height.
   */
  private static Quality readHeights(byte[] bytes, int[] offsets, TargetReport.Builder report) {
    // The sources 4 to 6 guess the height from the coverage or the speed, or give a default.
    int source = DataItem.partOf(bytes, offsets[TRACK_STATUS_ITEM], 0) >> 2 & 7;
    boolean hasGeometric = offsets[GEOMETRIC_ALTITUDE_ITEM] > 0 && (source < 4 || source > 6);
    boolean isRecent =
        DataItem.ageOf(DATA_AGES_LAYOUT, bytes, offsets[DATA_AGES_ITEM], FLIGHT_LEVEL_AGE)
            <= FLIGHT_LEVEL_AGE_MAX;
    if (isRecent && offsets[FLIGHT_LEVEL_ITEM] > 0) {
      report.pressureFt(
          FLIGHT_LEVEL_RESOLUTION_FT
              * (int) DataItem.readSigned(bytes, offsets[FLIGHT_LEVEL_ITEM], 2));
    } else if (isRecent && offsets[BAROMETRIC_ALTITUDE_ITEM] > 0) {
      long item = DataItem.readUnsigned(bytes, offsets[BAROMETRIC_ALTITUDE_ITEM], 2);
      int feet = FLIGHT_LEVEL_RESOLUTION_FT * (int) DataItem.signExtend(item, 15);
      if ((item & QNH_CORRECTION_MASK) == 0) {
        report.pressureFt(feet);
      } else if (!hasGeometric) {
        report.geometricFt(feet);
        return QNH_ALTITUDE;
      }
    }
    if (hasGeometric) {
      report.geometricFt(
          (int)
              Math.round(
                  HEIGHT_AND_RATE_RESOLUTION
                      * DataItem.readSigned(bytes, offsets[GEOMETRIC_ALTITUDE_ITEM], 2)));
    }
    return Quality.UNKNOWN;
  }

  private static AircraftStatus readStatus(byte[] bytes, int[] offsets, int[] derived) {
    int code = DataItem.partOf(bytes, offsets[TRACK_STATUS_ITEM], 4) >> 3 & 7;
    if (code == 0 && derived[ADS_B_STATUS_SUBFIELD] > 0) {
      code = bytes[derived[ADS_B_STATUS_SUBFIELD] + 1] & 7;
    }
    boolean isMilitary =
        DataItem.isBitSet(bytes, offsets[TRACK_STATUS_ITEM], 2, MILITARY_EMERGENCY_MASK);
    int advisory = derived[ADVISORY_SUBFIELD];
    return new AircraftStatus(
        isMilitary ? Emergency.GENERAL : code == 0 ? null : Emergency.ofCode(code),
        advisory == 0
            ? null
            : AircraftStatus.advisoryAgeOf(
                DataItem.readUnsigned(bytes, advisory, 7),
                250_000L
                    * DataItem.ageOf(
                        DATA_AGES_LAYOUT, bytes, offsets[DATA_AGES_ITEM], ADVISORY_AGE)));
  }

  /** Returns the offsets of an item's subfields, which are all 0 if the record lacks the item. */
  private static int[] subfieldOffsets(Compound item, byte[] bytes, int offset) {
    if (offset == 0) {
      return ABSENT_ITEM_OFFSETS;
    }
    int[] subfieldOffsets = new int[item.parts().size()];
    item.locateParts(bytes, offset, bytes.length, subfieldOffsets);
    return subfieldOffsets;
  }

  /**
   * Reads the identity. The call sign from the aircraft takes precedence over that of the flight
   * plan.
   */
  private static void readIdentity(
      byte[] bytes, int[] offsets, int[] plan, int[] derived, TargetReport.Builder report) {
    if (offsets[SQUAWK_ITEM] > 0) {
      long item = DataItem.readUnsigned(bytes, offsets[SQUAWK_ITEM], 2);
      boolean garbled = (item & 0x4000) != 0;
      if (!garbled) {
        report.squawk((int) item & 0xfff);
      }
    }
    if (plan[PLAN_CALLSIGN_SUBFIELD] > 0) {
      report.callsign(
          new String(bytes, plan[PLAN_CALLSIGN_SUBFIELD], 7, StandardCharsets.ISO_8859_1));
    }
    // The call sign is marked as invalid if both of its leading bits are set.
    if (offsets[CALLSIGN_ITEM] > 0 && (bytes[offsets[CALLSIGN_ITEM]] & 0xc0) != 0xc0) {
      report.callsign(SixBit.text(DataItem.readUnsigned(bytes, offsets[CALLSIGN_ITEM] + 1, 6)));
    }
    if (derived[ADDRESS_SUBFIELD] > 0) {
      report.aircraft((int) DataItem.readUnsigned(bytes, derived[ADDRESS_SUBFIELD], 3));
    }
    if (derived[IDENTIFICATION_SUBFIELD] > 0) {
      report.callsign(
          SixBit.text(DataItem.readUnsigned(bytes, derived[IDENTIFICATION_SUBFIELD], 6)));
    }
  }

  /**
   * Reads whether the aircraft is on the ground. The transponder's flight status takes precedence
   * over other indications.
   */
  private static void readGroundStatus(
      byte[] bytes, int[] offsets, int[] derived, TargetReport.Builder report) {
    int status =
        derived[FLIGHT_STATUS_SUBFIELD] > 0
            ? bytes[derived[FLIGHT_STATUS_SUBFIELD]] >> 2 & 7
            : FIRST_AMBIGUOUS_FLIGHT_STATUS;
    boolean groundBit =
        derived[ADS_B_STATUS_SUBFIELD] > 0 && (bytes[derived[ADS_B_STATUS_SUBFIELD]] & 2) != 0;
    if (status < FIRST_AMBIGUOUS_FLIGHT_STATUS) {
      report.onGround((status & 1) != 0);
    } else if (groundBit
        || DataItem.isBitSet(bytes, offsets[TRACK_STATUS_ITEM], 5, SURFACE_TARGET_MASK)) {
      report.onGround(true);
    }
  }
}

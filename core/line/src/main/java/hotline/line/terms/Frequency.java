package hotline.line.terms;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.line.base.QuantityFormat;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import java.util.List;

/**
 * A radio frequency on which the parties' aircraft can be called, as a last resort when no
 * operations room can reach a pilot.
 *
 * @param name the name, such as {@code guard}
 * @param kilohertz the frequency, between the aeronautical HF bands and the top of the military UHF
 *     band
 */
public record Frequency(String name, long kilohertz) {
  static final long MIN_KHZ = 2_000;
  private static final long MAX_KHZ = 400_000;

  private static final Codec<Frequency> CODEC =
      RecordCodec.of(
              key(0, "name", NAME, Frequency::name),
              key(1, "kilohertz", Codecs.NON_NEGATIVE_INTEGER, Frequency::kilohertz),
              Frequency::new)
          .inArray();

  public static final Clause<List<Frequency>> CLAUSE =
      Clause.ofItems(
              27,
              "frequencies",
              CODEC,
              16,
              SheetBinding.<Frequency>valueList(
                  SheetBinding.onePerLineHint(SheetText.FREQUENCY_SYNTAX),
                  SheetText::formatFrequency,
                  SheetText::parseFrequency),
              Frequency::name,
              Frequency::formatMegahertz)
          .omittedByDefault();

  public Frequency {
    Unit.INTEGER.requireInRange("kilohertz", kilohertz, MIN_KHZ, MAX_KHZ);
  }

  /** Returns the frequency in the form {@code 121.5 MHz}. */
  public String formatMegahertz() {
    return QuantityFormat.formatDecimal(kilohertz, 1_000) + " MHz";
  }

  /** Returns the name and the frequency, such as {@code guard 121.5 MHz}. */
  public String describe() {
    return name + " " + formatMegahertz();
  }
}

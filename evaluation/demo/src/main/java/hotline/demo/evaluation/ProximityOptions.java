package hotline.demo.evaluation;

import hotline.airspace.Circle;
import hotline.airspace.HeightBand;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedPosition;
import hotline.cli.print.Table;
import hotline.traffic.watch.Recording;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code hotline replay} that measure the area proximity warning. */
final class ProximityOptions {
  @Option(
      names = "--proximity",
      description = {
        "Also measure the area proximity warning. Every second aircraft is treated as ours,",
        "and each flight is declared along its path under the default terms."
      })
  private boolean measureCorridors;

  @Option(
      names = "--block",
      paramLabel = "BLOCK",
      converter = BlockConverter.class,
      description = {
        "Also measure the area proximity warning for a circle that is always active:",
        "centre, radius, floor and ceiling, as in \"47.5N 8.5E; 10nm; FL340; FL360\"."
      })
  private @Nullable Block block;

  record Block(Circle circle, HeightBand heights) {}

  static final class BlockConverter implements ITypeConverter<Block> {
    @Override
    public Block convert(String typed) {
      String[] parts = typed.strip().split("\\s*;\\s*", -1);
      if (parts.length != 4) {
        throw new TypeConversionException(
            "give centre, radius, floor and ceiling, as in \"47.5N 8.5E; 10nm; FL340; FL360\"");
      }
      try {
        return new Block(
            new Circle(TypedPosition.position(parts[0]), TypedDistance.mm(parts[1])),
            TypedHeight.exactBand(parts[2], parts[3]));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /** Returns the rates that the options request, or an empty list if neither option is given. */
  List<ProximityReplay.Rate> measureRates(Recording recording) {
    List<ProximityReplay.Rate> rates = new ArrayList<>();
    if (measureCorridors || block != null) {
      ProximityReplay replay = new ProximityReplay(recording);
      if (measureCorridors) {
        rates.add(replay.measureOwnCorridors());
        rates.add(replay.measureForeignCorridors());
      }
      if (block != null) {
        rates.add(replay.measureBlock(block.circle(), block.heights()));
      }
    }
    return rates;
  }

  static Table rateTable(List<ProximityReplay.Rate> rates) {
    Table table =
        new Table(
            "AREA PROXIMITY",
            "HOURS",
            "ITEMS",
            "PER HOUR",
            "ALARMS",
            "PER HOUR",
            "ENTERED",
            "LEAD");
    for (ProximityReplay.Rate each : rates) {
      table.addRow(
          each.areas(),
          String.format(Locale.ROOT, "%.1f", each.areaHours()),
          Integer.toString(each.items()),
          String.format(Locale.ROOT, "%.1f", each.itemsPerAreaHour()),
          Integer.toString(each.alarms()),
          String.format(Locale.ROOT, "%.1f", each.alarmsPerAreaHour()),
          Integer.toString(each.entered()),
          each.medianLeadS() + " s");
    }
    return table;
  }
}

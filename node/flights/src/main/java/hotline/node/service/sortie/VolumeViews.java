package hotline.node.service.sortie;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.api.input.DeclaredPath;
import hotline.api.view.FlightViews;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.service.terms.TermsService;
import java.util.List;
import java.util.stream.IntStream;

/** Converts exact volumes to the form in which pages and programs receive them. */
public final class VolumeViews {
  private VolumeViews() {}

  public static List<FlightViews.Volume> toVolumeViews(List<ExactVolume> volumes) {
    return IntStream.range(0, volumes.size())
        .mapToObj(i -> toVolumeView(i, volumes.get(i)))
        .toList();
  }

  public static FlightViews.Volume toVolumeView(int volumeIndex, ExactVolume exactVolume) {
    Footprint footprint = exactVolume.volume().footprint();
    return new FlightViews.Volume(
        volumeIndex,
        switch (footprint) {
          case Circle circle -> TermsService.toLatLngNanodegrees(List.of(circle.centre()));
          case Outline outline -> TermsService.toLatLngNanodegrees(outline.vertices());
        },
        switch (footprint) {
          case Circle circle -> circle.radiusMm();
          case Outline _ -> null;
        },
        PlaceText.describeBand(exactVolume.volume().heights()),
        Micros.toInstant(exactVolume.volume().times().startUs()),
        Micros.toInstant(exactVolume.volume().times().endUs()),
        DeclaredPath.toLines(exactVolume.path()));
  }
}

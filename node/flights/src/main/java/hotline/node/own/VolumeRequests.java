package hotline.node.own;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Outline;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedPathPoint;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedTime;
import hotline.api.request.NoticeRequest;
import hotline.line.commitment.ExactVolume;
import java.util.List;

/** Converts volumes to the text form in which a user or a system submits them to the API. */
public final class VolumeRequests {
  private VolumeRequests() {}

  public static List<NoticeRequest.Volume> toRequestVolumes(List<ExactVolume> exactVolumes) {
    return exactVolumes.stream().map(VolumeRequests::toRequestVolume).toList();
  }

  public static NoticeRequest.Volume toRequestVolume(ExactVolume exact) {
    Datum datum = exact.volume().heights().datum();
    List<String> outline =
        switch (exact.volume().footprint()) {
          case Circle circle -> List.of(TypedPosition.write(circle.centre()));
          case Outline corners -> corners.vertices().stream().map(TypedPosition::write).toList();
        };
    String radius =
        exact.volume().footprint() instanceof Circle circle
            ? TypedDistance.write(circle.radiusMm())
            : null;
    return new NoticeRequest.Volume(
        outline,
        radius,
        TypedHeight.write(datum, exact.volume().heights().floor()),
        TypedHeight.write(datum, exact.volume().heights().ceiling()),
        TypedTime.write(exact.volume().times().startUs()),
        TypedTime.write(exact.volume().times().endUs()),
        TypedPathPoint.lines(exact.path()));
  }
}

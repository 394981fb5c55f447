package hotline.console.keepout;

import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews.AffectedFlight;
import hotline.api.view.KeepOutViews.KeepOut;
import hotline.api.view.KeepOutViews.KeepOutArea;
import hotline.api.view.KeepOutViews.KeepOutEffect;
import hotline.api.view.MessagingViews;
import hotline.api.view.Understood;
import hotline.console.map.Outlines;
import hotline.console.page.PageContext;
import java.util.List;

/** Presents keep-outs. */
public final class KeepOutDisplay {
  private KeepOutDisplay() {}

  /** Returns the address of the form that changes a keep-out. */
  public static String changeUrl(String id) {
    return KeepOutForm.PATH + "/" + id;
  }

  /** Returns whether this node can change a message: an own keep-out in its current version. */
  public static boolean canChange(PageContext page, MessagingViews.Message message) {
    Understood meaning = message.understood();
    return message.own()
        && meaning.keepOut() != null
        && meaning.lifted() == null
        && meaning.replacedBy() == null
        && page.isInCurrentMode(message);
  }

  /** Returns the outlines of volumes as JSON, for {@code draw.js}. */
  public static String outlinesOf(List<FlightViews.Volume> volumes) {
    return Outlines.of(volumes).toString();
  }

  /** Returns the shape to which {@code draw.js} fits the map: an outline, or a centre line. */
  public static String shapeOf(KeepOutArea area) {
    return Outlines.of(area).toString();
  }

  /** Returns the flights of this party that a keep-out affects, or none if they are unknown. */
  public static List<AffectedFlight> affectedFlights(KeepOut keepOut) {
    KeepOutEffect effect = keepOut.affected();
    return effect == null ? List.of() : effect.flights();
  }
}

package hotline.demo.stage;

import java.util.Locale;

/** The names of the parties, categories, zone and posts in the demo. */
public final class DemoNames {
  public static final String NORTH = "north";
  public static final String SOUTH = "south";

  /** The category of flights that only pass through the area. */
  public static final String TRANSIT_CATEGORY = "transit";

  /** The category of flights that remain and operate in the area. */
  public static final String PATROL_CATEGORY = "patrol";

  /** The category of the sorties that a chapter declares for itself. */
  public static final String TRAINING_CATEGORY = "training";

  /** The zone to which the condition in the suspension chapter applies. */
  public static final String CONDITION_ZONE = "east";

  public static final String DUTY_POST = "duty";
  public static final String SUPERVISOR_POST = "supervisor";

  private DemoNames() {}

  public static String capitalise(String name) {
    return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
  }
}

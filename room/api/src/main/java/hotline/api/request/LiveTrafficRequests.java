package hotline.api.request;

import java.util.Set;

/** Names the requests about live traffic that a node executes even without its record. */
public final class LiveTrafficRequests {
  private static final Set<Class<?>> WITHOUT_RECORD =
      Set.of(
          AlertRequest.Accept.class,
          AlertRequest.Nuisance.class,
          AlertRequest.Warn.class,
          ProximityRequest.Acknowledge.class,
          StripRequest.Release.class,
          StripRequest.ReleaseExpected.class,
          TrafficRequest.RunFeed.class);

  private LiveTrafficRequests() {}

  public static boolean worksWithoutRecord(Class<?> requestType) {
    return WITHOUT_RECORD.contains(requestType);
  }
}

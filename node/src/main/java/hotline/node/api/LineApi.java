package hotline.node.api;

/**
 * A node's API for its own party, used by pages, command line and {@code /line/v1}. Queries read
 * the verified state. Thread-safe.
 */
public interface LineApi
    extends LineView,
        NodeQueries.Summary,
        NodeQueries.Planning,
        NodeQueries.FlightChecks,
        NodeQueries.Alarms,
        NodeQueries.Entries,
        NodeQueries.Disclosures,
        NodeQueries.SealedBytes,
        NodeQueries.Bundles,
        NodeQueries.Calls,
        PlanApi,
        SheetApi,
        ImportApi,
        KeyApi,
        ReviewApi,
        TrafficApi,
        ConformanceApi,
        AlertApi,
        ProximityApi,
        StickApi {}

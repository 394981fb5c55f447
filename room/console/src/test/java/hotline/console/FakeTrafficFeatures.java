package hotline.console;

import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.alarm.CheckName;
import hotline.api.query.ConnectorApi;
import hotline.api.query.ConnectorApi.ConnectorState;
import hotline.api.query.ConnectorApi.ConnectorStatus;
import hotline.api.query.FlightAttentionApi;
import hotline.api.query.FlightAttentionApi.FollowedFlight;
import hotline.api.query.FlightAttentionApi.OffPlanFlight;
import hotline.api.query.FlightAttentionApi.OutOfTimeFlight;
import hotline.api.query.FlightAttentionApi.UndeclaredFlight;
import hotline.api.query.GuidanceApi;
import hotline.api.query.HealthApi;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.query.ImportApi;
import hotline.api.query.LayerApi;
import hotline.api.query.OutlookApi;
import hotline.api.query.PermissionApi;
import hotline.api.query.PositionApi;
import hotline.api.query.PrivateStateApi;
import hotline.api.query.ProgressApi;
import hotline.api.query.TakeOffApi;
import hotline.api.view.BroadViews;
import hotline.api.view.CheckState;
import hotline.api.view.ConformanceViews;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightObstacle;
import hotline.api.view.LevelFinding;
import hotline.api.view.PlanViews;
import hotline.api.view.StripViews;
import hotline.api.view.TermsViews;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.FlightCoverage;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of the fake node that holds traffic, alerts, health checks and offline transfers, which
 * tests can modify.
 */
public abstract class FakeTrafficFeatures extends FakeFeatures {
  /** The reason why the record is closed; null if it is open. */
  public @Nullable String recordClosedReason;

  @Override
  public Optional<Sentence> urgentOnly() {
    return Optional.ofNullable(recordClosedReason).map(Sentence::verbatim);
  }

  /** The health checks. Initially, all of them pass. */
  public final List<HealthCheck> healthChecks =
      new CopyOnWriteArrayList<>(
          Stream.of(CheckName.values())
              .map(name -> new HealthCheck(name, "", CheckState.HEALTHY, 0L, null, null))
              .toList());

  @Override
  public HealthApi health() {
    return () -> List.copyOf(healthChecks);
  }

  public final List<ConnectorStatus> connectorStatuses =
      new CopyOnWriteArrayList<>(
          List.of(
              new ConnectorStatus(
                  "phones",
                  "ntfy",
                  "ntfy.example.org:443",
                  ConnectorState.WORKING,
                  null,
                  4_000L,
                  Samples.todayAt("06:00:00"),
                  12,
                  0,
                  0,
                  null)));

  @Override
  public LayerApi layers() {
    return () ->
        List.of(new LayerApi.Layer("command-post", true, Samples.NOW, "M. Okafor", Samples.NOW));
  }

  @Override
  public ConnectorApi connectors() {
    return () -> List.copyOf(connectorStatuses);
  }

  public final List<OffPlanFlight> offPlanFlights = new CopyOnWriteArrayList<>();
  public final List<FlightAttentionApi.PastFlight> pastFlights = new CopyOnWriteArrayList<>();
  public final List<OutOfTimeFlight> outOfTimeFlights = new CopyOnWriteArrayList<>();
  public final List<FlightAttentionApi.LateFlight> lateFlights = new CopyOnWriteArrayList<>();
  public final List<FlightAttentionApi.OwnMeeting> ownMeetings = new CopyOnWriteArrayList<>();
  public final List<PlanViews.OwnConflict> ownConflicts = new CopyOnWriteArrayList<>();
  public final List<UndeclaredFlight> undeclaredFlights = new CopyOnWriteArrayList<>();

  public volatile PositionViews.SharedTraffic sharedTraffic =
      new PositionViews.SharedTraffic(Instant.EPOCH, List.of(), List.of(), List.of(), null, 0);

  @Override
  public PositionApi positions() {
    return new PositionApi() {
      @Override
      public PositionViews.SharedTraffic sharedTraffic() {
        return sharedTraffic;
      }

      @Override
      public byte[] signedPositions(String party, String from, int minutes) {
        return new byte[0];
      }

      @Override
      public Optional<PositionViews.SharedTraffic> pastSharedTraffic(Instant at) {
        return Optional.empty();
      }
    };
  }

  @Override
  public ProgressApi progress() {
    return () -> List.copyOf(runningTasks);
  }

  @SuppressWarnings("this-escape")
  public final FakePermissions permissions = new FakePermissions(this);

  @Override
  public PermissionApi permissions() {
    var _ = requireRecordOpen();
    return permissions;
  }

  public final List<FlightObstacle> obstacles = new CopyOnWriteArrayList<>();
  public final List<GuidanceApi.PilotInstruction> pilotInstructions = new CopyOnWriteArrayList<>();

  @Override
  public GuidanceApi guidance() {
    return new GuidanceApi() {
      @Override
      public List<FlightObstacle> obstacles(String id) {
        return List.copyOf(obstacles);
      }

      @Override
      public List<LevelFinding> levels(String id) {
        return List.of();
      }

      @Override
      public List<PilotInstruction> pilotInstructions() {
        return List.copyOf(pilotInstructions);
      }
    };
  }

  public final List<TakeOffApi.TakeOff> takeOffs = new CopyOnWriteArrayList<>();
  public final Map<String, Instant> nextTakeOffs = new HashMap<>();

  @Override
  public PrivateStateApi privateStates() {
    return _ -> Optional.empty();
  }

  @Override
  public TakeOffApi departures() {
    return new TakeOffApi() {
      @Override
      public Optional<TakenOff> takenOff(String id) {
        return Optional.of(new TakenOff(Instant.EPOCH));
      }

      @Override
      public List<TakeOff> takeOffs() {
        return List.copyOf(takeOffs);
      }

      @Override
      public Optional<TakeOff> takeOff(String id) {
        return takeOffs.stream().filter(each -> each.entity().equals(id)).findFirst();
      }
    };
  }

  @Override
  public FlightAttentionApi flightAttention() {
    return new FlightAttentionApi() {
      @Override
      public Map<String, Instant> nextTakeOffs() {
        return Map.copyOf(nextTakeOffs);
      }

      @Override
      public List<OffPlanFlight> offPlanFlights() {
        return List.copyOf(offPlanFlights);
      }

      @Override
      public List<OutOfTimeFlight> outOfTimeFlights() {
        return List.copyOf(outOfTimeFlights);
      }

      @Override
      public List<PastFlight> pastFlights() {
        return List.copyOf(pastFlights);
      }

      @Override
      public List<FollowedFlight> followedFlights() {
        return List.of();
      }

      @Override
      public List<LateFlight> lateFlights() {
        return List.copyOf(lateFlights);
      }

      @Override
      public List<OwnMeeting> ownMeetings() {
        return List.copyOf(ownMeetings);
      }

      @Override
      public FlightCoverage flightCoverage() {
        return flightCoverage;
      }

      @Override
      public List<BroadViews.StateDue> broadFlightsDue() {
        return List.of();
      }

      @Override
      public List<UndeclaredFlight> undeclaredFlights() {
        return List.copyOf(undeclaredFlights);
      }
    };
  }

  final List<TrafficViews.Feed> feeds = new CopyOnWriteArrayList<>(SampleTraffic.feeds());
  final List<ProgressApi.RunningTask> runningTasks = new CopyOnWriteArrayList<>();
  public volatile FlightCoverage flightCoverage = FlightCoverage.NONE;
  public volatile UnreliableTraffic unreliableTraffic = UnreliableTraffic.NONE;
  public volatile List<TrafficViews.Track> ownEmergencies = List.of();
  public volatile StripViews.Attention stripsNeedingAttention = StripViews.Attention.NONE;
  public volatile List<StripViews.AircraftStrip> strips = List.of();
  final Map<Long, AlertViews.Detail> alertDetails = new ConcurrentHashMap<>();
  volatile List<TrafficViews.Track> tracks = SampleTraffic.tracks();
  final List<TrafficViews.Alert> alerts = new CopyOnWriteArrayList<>(SampleTraffic.alerts());

  final List<ProximityViews.Warning> proximityWarnings = new CopyOnWriteArrayList<>();
  final List<ProximityViews.Exclusion> proximityExclusions = new CopyOnWriteArrayList<>();

  @Override
  public List<ProximityViews.Warning> proximityWarnings(boolean all) {
    return proximityWarnings;
  }

  @Override
  public List<ProximityViews.Exclusion> proximityExclusions() {
    return proximityExclusions;
  }

  @Override
  public Map<String, Sentence> surroundingFlights() {
    return Map.of();
  }

  /** The result of each search for the moves of a flight. */
  public volatile FlightMoves movesToFind =
      new FlightMoves(
          3,
          Samples.NOW,
          List.of(
              new FlightMoves.SuggestedMove(1_000, 0),
              new FlightMoves.SuggestedMove(-2_000, 0),
              new FlightMoves.SuggestedMove(0, 300)),
          null);

  private final Map<String, FlightMoves> foundMoves = new ConcurrentHashMap<>();

  @Override
  public FlightMoves findMoves(String entity) {
    foundMoves.put(entity, movesToFind);
    var _ = logCall("find-moves " + entity);
    return movesToFind;
  }

  @Override
  public List<PlanViews.OwnConflict> ownConflicts() {
    return List.copyOf(ownConflicts);
  }

  @Override
  public OutlookApi outlooks() {
    return (_, _) -> Optional.empty();
  }

  @Override
  public Optional<FlightMoves> recentMoves(String entity) {
    return Optional.ofNullable(foundMoves.get(entity));
  }

  /** Logs a request, and returns its reply. */
  abstract Reply logCall(String call);

  /** The result of importing a transfer file; null if the import is refused. */
  public @Nullable StickImport importResult;

  public final List<Arrived> offlineImports = new CopyOnWriteArrayList<>();

  /** The posts that have reported that alarms are audible. */
  public final Set<String> postsWithWorkingSound = ConcurrentHashMap.newKeySet();

  @Override
  public Optional<byte[]> exportTransferFile(int part) {
    return part == 1 ? Optional.of(new byte[] {'s'}) : Optional.empty();
  }

  @Override
  public Carried pendingTransferSize() {
    return new Carried(2, 1);
  }

  @Override
  public ImportApi.ImportedFile importFile(byte[] file) {
    throw new BadInput("import.no-items");
  }

  @Override
  public byte[] spreadsheetTemplate() {
    return new byte[] {'t'};
  }

  @Override
  public byte[] exportDay(String day) {
    return new byte[] {'d'};
  }

  @Override
  public ImportApi.ImportReview reviewImport(ImportApi.ImportQuery query) {
    throw new BadInput("import.file-gone");
  }

  @Override
  public StickImport importTransferFile(byte[] file) {
    if (importResult == null) {
      throw new RefusedException("file-changed", "The file is not as it was written.");
    }
    return importResult;
  }

  @Override
  public List<Arrived> statementsFromOfflineTransfer(int limit) {
    return offlineImports;
  }

  @Override
  public List<TrafficViews.Feed> feeds() {
    return feeds;
  }

  @Override
  public UnreliableTraffic unreliableTraffic() {
    return unreliableTraffic;
  }

  @Override
  public TrafficViews.Sky trafficSummary() {
    return SampleTraffic.trafficSummary();
  }

  @Override
  public List<TrafficViews.Track> tracks(int limit) {
    return tracks;
  }

  @Override
  public List<TrafficViews.Alert> alerts(boolean all) {
    return alerts;
  }

  @Override
  public Optional<AlertViews.Detail> alert(long number) {
    return alerts.stream()
        .filter(each -> each.number() == number)
        .findFirst()
        .map(each -> alertDetails.getOrDefault(number, SampleTraffic.alertDetail(each)));
  }

  @Override
  public AlertViews.Counts alertCounts() {
    return new AlertViews.Counts(Samples.todayAt("06:00:00"), 40, 2, 3, 5, 1, 0);
  }

  @Override
  public List<StripViews.AircraftStrip> strips() {
    return strips;
  }

  @Override
  public List<StripViews.AircraftStrip> watchedAircraftOf(String flight) {
    return strips;
  }

  @Override
  public List<StripViews.StripRelease> stripReleases() {
    return List.of();
  }

  @Override
  public StripViews.Attention stripsNeedingAttention() {
    return stripsNeedingAttention;
  }

  @Override
  public List<ConformanceViews.Formation> formations() {
    return List.of();
  }

  @Override
  public Optional<ConformanceViews.FlownBy> aircraftIdentifiers(String notice) {
    return conformance().stream()
        .filter(each -> each.entity().equals(notice))
        .map(ConformanceViews.Flight::flownBy)
        .findFirst();
  }

  @Override
  public List<ConformanceViews.Flight> conformance() {
    return SampleConformance.flights();
  }

  public TermsViews.Rules rules =
      new TermsViews.Rules(2, 2, List.of(), false, null, Sentence.verbatim(""), List.of());

  @Override
  public TermsViews.Rules rules() {
    return rules;
  }

  @Override
  public List<TrafficViews.Track> ownEmergencies() {
    return ownEmergencies;
  }

  final List<BackstopFinding> backstopFindings = new CopyOnWriteArrayList<>();

  @Override
  public List<BackstopFinding> backstopFindings() {
    return backstopFindings;
  }
}

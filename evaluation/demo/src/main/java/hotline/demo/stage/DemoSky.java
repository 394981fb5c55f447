package hotline.demo.stage;

import hotline.casebook.play.SimulatedAdsbReceiver;
import hotline.traffic.RecordedTrack;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The aircraft that the nodes see. Each side has a simulated receiver, which reports each aircraft
 * once a second, by the real clock, for as long as the demo runs. The routine traffic repeats every
 * hour, and the chapters add aircraft of their own.
 *
 * <p>This class is thread-safe.
 */
public final class DemoSky implements AutoCloseable {
  /** The name of the feed in each side's settings. */
  public static final String FEED_NAME = "receiver";

  /** Addresses are synthetic, because one aircraft can appear in several recorded hours. */
  private static final int ROUTINE_ADDRESS_BASE = 0x100000;

  private static final int ADDED_ADDRESS_BASE = 0x200000;
  private static final long REPORT_INTERVAL_MS = 1_000;

  /** An added aircraft, and the parties whose receivers report it. */
  private record Aircraft(RecordedTrack track, Set<String> seenBy) {}

  private final Map<String, SimulatedAdsbReceiver> receiversByParty;
  private final long startUs =
      SwissHours.toEpochMicros(Instant.now().truncatedTo(ChronoUnit.SECONDS));
  private final Map<Integer, Aircraft> addedByAddress = new ConcurrentHashMap<>();
  private final AtomicInteger nextAddress = new AtomicInteger(ADDED_ADDRESS_BASE);
  private final Thread sender =
      Thread.ofPlatform().daemon().name("sky").unstarted(this::sendReports);
  private volatile List<RecordedTrack> routineTracks = List.of();

  /** The addresses of the latest reports, as the IDs of their tracks. */
  private volatile Set<String> sending = Set.of();

  private DemoSky(Map<String, SimulatedAdsbReceiver> receiversByParty) {
    this.receiversByParty = receiversByParty;
  }

  /** Opens the receivers' ports. They send nothing until {@link #start} is called. */
  public static DemoSky open() throws IOException {
    return new DemoSky(
        Map.of(
            DemoNames.NORTH, SimulatedAdsbReceiver.open(),
            DemoNames.SOUTH, SimulatedAdsbReceiver.open()));
  }

  /** Returns the address of each party's receiver. */
  public Map<String, String> receiverAddresses() {
    return receiversByParty.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().address()));
  }

  /** Reads the routine traffic, and starts to send it. */
  public void start() {
    routineTracks = RoutineTraffic.read(startUs);
    sender.start();
  }

  /** Adds an aircraft that both sides see, and returns its transponder address. */
  public int add(RecordedTrack track) {
    return add(new Aircraft(track, receiversByParty.keySet()));
  }

  private int add(Aircraft aircraft) {
    int address = nextAddress.getAndIncrement();
    addedByAddress.put(address, aircraft);
    return address;
  }

  /** Adds an aircraft without a transponder, which only its own party tracks. */
  public int addSeenOnlyBy(String party, RecordedTrack track) {
    return add(new Aircraft(track, Set.of(party)));
  }

  /** Makes an added aircraft climb or descend by the given height, from now on. */
  public void changeLevel(int address, long feet) {
    long nowUs = SwissHours.toEpochMicros(Instant.now());
    changeTrack(address, track -> FlightTracks.withLevelChange(track, nowUs, feet));
  }

  public void changeTrack(int address, UnaryOperator<RecordedTrack> change) {
    addedByAddress.computeIfPresent(
        address, (_, aircraft) -> new Aircraft(change.apply(aircraft.track()), aircraft.seenBy()));
  }

  /** Removes the added aircraft that have this call sign. */
  public void remove(String callsign) {
    addedByAddress.values().removeIf(each -> each.track().callsign().equals(callsign));
  }

  /** Removes all added aircraft. */
  public void removeAdded() {
    addedByAddress.clear();
  }

  /** Returns whether the aircraft of a track is still in the sky. */
  boolean isSending(String trackId) {
    return sending.contains(trackId.split("/", -1)[0]);
  }

  private void sendReports() {
    try {
      while (true) {
        sendReportsAt(Instant.now());
        Thread.sleep(REPORT_INTERVAL_MS);
      }
    } catch (InterruptedException e) {
      // The demo has ended.
    }
  }

  private void sendReportsAt(Instant now) {
    long nowUs = SwissHours.toEpochMicros(now);
    long routineUs = startUs + Math.floorMod(nowUs - startUs, SwissHours.HOUR_US);
    StringBuilder lines = new StringBuilder();
    Set<String> sent = new HashSet<>();
    for (int i = 0; i < routineTracks.size(); i++) {
      int length = lines.length();
      SbsText.appendReport(routineTracks.get(i), ROUTINE_ADDRESS_BASE + i, routineUs, now, lines);
      if (lines.length() > length) {
        sent.add("%06x".formatted(ROUTINE_ADDRESS_BASE + i));
      }
    }
    receiversByParty.forEach((party, receiver) -> {
      StringBuilder all = new StringBuilder(lines);
      addedByAddress.forEach((address, aircraft) -> {
        int length = all.length();
        if (aircraft.seenBy().contains(party)) {
          SbsText.appendReport(aircraft.track(), address, nowUs, now, all);
        }
        if (all.length() > length) {
          sent.add("%06x".formatted(address));
        }
      });
      receiver.send(all.toString());
    });
    sending = sent;
  }

  @Override
  public void close() throws IOException {
    sender.interrupt();
    for (SimulatedAdsbReceiver receiver : receiversByParty.values()) {
      receiver.close();
    }
  }
}

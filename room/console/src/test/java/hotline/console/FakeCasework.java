package hotline.console;

import hotline.api.query.CaseworkApi;
import hotline.api.query.LineApi;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.api.view.casefile.EvidenceViews.RecordedTraffic;
import hotline.api.view.casefile.EvidenceViews.TrackReading;
import hotline.api.view.casefile.EvidenceViews.WithheldFiles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The casework queries of the fake node. Initially nothing waits, and no file is stored. */
public final class FakeCasework implements CaseworkApi {
  public final List<WaitingItem> waitingItems = new CopyOnWriteArrayList<>();

  /** The references of this party's incidents, by the number of an alert or the id of a message. */
  public final Map<String, String> incidentsBySource = new ConcurrentHashMap<>();

  public final List<FlightEvent> flightEvents = new CopyOnWriteArrayList<>();

  public final List<EvidenceTransfer> transfers = new CopyOnWriteArrayList<>();

  private final LineApi line;

  FakeCasework(LineApi line) {
    this.line = line;
  }

  @Override
  public List<WaitingItem> waitingItems() {
    return List.copyOf(waitingItems);
  }

  @Override
  public Optional<String> incidentForAlert(long number) {
    return Optional.ofNullable(incidentsBySource.get(Long.toString(number)));
  }

  @Override
  public Optional<String> incidentForMessage(String message) {
    return Optional.ofNullable(incidentsBySource.get(message));
  }

  @Override
  public List<Acknowledgement> acknowledgements(String id) {
    MessagingViews.Message message = line.messages().message(id).orElseThrow();
    Instant at = message.delivery().accepted();
    String officer = Objects.toString(message.delivery().acceptedBy(), "");
    return at == null
        ? List.of()
        : List.of(new Acknowledgement(message.own() ? "south" : "north", officer, at));
  }

  @Override
  public List<FlightEvent> flightEvents(Set<String> entities, Instant from, Instant to) {
    return flightEvents.stream().filter(event -> entities.contains(event.entity())).toList();
  }

  @Override
  public Optional<RecordedTraffic> recordedTraffic(
      String id, @Nullable String from, @Nullable String position) {
    return line.incidents()
        .incident(id)
        .map(each -> new RecordedTraffic(each.from(), each.to(), List.of(), 0));
  }

  @Override
  public List<EvidenceTransfer> evidenceTransfers(String id) {
    return List.copyOf(transfers);
  }

  @Override
  public Optional<WithheldFiles> withheldFiles(String id) {
    return Optional.of(new WithheldFiles(List.of()));
  }

  @Override
  public Optional<TrackReading> readTrack(byte[] file, boolean isTrack) {
    return Optional.empty();
  }

  @Override
  public Optional<TrackReading> sealedTrack(String item) {
    return Optional.empty();
  }

  @Override
  public Optional<StoredFile> storedFile(String sha256) {
    return Optional.empty();
  }
}

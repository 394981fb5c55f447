package hotline.console;

import hotline.node.api.AlertApi;
import hotline.node.api.ConformanceApi;
import hotline.node.api.DirectApi;
import hotline.node.api.ImportApi;
import hotline.node.api.KeyApi;
import hotline.node.api.LineApi;
import hotline.node.api.LineQueries;
import hotline.node.api.NodeQueries;
import hotline.node.api.PlanApi;
import hotline.node.api.ProximityApi;
import hotline.node.api.RecordUnavailableException;
import hotline.node.api.ReviewApi;
import hotline.node.api.SheetApi;
import hotline.node.api.StickApi;
import hotline.node.api.TrafficApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets one test double implement every feature of the API. Like a real node, it refuses the
 * features that need the record while the record is closed.
 */
public abstract class FakeFeatures
    implements LineApi,
        LineQueries.Notices,
        LineQueries.Conflicts,
        NodeQueries.Alarms,
        LineQueries.Offers,
        LineQueries.AllTerms,
        LineQueries.RulesInForce,
        LineQueries.Channel,
        LineQueries.OutsideNotices,
        LineQueries.Watches,
        LineQueries.Breaches,
        LineQueries.Counts,
        LineQueries.Incidents,
        LineQueries.Cases,
        LineQueries.Outsiders,
        NodeQueries.Planning,
        NodeQueries.FlightChecks,
        NodeQueries.Entries,
        NodeQueries.Disclosures,
        NodeQueries.SealedBytes,
        NodeQueries.Bundles,
        DirectApi,
        PlanApi,
        SheetApi,
        ImportApi,
        KeyApi,
        ReviewApi,
        TrafficApi,
        ConformanceApi,
        AlertApi,
        ProximityApi,
        StickApi {
  private FakeFeatures ifRecordOpen() {
    urgentOnly()
        .ifPresent(reason -> {
          throw new RecordUnavailableException(reason);
        });
    return this;
  }

  @Override
  public LineQueries.Notices notices() {
    return ifRecordOpen();
  }

  @Override
  public LineQueries.Conflicts conflicts() {
    return ifRecordOpen();
  }

  @Override
  public NodeQueries.Alarms messages() {
    return this;
  }

  @Override
  public LineQueries.Offers status() {
    return ifRecordOpen();
  }

  @Override
  public LineQueries.AllTerms terms() {
    return ifRecordOpen();
  }

  @Override
  public LineQueries.RulesInForce rulesVersion() {
    return ifRecordOpen();
  }

  @Override
  public LineQueries.Channel channel() {
    return ifRecordOpen();
  }

  @Override
  public LineQueries.OutsideNotices outsideNotices() {
    return this;
  }

  @Override
  public LineQueries.Watches watches() {
    return this;
  }

  @Override
  public LineQueries.Breaches claims() {
    return ifRecordOpen();
  }

  @Override
  public LineQueries.Counts counts() {
    return ifRecordOpen();
  }

  @Override
  public LineQueries.Incidents incidents() {
    return ifRecordOpen();
  }

  @Override
  public LineQueries.Cases workingGroup() {
    return ifRecordOpen();
  }

  @Override
  public LineQueries.Outsiders outsiders() {
    return ifRecordOpen();
  }

  @Override
  public NodeQueries.Planning previews() {
    return ifRecordOpen();
  }

  @Override
  public NodeQueries.FlightChecks flightChecks() {
    return ifRecordOpen();
  }

  @Override
  public NodeQueries.Entries record() {
    return ifRecordOpen();
  }

  @Override
  public NodeQueries.Disclosures disclosures() {
    return ifRecordOpen();
  }

  @Override
  public NodeQueries.SealedBytes sealedFiles() {
    return ifRecordOpen();
  }

  @Override
  public NodeQueries.Bundles bundles() {
    return ifRecordOpen();
  }

  @Override
  public PlanApi planner() {
    return ifRecordOpen();
  }

  @Override
  public SheetApi sheets() {
    return ifRecordOpen();
  }

  @Override
  public ImportApi imports() {
    return ifRecordOpen();
  }

  @Override
  public KeyApi partyKeys() {
    return ifRecordOpen();
  }

  @Override
  public ReviewApi phrases() {
    return ifRecordOpen();
  }

  @Override
  public TrafficApi traffic() {
    return ifRecordOpen();
  }

  @Override
  public ConformanceApi ownAircraft() {
    return ifRecordOpen();
  }

  @Override
  public AlertApi alerts() {
    return ifRecordOpen();
  }

  @Override
  public ProximityApi proximity() {
    return ifRecordOpen();
  }

  /** The statements that arrived directly. */
  public final List<Unrecorded> unrecorded = new ArrayList<>();

  @Override
  public DirectApi direct() {
    return ifRecordOpen();
  }

  @Override
  public List<Unrecorded> unrecorded() {
    return unrecorded;
  }

  @Override
  public Optional<byte[]> unrecordedStatement(String id) {
    return unrecorded.stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .map(_ -> new byte[1]);
  }

  @Override
  public StickApi stick() {
    return ifRecordOpen();
  }
}

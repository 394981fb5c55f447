package hotline.node.service.incident;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.api.query.LineQueries;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.FileSort;
import hotline.line.LineState;
import hotline.line.base.Reference;
import hotline.line.body.IncidentBody;
import hotline.line.casefile.CaseFileRegistry;
import hotline.line.casefile.MotionsAndTasks;
import hotline.line.casefile.breach.Breach;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.Incident;
import hotline.line.casefile.incident.IncidentFile;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.service.common.AttributionViews;
import hotline.node.service.common.References;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Builds the views of incidents. The parties' accounts are shown side by side and are never merged.
 */
public final class IncidentViews implements LineQueries.IncidentQueries {
  /**
   * The maximum number of exhibits that are listed for each party among those that belong to no
   * incident. The newest are listed, and older ones remain in the record.
   */
  private static final int LISTED_UNATTACHED_EXHIBITS_MAX = 1_000;

  private final ViewContext context;
  private final ReferenceResolver referenceResolver;
  private final AttributionViews attributionViews;
  private final MotionViews motionViews;
  private final ExhibitViews exhibitViews;

  public IncidentViews(
      ViewContext context, ReferenceResolver referenceResolver, SealedFiles sealedFiles) {
    this.context = context;
    this.referenceResolver = referenceResolver;
    attributionViews = new AttributionViews(context);
    motionViews = new MotionViews(context);
    exhibitViews = new ExhibitViews(context, sealedFiles);
  }

  @Override
  public List<CaseViews.IncidentLine> allIncidents() {
    return context.read(state -> state.incidents().allIncidents()).reversed().stream()
        .flatMap(each -> findIncidentFile(each.id()).stream())
        .map(this::toIncidentSummary)
        .toList();
  }

  /**
   * Returns the incident with this ID and everything that has been submitted to it, or empty if
   * there is no such incident.
   */
  Optional<IncidentFile> findIncidentFile(StatementId id) {
    return context.read(state -> state.incidents().incidentFile(id));
  }

  private CaseViews.IncidentLine toIncidentSummary(IncidentFile file) {
    Incident incident = file.incident();
    return new CaseViews.IncidentLine(
        ReferenceResolver.shortReference(incident),
        attributionViews.toView(incident.said()),
        incident.content().title(),
        Micros.toInstant(incident.content().time().fromUs()),
        Micros.toInstant(incident.content().time().toUs()),
        file.exhibits().size() + file.breaches().size(),
        file.agreedFacts().size(),
        motionViews.countOverdueActions(file.dues()),
        file.closings().closed());
  }

  @Override
  public Optional<CaseViews.Incident> incident(String idOrReference) {
    return referenceResolver
        .resolveIncident(idOrReference)
        .flatMap(this::findIncidentFile)
        .map(this::toIncidentView);
  }

  private CaseViews.Incident toIncidentView(IncidentFile file) {
    IncidentBody.Open content = file.incident().content();
    Position position = content.position().orElse(null);
    HeightBand band = content.band().orElse(null);
    return new CaseViews.Incident(
        ReferenceResolver.shortReference(file.incident()),
        attributionViews.toView(file.incident().said()),
        content.title(),
        Micros.toInstant(content.time().fromUs()),
        Micros.toInstant(content.time().toUs()),
        position == null ? null : PlaceText.describePosition(position, context.terms()),
        band == null ? null : PlaceText.describeBand(band),
        context.currentAndFormerParties().stream()
            .map(party -> toAccountView(file, party))
            .toList(),
        exhibitViewsOf(file),
        motionViews.toMotionViews(file.agreedFacts()),
        motionViews.toMotionViews(file.otherFacts()),
        motionViews.toFindingViews(file),
        motionViews.toDueActionViews(file.dues()),
        content.refers().stream().map(each -> References.displayName(context, each)).toList(),
        motionViews.toClosingHistoryView(file.closings()));
  }

  private CaseViews.Account toAccountView(IncidentFile file, String party) {
    Optional<Exhibit> account = file.latestAccountBy(party);
    return new CaseViews.Account(
        party,
        attributionViews.isOwnParty(party),
        account.map(each -> attributionViews.toView(each.said())).orElse(null),
        account.map(each -> exhibitText(each.content())).orElse(null));
  }

  private static String exhibitText(IncidentBody.Exhibit content) {
    return switch (content) {
      case IncidentBody.Open open -> open.words();
      case IncidentBody.Account account -> account.words();
      case IncidentBody.Claim claim -> claim.words();
      case IncidentBody.Evidence _, IncidentBody.Disclosure _ -> "";
    };
  }

  /**
   * Returns the views of all accounts, exhibits and breach claims of an incident, in the order of
   * the record.
   */
  private List<CaseViews.Exhibit> exhibitViewsOf(IncidentFile file) {
    List<CaseViews.Exhibit> all = new ArrayList<>();
    for (List<Exhibit> versions : file.accounts().values()) {
      for (Exhibit each : versions) {
        all.add(exhibitViews.toView(each, !each.equals(versions.getLast())));
      }
    }
    for (Exhibit each : file.exhibits()) {
      all.add(exhibitViews.toView(each, false));
    }
    for (Breach each : file.breaches()) {
      all.add(exhibitViews.toView(each));
    }
    all.sort(Comparator.comparingLong(each -> each.by().index()));
    return all;
  }

  @Override
  public Optional<CaseViews.Filed> filed(String idOrReference) {
    return referenceResolver
        .resolveIncidentOrCase(idOrReference)
        .flatMap(id -> context.read(state -> findContainingIncidentOrCase(state, id)));
  }

  private static Optional<CaseViews.Filed> findContainingIncidentOrCase(
      LineState state, StatementId id) {
    MotionsAndTasks motionsAndTasks = state.motionsAndTasks();
    Optional<Exhibit> exhibit = state.incidents().exhibit(id);
    StatementId file =
        motionsAndTasks
            .motion(id)
            .map(motion -> motion.content().file())
            .or(() -> motionsAndTasks.task(id).map(due -> due.content().file()))
            .or(() -> exhibit.map(Exhibit::incident))
            .orElse(id);
    return motionsAndTasks
        .fileType(file)
        .map(sort ->
            sort == CaseFileRegistry.FileType.CASE
                ? new CaseViews.Filed(FileSort.CASE, Reference.ofCase(file))
                : new CaseViews.Filed(FileSort.INCIDENT, Reference.ofIncident(file)))
        .or(() -> exhibit.map(_ -> new CaseViews.Filed(FileSort.NONE, null)));
  }

  @Override
  public List<CaseViews.Exhibit> unattachedExhibits() {
    return context
        .read(state ->
            context.currentAndFormerParties().stream()
                .flatMap(party ->
                    state
                        .incidents()
                        .unattachedExhibits(party, LISTED_UNATTACHED_EXHIBITS_MAX)
                        .stream())
                .toList())
        .stream()
        .map(each -> exhibitViews.toView(each, false))
        .sorted(Comparator.<CaseViews.Exhibit>comparingLong(each -> each.by().index()).reversed())
        .toList();
  }
}

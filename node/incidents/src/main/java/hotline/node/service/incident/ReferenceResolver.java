package hotline.node.service.incident;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.line.base.NoticeRef;
import hotline.line.base.Reference;
import hotline.line.casefile.incident.Incident;
import hotline.line.casefile.workinggroup.Case;
import hotline.line.rule.CaseRefusals;
import hotline.node.base.RuleRefusals;
import hotline.node.message.StatementText;
import hotline.node.service.common.References;
import hotline.node.service.common.ViewContext;
import hotline.node.service.notice.NoticeService;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds incidents, working group cases and notices by their ID or short reference. */
public final class ReferenceResolver {
  private final ViewContext context;
  private final NoticeService noticeService;

  public ReferenceResolver(ViewContext context, NoticeService noticeService) {
    this.context = context;
    this.noticeService = noticeService;
  }

  static String shortReference(Incident incident) {
    return Reference.ofIncident(incident.id());
  }

  static String shortReference(Case workingGroupCase) {
    return Reference.ofCase(workingGroupCase.id());
  }

  /**
   * Returns the ID of the incident that {@code idOrReference} denotes. The name is a short
   * reference or a hexadecimal ID.
   */
  Optional<StatementId> resolveIncident(String idOrReference) {
    String normalised = idOrReference.strip().toUpperCase(Locale.ROOT);
    return normalised.startsWith("I-")
        ? References.findUnique(
                context.read(state -> state.incidents().allIncidents()),
                ReferenceResolver::shortReference,
                normalised)
            .map(Incident::id)
        : StatementText.parseId(idOrReference.strip().toLowerCase(Locale.ROOT));
  }

  /**
   * Returns the ID of the working group case that {@code idOrReference} denotes. The name is a
   * short reference or a hexadecimal ID.
   */
  Optional<StatementId> resolveCase(String idOrReference) {
    String normalised = idOrReference.strip().toUpperCase(Locale.ROOT);
    return normalised.startsWith("K-")
        ? References.findUnique(
                context.read(state -> state.cases().allCases()),
                ReferenceResolver::shortReference,
                normalised)
            .map(Case::id)
        : StatementText.parseId(idOrReference.strip().toLowerCase(Locale.ROOT));
  }

  /**
   * Returns the ID of the incident that {@code idOrReference} denotes, and refuses the request if
   * the name cannot be resolved.
   */
  StatementId requireIncident(String idOrReference) {
    return resolveIncident(idOrReference)
        .orElseThrow(() ->
            RuleRefusals.toException(
                CaseRefusals.FILE_UNKNOWN, Sentence.of("refused.file.incident")));
  }

  /**
   * Returns the ID of the working group case that {@code idOrReference} denotes, and refuses the
   * request if the name cannot be resolved.
   */
  StatementId requireCase(String idOrReference) {
    return resolveCase(idOrReference)
        .orElseThrow(() ->
            RuleRefusals.toException(CaseRefusals.FILE_UNKNOWN, Sentence.of("refused.file.case")));
  }

  /**
   * Returns the ID of the incident or working group case that {@code idOrReference} denotes. The
   * name is a short reference or a hexadecimal ID.
   */
  Optional<StatementId> resolveIncidentOrCase(String idOrReference) {
    return idOrReference.strip().toUpperCase(Locale.ROOT).startsWith("K-")
        ? resolveCase(idOrReference)
        : resolveIncident(idOrReference);
  }

  /**
   * Returns the ID of the incident or working group case that {@code idOrReference} denotes, and
   * refuses the request if the name cannot be resolved.
   */
  StatementId requireIncidentOrCase(String idOrReference) {
    return resolveIncidentOrCase(idOrReference)
        .orElseThrow(() ->
            RuleRefusals.toException(CaseRefusals.FILE_UNKNOWN, Sentence.of("refused.file.any")));
  }

  /**
   * Converts each name to a statement ID. A name is a hexadecimal ID, or the short reference of an
   * incident, case or notice.
   */
  List<StatementId> resolveStatementIds(List<String> idsOrReferences) {
    List<StatementId> all = new ArrayList<>();
    for (String idOrReference : idsOrReferences) {
      all.add(
          resolveStatementId(idOrReference)
              .orElseThrow(() ->
                  new RefusedException(
                      RefusalCodes.NOT_UNDERSTOOD,
                      Sentence.of("reply.no-statement", idOrReference))));
    }
    return all;
  }

  private Optional<StatementId> resolveStatementId(String idOrReference) {
    String normalised = idOrReference.strip().toUpperCase(Locale.ROOT);
    if (normalised.startsWith("N-")) {
      return noticeService.findLatestNoticeRef(normalised).flatMap(this::declaringStatementId);
    }
    return resolveIncidentOrCase(idOrReference);
  }

  /** Returns the ID of the statement that declared the latest version of a notice. */
  private Optional<StatementId> declaringStatementId(NoticeRef notice) {
    return context
        .read(state ->
            state
                .notices()
                .findLive(notice.entity())
                .map(each -> each.index())
                .or(() -> state.notices().findEnded(notice.entity()).map(each -> each.index())))
        .flatMap(context.view()::statement)
        .map(Statement::id);
  }
}

package hotline.line.casefile;

import java.util.List;

/**
 * Shows which parties have closed an incident or a case, and whether all have done so.
 *
 * @param said the latest {@value CaseFileRegistry#CLOSINGS_PER_PARTY_MAX} CLOSE statements and
 *     REOPEN statements of each party, in record order
 * @param by the parties whose CLOSE statement is still in effect, because nothing has been added
 *     since
 * @param closed whether all parties have closed the incident or case, so that nothing can be added
 *     until one of them reopens it
 */
public record ClosingStatus(List<Closing> said, List<String> by, boolean closed) {
  /** The status of an incident or case that no party has closed or reopened. */
  public static final ClosingStatus NONE = new ClosingStatus(List.of(), List.of(), false);

  public ClosingStatus {
    said = List.copyOf(said);
    by = List.copyOf(by);
  }
}

package hotline.node.service.notice;

import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.List;

/**
 * A flight that has been read and validated, but not declared.
 *
 * @param notice the notice as the record would hold it
 * @param readBack describes the corridor of a route; empty for typed volumes
 * @param terms the terms under which it was read
 */
public record DraftedFlight(
    Notice notice, List<ExactVolume> volumes, Sentence readBack, Terms terms) {}

package hotline.line.casefile.incident;

import hotline.line.body.IncidentBody;
import hotline.line.casefile.Attribution;
import hotline.line.rule.Digested;

/**
 * A party's opinion of an account, evidence, disclosure or claim that another party contributed to
 * an incident.
 */
public record Assessment(Attribution said, IncidentBody.View view, String reason)
    implements Digested {}

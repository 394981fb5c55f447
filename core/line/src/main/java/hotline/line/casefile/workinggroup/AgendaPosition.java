package hotline.line.casefile.workinggroup;

import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.Attribution;
import hotline.line.rule.Digested;

/** A party's stated position on one agenda item of a working group case. */
public record AgendaPosition(Attribution said, WorkingGroupBody.Position content)
    implements Digested {}

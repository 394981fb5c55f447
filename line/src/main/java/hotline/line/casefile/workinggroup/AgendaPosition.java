package hotline.line.casefile.workinggroup;

import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.Attribution;
import hotline.line.rule.Digested;

/** A party's position on an item of an agenda. */
public record AgendaPosition(Attribution said, WorkingGroupBody.Position content)
    implements Digested {}

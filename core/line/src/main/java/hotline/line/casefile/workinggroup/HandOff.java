package hotline.line.casefile.workinggroup;

import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.Attribution;
import hotline.line.rule.Digested;

/** Records that a party has referred a message to the working group. */
public record HandOff(Attribution said, WorkingGroupBody.HandOff content) implements Digested {}

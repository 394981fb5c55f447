package hotline.line.overtaking;

import hotline.line.status.ChannelStatus;

/**
 * A suspension that an overtaken statement has lifted. This is possible under rules versions 1 and
 * 2, which accept such a statement.
 *
 * @param restoration the status that lifted the suspension, signed without knowledge of it
 */
public record UndoneSuspension(ChannelStatus suspension, ChannelStatus restoration) {}

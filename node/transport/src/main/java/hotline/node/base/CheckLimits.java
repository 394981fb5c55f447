package hotline.node.base;

/**
 * The limits on what a node reads in order to say whether a flight is clear. They bound the work
 * that another party can cause. Beyond a limit, an answer says what it has left out, and is never
 * "clear". They are not settings; only tests replace them.
 *
 * @param keepOuts the number of each party's keep-outs that are checked. Twice as many are held in
 *     memory, because those that are over or switched off stay in effect until they are lifted
 * @param messages the number of open messages that are held in memory at each end of a group, and
 *     the number of one party's recent alarms that are certain to be in memory
 * @param nearbyFlights the number of other flights that are compared with one flight without a
 *     request
 * @param importedFlights the number of flights on other pages of an import with which one page is
 *     compared
 * @param ownMeetings the number of conflicts between this party's flights that are all listed
 * @param names the number of flights or keep-outs that one sentence names
 */
public record CheckLimits(
    int keepOuts,
    int messages,
    int nearbyFlights,
    int importedFlights,
    int ownMeetings,
    int names) {
  public static final CheckLimits DEFAULT = new CheckLimits(500, 100, 200, 2_000, 5_000, 12);
}

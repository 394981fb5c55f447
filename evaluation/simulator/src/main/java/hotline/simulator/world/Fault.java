package hotline.simulator.world;

/**
 * The kinds of fault that the simulator injects. A report counts how often each kind occurred,
 * because a run proves nothing about a kind that never occurred in it.
 *
 * <p>The labels are the keys of {@code simulate --json}, so a released label must not change.
 */
public enum Fault {
  CALL_LOST("call lost"),
  ANSWER_LOST("answer lost"),
  CALL_DELAYED("call delayed"),
  CALL_DOUBLED("call duplicated"),
  CALL_OVERTAKEN("call overtaken"),
  LINK_CUT("link cut"),
  CLOCK_DRIFT("clock drifts"),
  CLOCK_JUMP("clock jumps"),
  POWER_CUT("power cut"),
  POWER_CUT_WRITING("power cut in a write"),
  UNFORCED_LOST("unsynced write lost"),
  WRITE_TORN("write torn"),
  DISK_FULL("disk full"),
  SYNC_FAILED("sync failed"),
  DISK_SLOW("disk slow"),
  FORGED_STATEMENT("lie: forged statement"),
  REPLAYED("lie: statement of another line"),
  REPEATED("lie: old statement again"),
  DOUBLE_USED("lie: number used twice"),
  TWO_HISTORIES("lie: two histories"),
  REWRITTEN_HISTORY("lie: rewritten history"),
  BROKEN_PROMISE("lie: broken promise"),
  INVALID_ENTRY("lie: invalid entry ordered"),
  WRONG_OUTCOME("lie: wrong outcome root"),
  FALSE_OPENING("lie: opening that does not match"),
  FALSE_ANSWER("lie: details withheld or made up"),
  NO_COSIGNATURE("lie: cosignature withheld"),
  SILENCE("lie: silence"),
  DELAY("lie: delay"),
  GARBAGE("lie: garbage"),
  FALSE_REFUSAL("lie: false refusal"),
  LATE_RELEASE("lie: statement recorded late"),
  FROZEN_FOLLOWER("lie: follower kept on an old checkpoint"),
  OMITTED_VOLUME("lie: volume omitted"),
  KEY_CHANGED("node key changed"),
  STOLEN_BEFORE("node key used by a thief before its end"),
  STOLEN_KEY("ended key used by a thief"),
  OFFICER_KEY_CHANGED("officer's key changed"),
  OFFICER_KEY_STOLEN("officer's key used by a thief before its end"),
  OFFICER_KEY_ENDED("ended officer's key used by a thief"),
  STOP_FLOOD("flood of STOPs"),
  QUESTION_FLOOD("flood of questions"),
  LIFTING_OVERTAKES("STOP lifted before it is delivered"),
  PARTY_JOINS("party joins while a STOP is in effect"),
  OFF_PLAN("flight deviates from its plan"),
  MISADDRESSED("misaddressed STOP"),
  FEED_SILENT("traffic feed falls silent"),
  HOST_STALLS("host stops recording"),
  ONE_WAY_LINK("one-way link");

  private final String label;

  Fault(String label) {
    this.label = label;
  }

  /** Returns the fault's name in reports. */
  public String label() {
    return label;
  }
}

package hotline.bench.outcome;

/** The ways in which the same days are flown. */
enum Arm {
  NO_LINE("No line", Procedure.NONE, Watch.NONE),
  EXACT("Exact flights", Procedure.EXACT, Watch.NONE),
  EXACT_READY("Exact flights, Ready", Procedure.EXACT_READY, Watch.NONE),
  DRIFTING("Exact flights, Ready, up to 2 min off the time", Procedure.DRIFTING, Watch.NONE),
  BROAD_READY("Broad flights, Ready", Procedure.BROAD_READY, Watch.NONE),
  LEVELS("Levels", Procedure.NONE.withLevelsKeptBy(1), Watch.NONE),
  MOST_LEVELS("Levels (90 %)", Procedure.NONE.withLevelsKeptBy(0.9), Watch.NONE),
  LEVELS_READY(
      "Levels, broad flights, Ready", Procedure.BROAD_READY.withLevelsKeptBy(1), Watch.NONE),
  MOST_LEVELS_READY(
      "Levels (90 %), broad flights, Ready",
      Procedure.BROAD_READY.withLevelsKeptBy(0.9), Watch.NONE),
  WATCH("Watch", Procedure.NONE, Watch.ALL_AIRCRAFT),
  OWN_WATCH("Exact flights, Ready, watch of own aircraft", Procedure.EXACT_READY, Watch.OWN),
  SHARED_WATCH("Exact flights, Ready, shared positions", Procedure.EXACT_READY, Watch.SHARED),
  EVERYTHING(
      "Levels, broad flights, Ready, watch",
      Procedure.BROAD_READY.withLevelsKeptBy(1),
      Watch.ALL_AIRCRAFT);

  /** What the parties declare of their flights. */
  enum Disclosure {
    NOTHING,
    EXACT,
    BROAD
  }

  /**
   * How the parties plan their flights.
   *
   * @param usesReady whether the officers check each flight before its take-off
   * @param levelKeepingShare the share of the flights that cruise at their party's levels, or 0 if
   *     the levels are not divided
   * @param drifts whether a flight gains or loses time after its officer has last checked it
   */
  record Procedure(
      Disclosure disclosure, boolean usesReady, double levelKeepingShare, boolean drifts) {
    static final Procedure NONE = new Procedure(Disclosure.NOTHING, false, 0, false);
    static final Procedure EXACT = new Procedure(Disclosure.EXACT, false, 0, false);
    static final Procedure EXACT_READY = new Procedure(Disclosure.EXACT, true, 0, false);
    static final Procedure DRIFTING = new Procedure(Disclosure.EXACT, true, 0, true);
    static final Procedure BROAD_READY = new Procedure(Disclosure.BROAD, true, 0, false);

    Procedure withLevelsKeptBy(double share) {
      return new Procedure(disclosure, usesReady, share, drifts);
    }
  }

  /** What each party's live watch sees. */
  enum Watch {
    NONE,
    ALL_AIRCRAFT,
    /** The party's feed shows only its own aircraft. */
    OWN,
    /** The party also receives the positions of the other party's declared flights. */
    SHARED
  }

  final String title;

  @SuppressWarnings("ImmutableEnumChecker") // The record has only immutable components.
  final Procedure procedure;

  final Watch watch;

  Arm(String title, Procedure procedure, Watch watch) {
    this.title = title;
    this.procedure = procedure;
    this.watch = watch;
  }

  boolean isBroad() {
    return procedure.disclosure() == Disclosure.BROAD;
  }

  boolean isWatched() {
    return watch != Watch.NONE;
  }
}

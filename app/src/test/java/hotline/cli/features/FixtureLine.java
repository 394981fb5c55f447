package hotline.cli.features;

import java.util.Locale;

/**
 * The lines that {@link FixtureRecorder} stores for a release, in the order of their recording.
 * Those whose data expires soonest come last.
 */
enum FixtureLine {
  EVIDENCE(EvidenceLine::write, EvidenceLine::assertOpensWhole),
  BROAD(BroadLine::write, BroadLine::assertOpensWhole),
  SORTIES(SortieLine::write, SortieLine::assertOpensWhole),
  STRIPS(StripLine::write, StripLine::assertOpensWhole),
  RULES_4(Rules4Line::write, Rules4Line::assertOpensWhole),
  URGENT_PROFILE(UrgentProfileLine::write, UrgentProfileLine::assertOpensWhole),
  SHARING(SharingWriter::write, SharingCheck::assertOpensWhole),
  FACTS(FactsLine::write, FactsLine::assertOpensWhole),
  FOLDERS(EveryFeatureWriter::write, EveryFeatureCheck::assertOpensWhole),
  CHANGES(ChangesLine::write, ChangesLine::assertOpensWhole),
  TRAFFIC(TrafficLine::write, TrafficLine::assertOpensWhole);

  private interface Step {
    void run(LineSite site) throws Exception;
  }

  @SuppressWarnings("ImmutableEnumChecker")
  private final Step writer;

  @SuppressWarnings("ImmutableEnumChecker")
  private final Step check;

  FixtureLine(Step writer, Step check) {
    this.writer = writer;
    this.check = check;
  }

  /** Returns the name of the line's ZIP file, without its extension. */
  String fileName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  void write(LineSite site) throws Exception {
    writer.run(site);
  }

  /** Starts the site's nodes and runs all checks. */
  void assertOpensWhole(LineSite site) throws Exception {
    check.run(site);
  }
}

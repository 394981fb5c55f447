package hotline.node.service.notice;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.disclosure.WithholdReason;
import hotline.line.notice.Notice;
import hotline.line.planning.Enquiry;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.planning.Shift;
import hotline.line.planning.ShiftSearch;
import hotline.line.terms.Terms;
import hotline.node.api.NoticeRequest;
import hotline.node.api.RefusedException;
import hotline.node.base.Micros;
import hotline.node.details.DetailExchange;
import hotline.node.service.common.ServiceContext;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the nearest shift that clears a notice, by asking every other party for the volumes that
 * any allowed shift might meet. That there is none is said only when all of it was opened
 * (docs/design.md#nobody-says-unable-before-everything-was-opened).
 */
final class ShiftFinder {
  private static final long MICROS = 1_000_000;

  private static final String FULL = WithholdReason.ANSWER_FULL.code();
  private static final Set<String> OVERTAKEN =
      Set.of(WithholdReason.NOT_LIVE.code(), WithholdReason.UNKNOWN_NOTICE.code());

  /** Notices of others may be amended while they are asked about. */
  private static final int TRIES_MAX = 3;

  private final ServiceContext context;
  private final DetailExchange details;

  ShiftFinder(ServiceContext context, DetailExchange details) {
    this.context = context;
    this.details = details;
  }

  /** A notice was amended or ended while it was asked about. */
  private static final class Overtaken extends IOException {
    private static final long serialVersionUID = 1;

    Overtaken(String code) {
      super(code);
    }
  }

  /**
   * The nearest shift of an own notice without conflict; empty if every allowed one was tried.
   *
   * @throws RefusedException if not everything is known that they would have to be clear of
   */
  Optional<NoticeRequest.Shift> find(Notice own, Terms terms) {
    for (int tries = 1; ; tries++) {
      try {
        return search(own, terms);
      } catch (Overtaken overtaken) {
        if (tries == TRIES_MAX) {
          throw unknown(overtaken);
        }
      } catch (IOException failed) {
        throw unknown(failed);
      }
    }
  }

  private static RefusedException unknown(IOException why) {
    return new RefusedException("not-known", Sentence.of("notice.shift-unknown", why.getMessage()));
  }

  private Optional<NoticeRequest.Shift> search(Notice own, Terms terms) throws IOException {
    List<ExactVolume> volumes =
        details
            .store()
            .own(own.ref())
            .orElseThrow(() ->
                new RefusedException("volumes-missing", Sentence.of("notice.volumes-missing")));
    ShiftSearch.Result result =
        ShiftSearch.search(
            volumes,
            KnownVolumes.of(others(own, volumes, terms), terms.separation()),
            terms.planning(),
            nowUs());
    return switch (result) {
      case ShiftSearch.Exhausted _ -> Optional.empty();
      case ShiftSearch.Found found -> Optional.of(request(own, found.shift()));
    };
  }

  private static NoticeRequest.Shift request(Notice own, Shift shift) {
    int version = Math.toIntExact(own.version());
    return switch (shift) {
      case Shift.InHeight(long feet) ->
          new NoticeRequest.Shift(own.entity().hex(), feet, null, null, version);
      case Shift.InTime(long us) ->
          new NoticeRequest.Shift(own.entity().hex(), null, us / MICROS, null, version);
    };
  }

  private long nowUs() {
    return Micros.of(context.clock().instant());
  }

  /** Everything that any allowed shift might meet, opened by its owners. */
  private List<NoticeVolumes> others(Notice own, List<ExactVolume> volumes, Terms terms)
      throws IOException {
    SortedMap<NoticeRef, NoticeVolumes> known = new TreeMap<>();
    for (Extents extents : enquiries(volumes, terms)) {
      for (Map.Entry<String, SortedMap<NoticeRef, RecordedNotice>> party :
          around(own, extents, terms).entrySet()) {
        List<NoticeRef> wanted = List.copyOf(party.getValue().keySet());
        for (int from = 0; from < wanted.size(); from += DetailRequest.WANTED_MAX) {
          List<NoticeRef> batch =
              wanted.subList(from, Math.min(wanted.size(), from + DetailRequest.WANTED_MAX));
          ask(party.getKey(), extents, batch, party.getValue());
        }
        // Volumes that were opened earlier are known too.
        for (NoticeRef each : wanted) {
          known.put(
              each, new NoticeVolumes(each, List.copyOf(details.store().opened(each).values())));
        }
      }
    }
    return List.copyOf(known.values());
  }

  /** One enquiry, or as many as the terms' bounds make of a long notice. */
  private static List<Extents> enquiries(List<ExactVolume> volumes, Terms terms) {
    return switch (Enquiry.of(volumes, terms.planning(), terms.granularity(), terms.limits())) {
      case Enquiry.Allowed(Extents extents) -> List.of(extents);
      case Enquiry.Refused(var why) -> {
        if (volumes.size() == 1) {
          throw new RefusedException(why.code(), Sentence.of("notice.shift-too-large"));
        }
        List<ExactVolume> inTime =
            volumes.stream()
                .sorted(Comparator.comparingLong(each -> each.volume().times().startUs()))
                .toList();
        List<Extents> parts = new ArrayList<>();
        parts.addAll(enquiries(inTime.subList(0, inTime.size() / 2), terms));
        parts.addAll(enquiries(inTime.subList(inTime.size() / 2, inTime.size()), terms));
        yield parts;
      }
    };
  }

  /** By party, its notices that are not over and meet these extents, as the record has them. */
  private Map<String, SortedMap<NoticeRef, RecordedNotice>> around(
      Notice own, Extents extents, Terms terms) {
    List<Notice> met =
        context.read(state ->
            state
                .notices()
                .meeting(
                    context.party(),
                    own.mode(),
                    extents.list(),
                    terms.separation().datumMarginFt()));
    long nowUs = nowUs();
    Map<String, SortedMap<NoticeRef, RecordedNotice>> byParty = new TreeMap<>();
    for (Notice each : met) {
      if (each.endUs() >= nowUs) {
        byParty
            .computeIfAbsent(each.party(), _ -> new TreeMap<>())
            .put(each.ref(), DetailExchange.recorded(each, nowUs));
      }
    }
    return byParty;
  }

  /** Asks until all are opened; those that did not fit into one answer again. */
  private void ask(
      String party, Extents extents, List<NoticeRef> wanted, Map<NoticeRef, RecordedNotice> record)
      throws IOException {
    List<NoticeRef> left = wanted;
    while (!left.isEmpty()) {
      var answers =
          details.ask(
              party,
              new DetailRequest(new DetailRequest.OnBehalfOf.Enquiry(extents), left),
              record);
      List<NoticeRef> full = new ArrayList<>();
      for (var each : answers.entrySet()) {
        switch (each.getValue()) {
          case DetailAnswer.Told.Volumes _ -> {}
          case DetailAnswer.Told.Nothing(String code) when code.equals(FULL) ->
              full.add(each.getKey());
          case DetailAnswer.Told.Nothing(String code) when OVERTAKEN.contains(code) ->
              throw new Overtaken(code);
          case DetailAnswer.Told.Nothing(String code) -> throw new IOException(party + ": " + code);
          case DetailAnswer.Told.False(String code, String _) ->
              throw new IOException(party + ": " + code);
        }
      }
      if (full.size() == left.size()) {
        throw new IOException(party + ": " + FULL);
      }
      left = full;
    }
  }
}

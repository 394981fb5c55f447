package hotline.node.service.upkeep;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.PrivateStateApi;
import hotline.api.request.NoticeRequest;
import hotline.flight.Sortie;
import hotline.line.base.EntityId;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.node.base.Micros;
import hotline.node.own.CopiedFlightStore;
import hotline.node.own.FlightData;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.StatementService;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.sortie.SortieReader;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Exports the {@link FlightData} of this party's flights, and restores it to their copies on
 * another line. It sends nothing. This class is thread-safe.
 */
public final class PrivateStateService implements PrivateStateApi {
  private static final int ITEMS_MAX = 100;
  private static final Pattern KIND = Pattern.compile("[a-z-]{1,40}");
  private static final Pattern ENTITY =
      Pattern.compile("[0-9a-f]{" + 2 * EntityId.LENGTH_BYTES + "}");

  private final ServiceContext context;
  private final CopiedFlightStore copies;
  private final NoticeService notices;
  private final PrivateStore store;

  public PrivateStateService(ServiceContext context, PrivateStore store, NoticeService notices) {
    this.context = context;
    this.notices = notices;
    this.store = store;
    copies = store.copiedFlights();
  }

  @Override
  public Optional<PrivateState> privateState(String id) {
    Notice flight = findOwn(id).orElse(null);
    try {
      return flight == null
          ? Optional.empty()
          : Optional.of(
              new PrivateState(
                  flight.entity().hex(),
                  legsOf(flight),
                  copies.export(flight.versionRef()),
                  copies.findLost(flight.entity()).orElse(List.of()),
                  copies.findFormer(flight.entity()).map(EntityId::hex).orElse(null)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the private data of a flight", e);
    }
  }

  private NoticeRequest.@Nullable Route legsOf(Notice flight) throws IOException {
    Sortie sortie = store.ownAirspace(flight.versionRef()).planned().flown().sortie();
    if (sortie == null) {
      return null;
    }
    String text = SortieReader.textOf(sortie, context.inputReader()).write();
    String start = Micros.toInstant(sortie.startUs()).toString();
    return new NoticeRequest.Route(List.of(text), null, null, null, start, null, null);
  }

  public Reply restore(NoticeRequest.RestorePrivateState request) {
    Notice copy = findOwn(request.entity()).orElse(null);
    if (copy == null) {
      return StatementService.refused(Refusals.NOTICE_UNKNOWN, request.entity());
    }
    if (!ENTITY.matcher(request.former()).matches()
        || request.items().size() > ITEMS_MAX
        || !request.items().stream().allMatch(each -> KIND.matcher(each.kind()).matches())) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("private-state.invalid"));
    }
    try {
      copies.restore(
          copy.versionRef(),
          new EntityId(HexFormat.of().parseHex(request.former())),
          request.items());
      List<String> lost = copies.findLost(copy.entity()).orElse(List.of());
      return Reply.ok(
          lost.isEmpty()
              ? Sentence.of("private-state.restored")
              : Sentence.of("private-state.lost", FlightData.describe(lost)));
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    } finally {
      context.changes().increment();
    }
  }

  private Optional<Notice> findOwn(String id) {
    return notices.findLiveNotice(id).filter(each -> each.party().equals(context.party()));
  }
}

<%-- The strips of our aircraft below the map. The fold itself is not live, so an update leaves it as it is. --%>
@import hotline.api.query.IfRecordOpen
@import hotline.api.view.StripViews.StripState
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@import hotline.console.watch.StripRow
@param hotline.console.page.PageContext page
!{var rows = IfRecordOpen.queryOrEmptyList(() -> StripRow.listFor(page));}
<details class="strips" id="strips" open>
  <summary id="strip-counts" data-live>
    ${page.text("strip.title")}
    @for(var state : java.util.List.of(StripState.AIRBORNE, StripState.NOT_SEEN, StripState.LANDED, StripState.EXPECTED))
      !{long count = rows.stream().filter(row -> row.strip().state() == state).count();}
      @if(count > 0)<span>${page.word("strip.count", state)}: ${count}</span>@endif
    @endfor
    @for(var concern : rows.stream().flatMap(row -> row.concerns().stream()).distinct().sorted().limit(2).toList())
      ${AlarmShapes.renderLabelledShape(concern.priority(), page.word("strip.concern", concern))}
    @endfor
  </summary>
  <ol id="strip-rows" data-live>
    @for(var row : rows.stream().limit(StripRow.ROWS_MAX).toList())
      !{var strip = row.strip();}
      !{String key = row.selectionKey();}
      <li class="${row.concerns().isEmpty() ? null : row.concerns().getFirst().priority()}" data-key="strip-${strip.number()}" data-id="strip-${strip.number()}" data-select="${key}">
        <a class="name" href="${key == null ? "/traffic#tsh" : "/?view=map&select=" + key}" data-select="${key}">${Format.isolateValue(strip.name())}</a>
        <span class="concerns">
          @for(var concern : row.concerns())
            ${AlarmShapes.renderLabelledShape(concern.priority(), page.word("strip.concern", concern))}
          @else
            ${page.word("strip.count", strip.state())}
          @endfor
        </span>
        <span class="where">
          @if(strip.state() == StripState.NOT_SEEN)
            ${page.localise(strip.words())}
          @elseif(row.track() != null)
            ${strip.state() == StripState.LANDED ? page.text("strip.since", strip.since()) : TrafficText.formatLevel(row.track())} · ${TrafficText.describePlace(page, row.track())}
            @if(strip.released())· ${page.text("strip.released")}@endif
          @endif
        </span>
        <span>
          @if(strip.flight() != null)
            !{var flight = row.notice() == null ? null : hotline.console.present.FlightText.of(page, row.notice());}
            <a href="${page.noticeUrl(strip.flight().entity())}">${page.text("strip.flight-period", row.notice() == null ? page.word("notice.state", strip.flight().state()) : Format.periodHtml(flight.start(), flight.end(), page.now()))}</a>
          @endif
        </span>
        <div class="actions">
          @if(row.notice() != null && !row.notice().phase().hasLeft()
              && (strip.state() == StripState.EXPECTED || (strip.state() == StripState.LANDED && strip.offer() == null)))
            @template.takeoff.ready(page, row.notice().entity(), "btn")
          @endif
          @if(row.notice() != null && page.offers(hotline.api.request.Right.SPEAK) && hotline.console.notice.NoticePage.canChangeInFlight(page, row.notice()))
            <a class="btn quiet" href="${page.noticeUrl(row.notice().entity())}#change">${page.text("change.heading")}</a>
          @endif
          @if(row.concerns().contains(StripRow.Concern.DEVIATION) && row.notice() != null && row.track() != null)@template.takeoff.asFlown(page, row.notice().entity(), "btn")@endif
          @if(row.mayBeScramble(page.now()))@template.traffic.scramble(page, strip)@endif
          @template.traffic.stripOffer(page, strip, "btn")
          @if(strip.state() == StripState.NOT_SEEN && strip.canBeReleased())@template.traffic.release(page, strip, "btn")@endif
        </div>
      </li>
    @endfor
    @if(rows.size() > StripRow.ROWS_MAX)<li><a href="/traffic#tsh">${page.text("strip.more", rows.size() - StripRow.ROWS_MAX)}</a></li>@endif
  </ol>
</details>

<%-- The strip of each of our aircraft, beginning with those that are not seen. --%>
@import hotline.api.view.NoticeStatus
@import hotline.api.view.StripViews
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
!{var all = page.api().ownAircraft().strips();}
!{var strips = all.stream().limit(200).toList();}
@template.part.table("tsh", page.text("strip.title"), page.textColumns("strip.columns"), rows = @`
  @for(var strip : strips)
    !{var flight = strip.flight();}
    !{boolean missing = strip.state() == StripViews.StripState.NOT_SEEN && strip.expectedLoss() == null;}
    <tr data-key="strip-${strip.number()}">
      <th scope="row">${Format.isolateValue(strip.name())}</th>
      <td class="full">@if(missing)<b class="v warn">${page.localise(strip.words())}</b>@else${page.localise(strip.words())}@endif</td>
      <td>${Format.timeToTheSecond(strip.since(), page.now())}</td>
      <td>
        @if(flight != null)
          <a href="${page.noticeUrl(flight.entity())}">${Format.isolateValue(flight.name())}</a>
          <span class="note">${page.word("notice.state", flight.state())}</span>
        @elseif(strip.standing())
          ${page.text("strip.standing")}
        @endif
      </td>
      <td>
        <div class="row">
          @template.traffic.stripOffer(page, strip, "btn")
          @if(strip.canBeReleased())@template.traffic.release(page, strip, "btn quiet")@endif
        </div>
      </td>
    </tr>
  @endfor
`, none = page.text("strip.none"), live = "ts", aside = @`
  ${page.text("traffic.private")}
  @if(all.size() > strips.size())${page.text("strip.more", all.size() - strips.size())}@endif
`)

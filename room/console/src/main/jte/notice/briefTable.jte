<%-- Flights in a few words each. --%>
@import gg.jte.Content
@import hotline.console.page.Format
@import hotline.console.notice.NoticePage
@import hotline.console.present.FlightText
@import hotline.api.view.LineMode
@import hotline.api.view.FlightViews
@import java.util.List
@param hotline.console.page.PageContext page
@param Content heading
@param List<FlightViews.Notice> flights
@param Content aside = null
@if(!page.isTrial())
  @template.part.table("hf", heading, page.textColumns("flights.brief.columns"), none = page.text("flights.none"), aside = aside,
      live = "table", rows = @`
    @for(var notice : flights)
      !{var flight = FlightText.of(page, notice);}
      !{String remark = notice.conflicts() > 0 ? "flights.remark.conflict" : NoticePage.remarkKey(page, notice);}
      <tr class="${notice.conflicts() > 0 || NoticePage.isOffPlan(notice) ? "p2" : null}">
        <th scope="row">
          ${page.partyBadge(notice.party(), false)} ${flight.link()} <span class="note">${notice.category()}</span>
          @if(notice.mode() != LineMode.LIVE)<span class="tag">${page.word("frame.mode", notice.mode())}</span>@endif
        </th>
        <td class="full">${flight.where()}</td>
        <td>${flight.levels()}</td>
        <td>${flight.times()}</td>
        <td>${Format.describeStart(flight.start(), flight.end(), page.now())}</td>
        <td>${flight.state()}@if(remark != null) · ${page.text(remark)}@endif</td>
      </tr>
    @endfor
  `)
@endif

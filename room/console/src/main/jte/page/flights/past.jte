<%-- The past flights that an officer must end. One whose aircraft is unaccounted for is not ticked. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.view.NoticeStatus
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
!{var all = page.api().flightAttention().pastFlights();}
!{var shown = all.stream().limit(NoticeRequest.EndPast.FLIGHTS_MAX).toList();}
!{var form = page.form(NoticeRequest.EndPast.class);}
<main class="page" id="main">
  @template.part.form(form, body = @`
    <p>${page.text("past-flights.about")}</p>
    @if(!shown.isEmpty())
      <div class="row">
        <button class="btn go big">${page.text("past-flights.end")}</button>
        <span class="soft">${page.text("past-flights.effect")}</span>
      </div>
    @endif
    @template.part.table("past", page.text("flights.past.title"), page.textColumns("past-flights.columns"),
      none = page.text("past-flights.none"),
      aside = shown.size() < all.size() ? page.text("past-flights.oldest", shown.size(), all.size()) : null,
      rows = @`
      @for(var flight : shown)
        <tr>
          <th scope="row">
            <label>
              <input type="checkbox" name="${form.checkedFieldName("entities")}" value="${flight.entity()}" checked="${!flight.needsAttention()}">
              ${Format.isolateValue(flight.name())}
            </label>
          </th>
          <td><a href="${page.noticeUrl(flight.entity())}">${page.time(flight.end())}</a></td>
          <td class="full">
            @if(flight.state() == NoticeStatus.ACCEPTED)
              ${page.text("past-flights.not-activated")}
            @elseif(flight.state() == NoticeStatus.ACTIVATED)
              ${page.text("past-flights.activated")}
            @else
              <b>${page.text("past-flights.off-plan")}</b>
            @endif
            @if(flight.watched())<b>${page.text("past-flights.watched")}</b>@endif
          </td>
        </tr>
      @endfor
    `)
  `)
</main>

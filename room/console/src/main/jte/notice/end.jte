<%-- Ends a flight, or cancels one that is not yet due, after a confirmation, because the record
     cannot undo that. The key closes the confirmation if another officer amends the flight meanwhile. --%>
@import hotline.api.view.NoticeStatus
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.present.FlightText flight
@param String css
!{var watched = page.isReadOnly() ? java.util.List.<hotline.api.view.StripViews.AircraftStrip>of() : page.api().ownAircraft().watchedAircraftOf(flight.notice().entity());}
!{boolean isUnreported = flight.notice().state() == NoticeStatus.ACCEPTED;}
!{boolean isAhead = isUnreported && flight.start().isAfter(page.now());}
<details class="confirm end-flight" data-key="end-${flight.notice().version()}">
  <summary class="${css}">${page.text(isAhead ? "flight.cancel" : isUnreported ? "flight.end.unreported" : "flight.end")}</summary>
  <div class="stack tight">
    <p>${page.text("flight.end.effect", Format.isolateValue(flight.name()))}</p>
    @if(flight.notice().broad() != null && flight.notice().start().isBefore(page.now()) && flight.notice().end().isAfter(page.now()))
      <p><b>${page.text("broad.due.why")}</b></p>
    @endif
    !{var names = Format.isolateValue(String.join(", ", watched.stream().map(each -> each.name()).toList()));}
    @if(!watched.isEmpty())
      <p><b>${page.text("strip.end.watched", names)}</b></p>
    @endif
    @template.notice.state(page, flight.notice(), NoticeStatus.ENDED, page.text(isAhead ? "flight.cancel.yes" : "flight.end.yes", Format.isolateValue(flight.name())), "btn big")
    @if(!watched.isEmpty())
      !{var form = page.form(hotline.api.request.StripRequest.EndAndRelease.class, flight.notice().entity());}
      @template.traffic.press(page, form, body = @`
        @template.part.hidden(form, "version", flight.notice().version())
        @for(var strip : watched)@template.part.hidden(form, "strips", strip.number())@endfor
        <button class="btn big"><span>${page.text("strip.end.release", names)}</span></button>
      `)
    @endif
  </div>
</details>

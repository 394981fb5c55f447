<%-- The other flights of this party that a flight meets. --%>
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@import hotline.console.present.FlightText
@param hotline.console.page.PageContext page
@param String entity
@for(var met : hotline.console.notice.FlightMeetings.of(page, entity).stream().limit(60).toList())
  !{boolean intended = met.meeting().intended();}
  !{var text = page.text(intended ? "meeting.intended" : "meeting.with", FlightText.link(page, met.entity(), met.name()), Format.periodHtml(met.meeting().start(), met.meeting().end(), page.now()));}
  <div class="row" data-key="${"meeting:" + met.entity()}">
    <p>${intended ? text : AlarmShapes.renderLabelledShape("p3", text)}</p>
    @if(page.offers(Right.SPEAK))
      !{var form = page.form(NoticeRequest.MarkMeeting.class, entity).withId("meeting-" + met.entity());}
      @template.part.form(form, css = "row", explain = false, body = @`
        @if(!intended)@template.part.hidden(form, "intended", "yes")@endif
        @template.part.button(form, "other", met.entity(), page.text(intended ? "meeting.undo" : "meeting.do"), css = "btn")
      `)
    @endif
  </div>
@endfor

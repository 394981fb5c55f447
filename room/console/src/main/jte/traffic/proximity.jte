<%-- The area proximity warnings. --%>
@import hotline.console.traffic.ProximityText
@import hotline.api.view.traffic.AlertAlarm
@import hotline.api.view.BoundaryViews.BoundaryWatch
@import hotline.api.request.ProximityRequest
@param hotline.console.page.PageContext page
@template.part.table("tph", page.text("proximity.title"), page.textColumns("proximity.columns"), rows = @`
  @for(var warning : ProximityText.warningsToList(page))
    <tr>
      <th scope="row">${warning.number()}</th>
      <td>${ProximityText.stateLabel(page, warning)}</td>
      <td>
        ${page.partyBadge(warning.party(), true)}
        <a href="${warning.keepOut() ? page.messageUrl(warning.entity()) : warning.category().isEmpty() ? "/traffic#tsh" : page.noticeUrl(warning.entity())}">${ProximityText.flightLabel(page, warning)}</a>
      </td>
      <td class="full">@template.traffic.intruders(page, warning, 20)</td>
      <td class="full">
        <div class="row">
          @if(warning.alarm() == AlertAlarm.ACCEPTED)
            <span>${page.text("traffic.accepted", warning.acceptedBy())}</span>
          @else
            !{var seen = page.form(ProximityRequest.Acknowledge.class, warning.number());}
            @template.traffic.press(page, seen, body = @`
              @template.part.button(seen, "revision", warning.revision(), page.text("proximity.acknowledge"), "btn")
            `)
          @endif
          @template.traffic.followUp(page, warning)
          @if(warning.line() != null)
            @if(!warning.category().isEmpty())@template.traffic.toggle(page, BoundaryWatch.LINE_WARNING, warning.entity(), false, page.text("proximity.off.flight"))@endif
          @elseif(warning.strangers())
            @template.traffic.toggle(page, BoundaryWatch.KEEP_OUT_WATCH, warning.entity(), false, page.text("boundary.off.strangers"))
          @elseif(!warning.keepOut())
            !{var off = page.form(ProximityRequest.Switch.class);}
            @template.traffic.press(page, off, body = @`
              @template.part.button(off, "notice", warning.entity(), page.text("proximity.off.flight"), "btn")
            `)
          @endif
        </div>
      </td>
    </tr>
  @endfor
`, none = page.text("proximity.none"), live = "tp")

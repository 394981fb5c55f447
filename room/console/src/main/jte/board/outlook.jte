<%-- The profile of the selected flight, and the strip of its take-off times. Their links serve a pointer; choice.jte has the same choices for the keyboard. --%>
@import hotline.api.query.OutlookApi.Finding
@import hotline.console.sideview.OutlookProfile
@param hotline.console.page.PageContext page
@param hotline.console.board.SelectedFlight selected
!{var outlook = selected.outlook();}
!{gg.jte.Content description = @`${page.text("board.profile")}@for(var each : outlook.nearby()) · ${page.localise(each.name())}@endfor`;}
<div class="side-figure">@template.part.sideChart(selected.chart(), description = description)</div>
<svg class="hide" aria-hidden="true">
  <pattern id="hatched" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="3" height="6"/></pattern>
  <pattern id="dotted" width="5" height="5" patternUnits="userSpaceOnUse"><circle cx="2.5" cy="2.5" r="1"/></pattern>
</svg>
<div class="take-offs">
  @if(!selected.hasStarted())
    <svg class="choices" aria-hidden="true">
      @for(var stretch : selected.stretches())
        <g class="${OutlookProfile.styleOf(stretch.first().finding())}"><rect class="finding" x="${stretch.x()}" width="${stretch.width()}" height="24"/></g>
        @if(stretch.hasLabel())<text x="${stretch.x()}" y="40">${selected.timeAfter(stretch.first().move())}</text>@endif
      @endfor
      <text x="100%" y="40" text-anchor="end">${selected.timeAfter(outlook.times().getLast().move())}</text>
      @for(var cell : selected.cells())
        !{var move = cell.first().move();}
        <a href="${selected.urlOf(move)}" class="${move.equals(selected.move()) ? "chosen" : null}" tabindex="-1"><title>${OutlookProfile.describe(selected.timeAfter(move), cell.first())}</title><rect class="reach" x="${cell.x()}" y="-3" width="${cell.width()}" height="30"/></a>
        @if(move.seconds() == 0)<rect class="planned" x="${cell.x()}" y="-3" width="3" height="30"/>@endif
      @endfor
    </svg>
  @endif
  <ul class="side-key">
    <li><b>${page.text(selected.hasStarted() ? "board.started" : selected.row().notice().broad() == null ? "board.take-off" : "board.take-off.broad")}</b></li>
    @for(var finding : Finding.values())
      <li class="${OutlookProfile.styleOf(finding)}"><svg aria-hidden="true"><rect class="finding" width="100%" height="100%"/></svg> ${page.word("board.finding", finding)}</li>
    @endfor
  </ul>
</div>

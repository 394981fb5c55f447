<%-- The profile of the selected flight, and beside it a sentence for each conflict and a map. --%>
@import hotline.api.query.OutlookApi.Finding
@param hotline.console.page.PageContext page
@param hotline.console.board.SelectedFlight selected
@param boolean offersLevels = false
!{var outlook = selected.outlook();}
!{var profile = selected.profile();}
<div class="outlook" id="outlook">
  <div class="flight-profile" dir="ltr">
    <svg role="img" aria-label="${page.text("board.profile")}">
      @for(var tick : profile.levelTicks())
        <line class="grid" x1="0" x2="100%" y1="${tick.position()}" y2="${tick.position()}"/>
        <text x="-6" y="${tick.position()}" dy="4" text-anchor="end">${tick.label()}</text>
      @endfor
      <line class="axis" x1="0" x2="100%" y1="100%" y2="100%"/>
      <text x="-6" y="100%" dy="4" text-anchor="end">0</text>
      @for(var tick : profile.timeTicks())
        <svg x="${tick.position()}" y="100%" class="tick"><path class="axis" d="M0 0v4"/><text class="time" y="18" text-anchor="middle">${tick.label()}</text></svg>
      @endfor
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        @for(var shape : profile.shapes())<path class="${shape.style()}" d="${shape.path()}"/>@endfor
      </svg>
      @for(var now : profile.now().stream().toList())
        <line class="present" x1="${now.position()}" x2="${now.position()}" y1="0" y2="100%"/>
        <svg x="${now.position()}" y="100%" class="present"><rect x="-25" y="2" width="50" height="19" rx="3"/><text y="16" text-anchor="middle">${now.label()}</text></svg>
      @endfor
      @for(var label : profile.labels())
        <text class="name ${label.style()}" x="${label.x()}" y="${label.y()}" dy="4" text-anchor="middle">${label.text()}</text>
      @endfor
      @for(var mark : profile.marks())
        <svg x="${mark.x()}" y="${mark.y()}" class="conflict-number ${mark.style()}"><circle r="10"/><text dy="4.5" text-anchor="middle">${mark.text()}</text></svg>
      @endfor
    </svg>
  </div>
  <div class="met-by">
    <ol class="findings">
      @for(var each : selected.conflicts())
        <li data-key="${each.obstacle().id()}">
          <b class="conflict-number ${each.style()}">${each.number()}</b>
          <p><a href="${selected.urlOf(each.obstacle())}">${page.localise(selected.describe(each.obstacle()))}</a> ${page.localise(selected.describePeriods(each.obstacle()))}</p>
        </li>
      @endfor
      @if(outlook.chosen().finding() == Finding.NO_KNOWN_CONFLICT)
        <li data-key="none"><b>${page.word("board.finding", Finding.NO_KNOWN_CONFLICT)}</b></li>
      @elseif(!outlook.chosen().isComplete())
        <li data-key="doubts"><b class="conflict-number unknown">?</b><p>@for(var doubt : outlook.doubts()) ${page.localise(doubt)}@endfor</p></li>
      @endif
      @if(offersLevels)
        @for(var why : selected.explainLevels().stream().toList())<li class="note" id="no-level" data-key="no-level">${page.localise(why)}</li>@endfor
      @endif
    </ol>
    @for(var map : selected.map().stream().toList())${map.pane()}@endfor
  </div>
</div>

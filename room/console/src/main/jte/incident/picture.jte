<%-- The map, the slider and the side view of an incident. track-slider.js moves the time. --%>
@import hotline.console.incident.TimeAxis
@import hotline.console.map.TrackMap
@import hotline.console.page.Format
@import hotline.console.page.Html
@import hotline.console.present.LevelText
@param hotline.console.page.PageContext page
@param hotline.console.incident.IncidentPicture picture
!{var map = picture.map();}
!{var axis = picture.axis();}
<section class="pane incident-picture" id="incident-picture" aria-label="${page.text("picture.map")}">
  @if(map != null)@template.incident.trackMap(page, map)@endif
  <ul class="track-legend">
    @for(var party : picture.parties())
      @if(!party.tracks().isEmpty())
        <li>
          <svg aria-hidden="true"><path class="track of-${page.partyStyleCode(party.party())}" d="M0 6h36" stroke-dasharray="${TrackMap.dashArray(picture.dashOf(party.party()))}"/></svg>
          ${page.text(party.own() ? "picture.source.own" : "picture.source.other", Format.party(party.party()))}
        </li>
      @endif
    @endfor
    @if(!picture.hasTracks())<li>${page.text(picture.parties().stream().allMatch(each -> each.faults().isEmpty()) ? "picture.no-tracks" : "picture.none-drawn")}</li>@endif
  </ul>
  <div class="time-axis" dir="ltr" id="${"axis-" + picture.at().getEpochSecond()}">
    <output data-kept>${Format.clockTime(picture.at())}</output>
    <svg class="marks" role="img" aria-label="${page.text("picture.marks")}">
      <line class="rail" x1="0" x2="100%" y1="44" y2="44"/>
      @for(var mark : picture.marks())
        <g class="of-${page.partyStyleCode(mark.event().party())}" data-at="${mark.event().at().getEpochSecond()}">
          <title>${Format.clockTime(mark.event().at())} ${mark.event().text()}</title>
          <circle cx="${mark.x()}" cy="44" r="5"/>
          @if(mark.baseline() > 0)<text x="${mark.x()}" y="${mark.baseline()}" text-anchor="${mark.anchor()}">${Html.text(mark.event().text())}</text>@endif
        </g>
      @endfor
    </svg>
    <input type="range" aria-label="${page.text("picture.time")}" min="${axis.from().getEpochSecond()}" max="${axis.to().getEpochSecond()}" value="${picture.at().getEpochSecond()}">
    @if(map != null && axis.hasHeights())
      <svg class="heights" role="img" aria-label="${page.text("picture.side-view")}">
        @for(long feet : new long[] {axis.lowFeet(), axis.highFeet()})
          <line class="level" x1="0" x2="100%" y1="${axis.y(feet)}" y2="${axis.y(feet)}"/>
          <text x="-8" y="${axis.y(feet) + 4}" text-anchor="end">${LevelText.nearestLevel(feet)}</text>
        @endfor
        <svg viewBox="0 0 100 ${TimeAxis.SIDE_VIEW_HEIGHT}" preserveAspectRatio="none">
          @for(var band : picture.bands())<path class="declared of-${band.side()}" d="${band.path()}"/>@endfor
          @for(var line : map.lines())
            <path class="track of-${line.side()}" stroke-dasharray="${TrackMap.dashArray(line.dash())}" d="${axis.profileOf(line)}"><title>${line.name()}, ${line.source()}</title></path>
          @endfor
        </svg>
        @for(var name : axis.namesOf(map.lines()))<text class="name" x="${name.x()}" y="${name.baseline()}">${Html.text(name.text())}</text>@endfor
        <line class="cursor" data-kept x1="${axis.x(picture.at())}" x2="${axis.x(picture.at())}" y1="0" y2="100%"/>
      </svg>
    @endif
    <p class="ends soft"><span>${Format.clockTime(axis.from())}</span><span>${Format.clockTime(axis.to())}</span></p>
  </div>
</section>

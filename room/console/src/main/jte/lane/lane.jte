<%-- One flight on the time axis. The row says the same in words for a screen reader. --%>
@import hotline.console.board.BoardLane
@import hotline.console.notice.FlightObstacles.Kind
@import static hotline.console.sideview.SideChart.percent
@param BoardLane lane
@param String colour
@param BoardLane.Caption remark = null
@param BoardLane.Period before = null
!{var axis = lane.axis();}
<svg class="lane trace ${colour}" aria-hidden="true">
  @for(var tick : axis.ticks())<line x1="${percent(tick.position())}" x2="${percent(tick.position())}" y2="100%"/>@endfor
  <svg y="50%">
    @if(before != null)
      @for(var bar : lane.barOf(before, false).stream().toList())<rect class="before" x="${percent(bar.x())}" width="${percent(bar.width())}" y="-16" height="5"/>@endfor
    @endif
    @for(var bar : lane.bars())
      <rect class="${bar.isPast() ? "flown" : bar.isStay() ? "stay" : "way"}" x="${percent(bar.x())}" width="${percent(bar.width())}" y="${bar.isStay() ? -6 : -2}" height="${bar.isStay() ? 12 : 4}"/>
    @endfor
    @for(double x : lane.arrow().stream().toList())<svg x="${percent(x)}"><path class="arrow" d="M0 -6 7 0 0 6z"/></svg>@endfor
  </svg>
  @if(axis.includesNow())<line class="now" x1="${percent(axis.x(axis.now()))}" x2="${percent(axis.x(axis.now()))}" y2="100%"/>@endif
  @for(var mark : lane.marks())
    <svg x="${percent(mark.x())}" y="50%">
      @if(mark.label().isEmpty())
        @template.lane.mark(mark.kind())
      @else
        <rect class="${mark.kind().style()}" x="${-mark.widthPx() / 2.0 + 1}" y="-9.5" width="${mark.widthPx() - 2}" height="19" rx="${mark.kind() == Kind.KEEP_OUT ? 5 : 10}"/>
        <text class="number" y="4.5" text-anchor="middle">${mark.label()}</text>
      @endif
    </svg>
  @endfor
  @for(var time : lane.times())<text x="${percent(time.x())}" dx="${time.dx()}" y="50%" dy="4.5" text-anchor="${time.anchor()}"><tspan>${time.text()}</tspan></text>@endfor
  @if(remark != null)<text class="remark" x="${percent(remark.x())}" dx="${remark.dx()}" y="50%" dy="4.5" text-anchor="${remark.anchor()}"><tspan>${remark.text()}</tspan></text>@endif
</svg>

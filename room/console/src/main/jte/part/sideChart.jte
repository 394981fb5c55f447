<%-- A chart of levels against time. The period from "from" to "to", if given, is highlighted. --%>
@import gg.jte.Content
@import hotline.console.sideview.SideChart
@import java.time.Instant
@param SideChart chart
@param Instant from = null
@param Instant to = null
@param Content description
<div class="side-plot" dir="ltr">
  <svg role="img" aria-label="${description}">
    @for(var tick : chart.levelTicks())
      <line class="grid" x1="0" x2="100%" y1="${tick.position()}" y2="${tick.position()}"/>
      <text x="-8" y="${tick.position()}" dy="4" text-anchor="end">${tick.label()}</text>
    @endfor
    @for(var tick : chart.timeTicks())
      <text x="${tick.position()}" y="100%" dy="18" text-anchor="middle">${tick.label()}</text>
    @endfor
    <svg viewBox="0 0 100 100" preserveAspectRatio="none">
      @if(from != null)<polygon class="overlap" points="${chart.period(from, to)}"/>@endif
      @for(var trace : chart.traces().reversed())
        <g class="trace ${trace.style()}">
          @for(var block : trace.blocks())<polygon points="${chart.outline(block)}"/>@endfor
          @for(var line : trace.lines())
            @if(trace.style().equals("ground"))<polygon points="${chart.areaBelow(line)}"/>@endif
            <polyline points="${chart.points(line)}"/>
          @endfor
        </g>
      @endfor
    </svg>
  </svg>
</div>
@if(!chart.traces().stream().allMatch(trace -> trace.label().isEmpty()))
  <ul class="side-key">
    @for(var trace : chart.traces())<li class="trace ${trace.style()}">${trace.label()}</li>@endfor
  </ul>
@endif

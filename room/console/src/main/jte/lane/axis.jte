<%-- The heading of the lanes: the full hours, and the flag of the present. --%>
@import hotline.console.present.SortieLegs
@import static hotline.console.sideview.SideChart.percent
@param hotline.console.page.PageContext page
@param hotline.console.board.BoardAxis axis
<th scope="col" class="when">
  <span class="hide">${page.text("board.column.time")}</span>
  <svg class="lane" aria-hidden="true">
    @for(var tick : axis.ticks())<text x="${percent(tick.position())}" y="50%" dy="4.5" text-anchor="middle">${tick.label()}</text>@endfor
    @if(axis.includesNow())
      <svg x="${percent(axis.x(axis.now()))}">
        <line class="now" y1="5" y2="100%"/>
        <rect class="flag" x="${axis.hasFlagBefore() ? -96 : 0}" y="3" width="96" height="20" rx="3"/>
        <text class="on-flag" x="${axis.hasFlagBefore() ? -48 : 48}" y="17.5" text-anchor="middle">${hotline.console.page.Texts.plainText("board.now", SortieLegs.minuteOf(axis.now()))}</text>
      </svg>
    @endif
  </svg>
</th>

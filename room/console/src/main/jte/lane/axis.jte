<%-- The heading of the lanes: the round times and, below their labels, the pointer of the present. --%>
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
        <title>${hotline.console.page.Texts.plainText("board.now", SortieLegs.minuteOf(axis.now()))}</title>
        <svg y="100%"><path class="flag" d="M-7-6H7L0 3z"/></svg>
      </svg>
    @endif
  </svg>
</th>

<%-- A stretch of the board's time axis, with some bars and the marks of their flights' conflicts. --%>
@param hotline.console.board.BoardAxis axis
@param String colour
@param java.util.List<hotline.console.notice.FlightBoard.Row> rows
@param gg.jte.Content bars
<svg class="lane trace ${colour}" aria-hidden="true">
  @for(var tick : axis.ticks())<line x1="${tick.position()}" x2="${tick.position()}" y2="100%"/>@endfor
  @for(String x : axis.nowPosition().stream().toList())<line class="now" x1="${x}" x2="${x}" y2="100%"/>@endfor
  ${bars}
  @for(String x : axis.meetingsOf(rows))<use class="mark own" href="#p3" x="${x}" y="50%" width="12" height="12"/>@endfor
  @for(String x : axis.arrangedConflictsOf(rows))<use class="mark arranged" href="#p2" x="${x}" y="50%" width="12" height="12"/>@endfor
  @for(String x : axis.conflictsOf(rows))<use class="mark" href="#p2" x="${x}" y="50%" width="12" height="12"/>@endfor
  @for(String x : axis.keepOutsOf(rows))<use class="mark keep-out" href="#p1" x="${x}" y="50%" width="12" height="12"/>@endfor
</svg>

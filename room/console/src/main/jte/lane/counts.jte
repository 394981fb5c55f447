<%-- The numbers of conflicts in the heading of the board, which are also the key to its marks. --%>
@import hotline.console.notice.FlightObstacles
@import hotline.console.notice.FlightObstacles.Kind
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
!{var obstacles = new FlightObstacles(page);}
!{var kinds = java.util.stream.Stream.of(Kind.KEEP_OUT, Kind.OTHER_PARTY, Kind.ARRANGED, Kind.OWN).filter(kind -> obstacles.count(kind) > 0).toList();}
!{var parties = obstacles.otherParties();}
<p class="day-counts" id="counts" data-live>
  @if(page.hasUrgentProfile() && parties.isEmpty())
    <span>${page.text("profile.not-checked", page.line().urgentProfile().displayName())}</span>
  @elseif(kinds.isEmpty())
    <span>${page.text("board.count.none")}</span>
  @endif
  @for(var kind : kinds)
    <span>
      <svg class="key" viewBox="-8 -8 16 16" role="img" aria-label="${page.text("board.count")}">@template.lane.mark(kind)</svg>
      @if(kind == Kind.OTHER_PARTY && parties.size() == 1)
        ${page.text("board.count.with", obstacles.count(kind), Format.party(parties.getFirst()))}
      @else
        ${page.localise(kind.describeCount(obstacles.count(kind)))}
      @endif
    </span>
  @endfor
</p>

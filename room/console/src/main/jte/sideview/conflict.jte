<%-- A conflict from the side, and the moves that resolve it. No move is highlighted, because each commits the party. --%>
@import hotline.api.request.Right
@import hotline.console.notice.FlightShift
@import hotline.console.page.Format
@import hotline.console.conflict.ConflictText
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param hotline.console.sideview.ConflictProfile profile
!{var conflict = profile.conflict();}
!{boolean movable = page.permissionsFor(conflict.ownEntity()).allows(LineAction.MOVE);}
!{var found = movable ? FlightShift.recentSearch(page, profile.own()) : null;}
!{var best = found == null || found.moves().isEmpty() ? null : found.moves().getFirst();}
!{String other = Format.party(conflict.otherParty());}
<div class="side-figure">
  <h2 id="side-title">${page.text("side.conflict", Format.isolateValue(new ConflictText(page, conflict).name()))}</h2>
  @template.part.sideChart(profile.chart(best), conflict.overlapStart(), conflict.overlapEnd(), profile.description())
  <p class="note">@template.sideview.conflictReason(page, conflict)</p>
  @if(profile.mixesHeightReferences())<p class="note">${page.text("side.mixed")}</p>@endif
</div>
<div class="side-moves">
  <header>
    <h2>${page.text("side.moves")}</h2>
    <a href="${page.noticeUrl(conflict.ownEntity())}">${page.text("todo.details")}</a>
  </header>
  <ul>
    @if(conflict.arrangement() != null || conflict.proposal() != null)
      <li class="arrangement" data-key="arrangement">@template.arrangement.state(page, conflict)</li>
    @endif
    @if(found != null)
      @for(var move : found.moves())
        <li data-key="${conflict.ownEntity() + ":" + move.feet() + ":" + move.seconds()}">
          <p><b>${profile.describe(move)}</b> <small>${page.text("side.checked")}</small></p>
          @template.sideview.apply(page, profile, move, "btn", page.text("side.apply"))
        </li>
      @endfor
    @endif
    @if(best != null && found != null && found.caution() != null)
      <li data-key="caution"><p>${page.localise(found.caution())}</p></li>
    @endif
    @if(movable && best == null && !conflict.arranged() && page.offers(Right.SPEAK))
      <li data-key="${found == null ? "search" : "search-again"}" data-search="${found == null ? conflict.ownEntity() + ":" + profile.own().version() : null}">
        <p role="status">
          @if(found == null)
            <b>${page.text("notice.move.find", profile.ownName())}</b> <small>${page.text("side.search.why", other)}</small>
          @else
            ${found.problem() == null ? page.text("notice.move.none") : page.localise(found.problem())}
          @endif
        </p>
        @template.sideview.search(page, conflict, "here", "btn", page.text("side.search"))
      </li>
    @endif
    @if(found != null && best == null)
      !{var blocks = hotline.console.notice.ObstacleForm.obstaclesOf(page, conflict.ownEntity()).stream()
          .filter(each -> each.id().equals(conflict.otherEntity())).toList();}
      @if(!blocks.isEmpty())<li data-key="obstacle">@template.notice.obstacles(page, blocks, entity = conflict.ownEntity())</li>@endif
    @endif
    !{var exact = hotline.console.notice.BroadText.exactPreview(page, profile.own());}
    @if(exact != null)<li data-key="exact">@template.notice.exactOffer(page, conflict.ownEntity(), exact)</li>@endif
    @if(!conflict.arranged())
      <li data-key="${"other:" + conflict.reference() + ":" + conflict.state()}">
        @if(conflict.toBeAnsweredHere() && page.offers(Right.SPEAK))
          <p><b>${page.text("side.ask", other)}</b> <small>${page.text("side.ask.why")}</small></p>
          @template.sideview.ask(page, profile, "btn", page.text("side.ask.button"))
        @else
          <p>@template.sideview.conflictState(page, conflict)</p>
          @if(conflict.asksThisPartyToMove() && page.offers(Right.SPEAK))@template.sideview.ask(page, profile, "btn", page.text("side.unable.button"))@endif
          @if(!page.isReplay())@template.message.call(page, conflict.otherParty())@endif
        @endif
      </li>
    @endif
    @if(page.offers(Right.SPEAK) && conflict.certainty() == hotline.api.view.Certainty.EXACT)
      <li data-key="arrange"><p><small>${page.text("side.arrange.why", other)}</small></p>@template.arrangement.link(page, conflict)</li>
    @endif
  </ul>
</div>

<%-- The part of a keep-out's page that says what it means for this party, and what clears it. --%>
@import hotline.console.keepout.KeepOutDisplay
@import hotline.console.notice.ObstacleForm
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String id
!{var keepOut = page.findKeepOut(id).orElse(null);}
<div class="wide" id="affected" data-live>
  @if(keepOut != null)
    @template.part.pane("ka", page.text("keep-out.card.affected"), body = @`
      @template.keepout.effect(page, keepOut.affected(), keepOut.summary(), 500)
      @for(var flight : KeepOutDisplay.affectedFlights(keepOut).stream().limit(6).toList())
        !{var obstacles = ObstacleForm.obstaclesOf(page, flight.entity()).stream().filter(each -> each.id().equals(id)).toList();}
        @template.notice.obstacles(page, obstacles, entity = flight.entity(), flight = flight.name())
      @endfor
      <div class="row">@template.keepout.checking(page, keepOut)</div>
    `)
  @endif
</div>

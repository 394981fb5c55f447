<%-- The aircraft that are not reliably checked, and where the doubtful tracks are. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.UnreliableTraffic traffic
!{var named = traffic.affected().stream().limit(6).toList();}
@if(!named.isEmpty())
  <p aria-live="off">
    @for(var aircraft : named)
      <span class="line"><b>${Format.isolateValue(aircraft.name())}</b>: ${page.localise(aircraft.reason())}</span>
    @endfor
    @if(traffic.affected().size() > named.size())${page.text("todo.unreliable.further", traffic.affected().size() - named.size())}@endif
  </p>
  <p><b>${page.text("todo.unreliable.call")}</b></p>
@endif
@if(traffic.doubtful() > 0)
  <p aria-live="off">
    @if(!named.isEmpty())<span class="line">${page.text("todo.unreliable.count", traffic.doubtful())}</span>@endif
    @for(var area : traffic.areas())
      <span class="line">${page.text("todo.unreliable.area", area.tracks(), area.place())}</span>
    @endfor
  </p>
@endif
<a href="/traffic">${page.text("todo.details")}</a>

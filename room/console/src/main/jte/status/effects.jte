<%-- What a suspension refuses, and what still works. --%>
@import hotline.console.status.StatusPage
@param hotline.console.page.PageContext page
@param boolean wholeLine
!{var kinds = StatusPage.partitionKindsByRefusal(page, wholeLine);}
<div class="page three">
  <div>
    <h3 id="k1">${page.text("status.refused")}</h3>
    <ul class="rules">
      @for(String kind : kinds.get(true))
        <li>${page.word("status.kind", kind)}</li>
      @else
        <li>${page.text("status.nothing")}</li>
      @endfor
    </ul>
  </div>
  <div>
    <h3 id="k2">${page.text("status.works")}</h3>
    <ul class="rules">
      @for(String kind : kinds.get(false))<li>${page.word("status.kind", kind)}</li>@endfor
      @for(String what : page.textColumns("status.works.list"))<li>${what}</li>@endfor
    </ul>
  </div>
  <div>
    <h3 id="k3">${page.text("status.always")}</h3>
    <ul class="rules">@for(String what : page.textColumns("status.always.list"))<li>${what}</li>@endfor</ul>
  </div>
</div>

<%-- Whether the officer's own key signs. keys.js reads from this element whose key to look for. --%>
@import hotline.console.page.OfficerKeySigning
@param hotline.console.page.PageContext page
@if(!page.isObserver())
  !{var signing = new OfficerKeySigning(page);}
  !{var status = signing.status();}
  !{var officer = page.visitor().officer();}
  <div class="who row xs" id="signs" data-live data-state="${status.state()}" data-key="${signing.publicKeyBase64()}"
       data-officer="${officer}" data-line="${page.line().lineId()}">
    <span id="signs-words">${status.sentence()}</span>
    @if(officer != null)<noscript>${page.text("signing.no-scripts")}</noscript>@endif
  </div>
@endif

<%-- The badge of an exercise or a test. --%>
@import hotline.api.view.LineMode
@param hotline.console.page.PageContext page
@param LineMode mode
@if(mode != LineMode.LIVE)<b class="row-mode">${page.word("frame.mode", mode)}</b>@endif

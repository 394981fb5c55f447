<%--
  The controls of a connected call. call.js manages their state, so live updates do not replace
  them. The measurements come and go, and stand below the buttons so that they do not move them.
--%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.CallViews.VoiceCall call
<div class="call-controls" data-key="controls" data-kept data-connection="none">
  <button class="btn big" type="button" data-call-action="join">${page.text("call.join")}</button>
  <div class="call-joined">
    <p class="call-warning" data-call-part="warnings"></p>
    <div class="row call-telephone">@template.call.telephone(page, call.otherParty())</div>
    <div class="call-levels" aria-live="off">
      <label>${page.text("call.you")} <meter class="level" max="100" value="0" data-call-part="input"></meter></label>
      <label>${Format.party(call.otherParty())} <meter class="level" max="100" value="0" data-call-part="output"></meter></label>
    </div>
    <div class="row">
      <button class="btn big" type="button" data-call-action="mute" data-call-part="mute">
        <span class="call-mute">${page.text("call.mute")}</span><span class="call-muted">${page.text("call.unmute")}</span>
      </button>
      <button class="btn big" type="button" data-call-part="talk" aria-pressed="false">${page.text("call.talk")} <kbd>F4</kbd></button>
      <button class="btn big" type="button" data-call-action="leave">${page.text("call.leave")}</button>
      @template.call.hangUp(page, call)
    </div>
    <p class="call-warning call-muted">${page.text("call.muted")}</p>
    <p class="call-warning" data-call-part="measurements" aria-live="off"></p>
    @template.call.devices(page, more = @`
      <label><input type="checkbox" data-call-part="push-to-talk"> ${page.text("call.push-to-talk")}</label>
    `)
  </div>
</div>

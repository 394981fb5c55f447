<%-- A state as a sign and a word. --%>
@import hotline.api.view.PartyState
@param hotline.console.page.PageContext page
@param PartyState state
<span class="lamp ${state == PartyState.IN_FORCE ? "on" : state == PartyState.SUSPENDED ? "off" : "unknown"}"></span>
<b>${page.word("status.state", state)}</b>

@import hotline.api.request.CallRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param hotline.api.view.CallViews.VoiceCall call
@if(page.may(Right.URGENT))
  @template.part.form(page.form(CallRequest.HangUp.class, call.id()), css = "commits",
      body = @`<button class="btn big" data-call-action="hang-up">${page.text("call.hang-up")}</button>`)
@endif

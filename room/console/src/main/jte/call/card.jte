<%--
  The body of a call's item in the to-do list. call.js reads the call's state from the outer
  element's attributes. That element's children have the same structure in every update, so that a
  button is never replaced while it is being pressed. The people come last, so that one who joins
  does not move the buttons.
--%>
@import hotline.api.access.Rights
@import hotline.api.request.CallRequest
@import hotline.api.request.Right
@import hotline.api.view.CallViews.CallState
@import hotline.api.view.MessagingViews
@import hotline.console.call.CallDescription
@param hotline.console.page.PageContext page
@param CallDescription text
!{var call = text.call();}
!{var post = page.currentPost();}
!{var present = text.presentParticipants();}
!{boolean ringing = call.state() == CallState.RINGING;}
!{boolean mayLeave = !page.may(Right.URGENT) || present.stream().filter(each -> each.party().equals(page.line().party())).count() > 1;}
<div class="whole call" data-call="${call.id()}" data-state="${text.stateName()}" data-party="${call.otherParty()}"
     data-post="${post.map(MessagingViews.Watch::post).orElse(null)}" data-officer="${post.map(MessagingViews.Watch::officer).orElse(null)}"
     data-ringback="${ringing && call.own() && call.delivered() != null && call.fallback() == null}" data-may-leave="${mayLeave}">
  <div class="stack tight">
    <p class="call-progress">${text.progress()}</p>
    @template.call.answers(page, text)
    @if(text.isActive())<p>${text.recordingNotice()}</p>@endif
    @if(text.fallbackReason() != null)
      <p class="call-warning">${text.fallbackReason()}</p>
      <div class="row">@template.call.telephone(page, call.otherParty())</div>
    @endif
  </div>
  @if(ringing && !call.own() && page.may(Right.URGENT))
    !{var answer = page.form(CallRequest.AnswerCall.class, call.id());}
    <div class="row" data-key="incoming">
      @template.part.form(answer, css = "commits", body = @`
        @template.message.post(answer)
        <button class="btn go big" data-call-action="answer">${page.text("call.answer")} <kbd>F7</kbd></button>
      `)
      @template.part.form(page.form(CallRequest.DeclineCall.class, call.id()), css = "commits",
          body = @`<button class="btn big">${page.text("call.decline")}</button>`)
    </div>
  @elseif(ringing && call.own())
    <div class="call-controls" data-key="outgoing" data-kept data-connection="none">
      <div class="call-joined"><p class="call-warning" data-call-part="warnings"></p></div>
      <div class="row">@template.call.hangUp(page, call)</div>
    </div>
  @elseif(call.state() == CallState.CONNECTED && !page.isReadOnly() && Rights.mayJoin(page.visitor(), call))
    @template.call.controls(page, call)
  @elseif(!text.isActive())
    <div class="row" data-key="over">
      @if(call.state() == CallState.ENDED)
        <a class="btn big" href="/calls/${call.id()}">${page.text("call.open")}</a>
      @endif
      @if(call.state() != CallState.ENDED || text.fallbackReason() != null)
        @template.message.ring(page, call.otherParty(), page.text(call.own() ? "call.again" : "call.back"))
      @endif
    </div>
  @endif
  @if(call.state() == CallState.CONNECTED)
    <ul class="call-people">
      @for(var person : present)<li>@template.inline.person(page, person.party(), person.officer(), person.role(), person.post())</li>@endfor
    </ul>
  @endif
</div>

<%-- The masthead: the duty room, each party's own status, what has failed, the clock, DISTRESS and STOP. --%>
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.console.page.LineWarnings
@import hotline.api.view.LineMode
@import hotline.api.view.PartyState
@import hotline.api.request.Right
@import hotline.api.view.MessagingViews
@param hotline.console.page.PageContext page
@param java.util.List<hotline.api.alarm.LostFunction> losses
!{var watches = page.api().watches().watch().stream().filter(post -> post.officer() != null).toList();}
<header class="masthead">
  <div class="facts-now" id="top" data-live>
    <div class="brand" title="${page.line().name()}">
      <div class="v">
        <a href="/">Hotline</a>
        @if(page.line().mode() != LineMode.LIVE)<span class="mode">${page.word("frame.mode", page.line().mode())}</span>@endif
      </div>
      <div class="d">${page.isTrial() ? page.text("trial.title") : page.text("frame.room", Format.party(page.line().party()))}</div>
    </div>
    <div class="parties">
      @if(page.isTrial())
        <div class="party"><div class="v">${page.text("trial.alone")}</div></div>
      @endif
      @for(var party : page.isTrial() ? page.otherParties() : page.line().parties())
        !{var gone = LineWarnings.unreachableSince(page, party.party());}
        !{boolean suspending = party.state() != PartyState.SUSPENDED && LineWarnings.isSuspending(page, party.party());}
        !{var state = suspending ? page.text("frame.unrecorded-suspension") : page.hasUrgentProfile() && party.state() != PartyState.SUSPENDED ? page.text("profile.state")
            : party.state() == PartyState.UNKNOWN && page.line().record().size() == 0 && page.api().urgentOnly().isPresent() ? page.text("frame.state.unread")
            : page.word("frame.state", party.state());}
        !{var officers = watches.stream()
            .filter(post -> post.party().equals(party.party())).map(MessagingViews.Watch::officer).distinct().toList();}
        <div class="party ${gone.isPresent() || party.state() == PartyState.SUSPENDED
            || suspending || !party.parts().isEmpty() ? "warn" : ""}">
          <div class="v">${page.partyBadge(party.party(), true)} ${gone.isPresent() ? page.text("frame.gone") : state}</div>
          <div class="d">
            @if(gone.isPresent())
              <span>${page.text("frame.gone.since", gone.get(), state)}</span>
            @else
              @if(!party.parts().isEmpty())<a href="/status">${page.text("frame.parts", party.parts().size())}</a>@endif
              @if(party.condition() != null)<a href="/status">${page.text("frame.condition")}</a>@endif
              @if(party.effective() != null && party.effective().isAfter(page.now()))
                <span>${page.text("frame.from", party.effective())}</span>
              @endif
              @if(party.slowRoundTripMs() != null)
                <span>${page.text("frame.round-trip", Format.tenthsOfSeconds(party.slowRoundTripMs()))}</span>
              @endif
              !{var post = party.own() && page.offers(Right.URGENT) && page.api().urgentOnly().isEmpty() ? page.currentPost().orElse(null) : null;}
              @if(post != null && post.officer() != null && post.handingTo() == null)
                <a id="handover" href="/watch#hand-over-${post.post()}">${page.text("handover.send")}</a>
              @elseif(post != null)
                <a id="handover" href="/watch#w-${post.post()}">${page.text("todo.take-watch")}</a>
              @endif
              @if(page.api().urgentOnly().isEmpty() && !page.hasUrgentProfile(party.party()))
                <a class="on-watch" href="/watch">${officers.isEmpty() ? page.text("frame.no-watch") : post != null ? page.localise(officers) : page.text("frame.watch", officers)}</a>
              @endif
              @if(party.own() && post == null)<span class="routine">${page.text("frame.own")}</span>@endif
              @if(!party.own() && party.tested() != null)
                <span class="routine">${page.text("frame.tested", Format.isolateValue(Format.timeToTheMinute(party.tested(), page.now())))}</span>
              @endif
            @endif
          </div>
        </div>
      @endfor
      @for(String party : page.departedParties())
        <div class="party warn">
          <div class="v">${page.text("frame.left", Format.party(party))}</div>
          <div class="d">${page.text("frame.left.stop")}</div>
        </div>
      @endfor
      @if(!losses.isEmpty())
        <a class="losses" href="/todo">
          @for(var loss : losses)<b>${page.word("frame.loss", loss)}</b> @endfor
        </a>
      @endif
    </div>
    <div class="clock" title="${page.text("frame.date", Format.date(page.now())).toPlainText()}">
      ${Format.timeElement(page.now(), Format.clockTime(page.now()).replace("Z", ""))}
      <span class="d">${page.text("frame.utc")}</span>
    </div>
  </div>
  @if(page.may(Right.URGENT) && !page.isTrial())
    !{var others = page.otherParties();}
    <a class="btn call-key" href="/calls" data-call-action="call">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M5 2h4l2 6-3 2a13 13 0 0 0 6 6l2-3 6 2v4a3 3 0 0 1-3 3A17 17 0 0 1 2 5a3 3 0 0 1 3-3z"/></svg>
      <span>${others.size() == 1 ? page.text("call.ring", Format.party(others.getFirst().party())) : page.text("call.ring.any")}</span><kbd>F7</kbd>
    </a>
    !{var form = Form.forAction(page, "/act/urgent").withFields("do");}
    @template.part.form(form, css = "urgent", body = @`
      @template.part.button(form, "do", "DISTRESS", label = @`<b>${page.text("message.kind.distress")}</b><kbd>F9</kbd>`, css = "btn")
      @template.part.button(form, "do", "STOP", label = @`
        <span>${AlarmShapes.renderShape("p1")} ${page.text("message.kind.stop")}</span><kbd>F8</kbd>
      `, css = "btn stop")
    `)
  @elseif(!page.isTrial())
    <p class="soft">${page.text(page.isObserver() ? "frame.observer" : "frame.viewer")}</p>
  @endif
</header>

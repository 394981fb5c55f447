<%--
  The page of one call: its progress, its participants, its recording and its written summaries.
--%>
@import hotline.api.request.CallRequest
@import hotline.api.request.Right
@import hotline.api.view.CallViews.CallState
@import hotline.console.call.CallDescription
@import hotline.console.page.Format
@import hotline.console.page.Option
@param hotline.console.page.PageContext page
@param CallDescription text
!{var call = text.call();}
!{var recording = call.recording();}
!{boolean recordOpen = page.api().urgentOnly().isEmpty();}
<main class="page two" id="main">
  <div class="stack gap1">
    @template.part.pane("cc", text.headline(), live = "call-facts", body = @`
      <p>${text.progress()}</p>
      @template.call.answers(page, text)
      <dl class="facts">
        @template.part.fact(page.text("call.fact.rang"), page.time(call.rang()))
        @if(text.wasAnswered())@template.part.fact(page.text("call.fact.answered"), page.time(call.answered()))@endif
        @if(!text.isActive() && call.ended() != null)@template.part.fact(page.text("call.fact.ended"), page.time(call.ended()))@endif
      </dl>
      @if(!call.participants().isEmpty())
        <h3>${page.text("call.participants")}</h3>
        <ul>
          @for(var person : call.participants())
            <li>
              @template.inline.person(page, person.party(), person.officer(), person.role(), person.post())
              <span class="soft">${text.describePresence(person)}</span>
            </li>
          @endfor
        </ul>
      @endif
      @if(text.isActive())<div class="row" data-call="${call.id()}">@template.call.hangUp(page, call)</div>@endif
    `)
    @template.part.pane("cr", page.text("call.recording"), live = "call-recording", body = @`
      <div>
        @if(recording == null)
          <p>${page.text(call.state() == CallState.CONNECTED ? "call.recording.later" : "call.recording.none")}</p>
        @else
          @if(!recording.complete())<p class="call-warning">${page.text("call.recording.incomplete")}</p>@endif
          <p>${page.text(text.mayListen() ? "call.recording.about" : "call.recording.barred")}</p>
        @endif
      </div>
      @if(text.mayListen())
        @template.message.player(page, text)
        <p class="row">
          <a class="btn" href="/calls/${call.id()}/audio" download="${text.fileName("opus")}">${page.text("call.download.audio")}</a>
          <a class="btn" href="/calls/${call.id()}/proof" download="${text.fileName("proof")}">${page.text("call.download.proof")}</a>
          @if(recordOpen)<a class="btn" href="/calls/${call.id()}/proof-package" download="${text.fileName("zip")}">${page.text("call.download.package")}</a>@endif
        </p>
        <p class="note">${page.text("call.recording.proves")} ${page.text("call.recording.needs")}</p>
      @endif
      @if(recording != null && !text.mayListen())
        @for(var note : hotline.console.call.ReceptionNote.of(text))<p>${note.text()}</p>@endfor
      @endif
      @if(recording != null)
        @for(String incident : recording.incidents())
          <p><a href="${page.urlFor("/incidents/" + incident)}">${page.text("call.attached", Format.isolateValue(incident))}</a></p>
        @endfor
      @endif
    `)
    @if(recording != null && recordOpen && page.offers(Right.INVESTIGATE))
      !{var attach = page.form(CallRequest.AttachCall.class, call.id());}
      !{var incidents = page.view().incidents().allIncidents().stream()
          .filter(each -> !each.closed() && !recording.incidents().contains(each.reference())).limit(200).toList();}
      @template.part.pane("ci", page.text("call.attach.heading"), body = @`
        @if(incidents.isEmpty())
          <p>${page.text("call.attach.none")} <a href="/incidents">${page.text("incidents.title")}</a></p>
        @else
          @template.part.form(attach, body = @`
            @template.part.select(attach, "incident", page.text("call.attach.incident"),
                Option.of(incidents, each -> each.reference(), each -> each.reference() + " " + each.title()))
            <p class="note">${page.text("call.attach.note")}</p>
            <button class="btn big">${page.text("call.attach")}</button>
          `)
        @endif
      `)
    @endif
  </div>
  @if(text.wasAnswered() && recordOpen)
    !{var summarise = page.form(CallRequest.SummariseCall.class, call.id());}
    <div class="stack gap1">
      @template.part.pane("cs", page.text("call.summaries"), live = "call-summaries", flush = true, body = @`
        <ol>
          @for(var summary : text.summaries())
            @template.message.item(page, summary)
          @else
            <li class="msg soft">${page.text("call.summaries.none")}</li>
          @endfor
        </ol>
      `)
      @if(page.offers(Right.SPEAK))
        @template.part.pane("cw", page.text("call.summarise.heading"), body = @`
          @template.part.form(summarise, body = @`
            @template.part.area(summarise, "text", page.text("call.summarise.text"), max = CallRequest.SUMMARY_LENGTH_MAX)
            <p class="note">${page.text("call.summarise.note", Format.party(call.otherParty()))}</p>
            <button class="btn go big">${page.text("call.summarise")}</button>
          `)
        `)
      @endif
    </div>
  @endif
</main>

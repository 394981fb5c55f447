<%-- The parties that can be called, the latest calls, and the microphone test. --%>
@import hotline.console.call.CallAction
@import hotline.console.call.CallDescription
@param hotline.console.page.PageContext page
<main class="page side" id="main">
  @template.part.table("cl", page.text("calls.latest"), page.textColumns("calls.columns"), rows = @`
    @for(var call : page.api().calls().latestCalls(100))
      !{var text = new CallDescription(page, call);}
      <tr>
        <th scope="row"><a href="/calls/${call.id()}">${page.time(call.rang())}</a></th>
        <td>${text.headline()}</td>
        <td class="full">${text.progress()}</td>
      </tr>
    @endfor
  `, none = page.text("calls.none"), live = "calls")
  @if(!page.isObserver())
    <div class="stack gap1">
      @template.part.pane("cn", page.text("calls.new"), body = @`
        <noscript><p class="call-warning">${page.text("calls.no-scripts")}</p></noscript>
        @for(var party : page.otherParties())
          <div class="row">
            @template.call.choice(page, party.party())
            @if(!page.hasUrgentProfile() && new CallAction(page, party.party()).obstacle() == null)@template.call.telephone(page, party.party())@endif
          </div>
        @endfor
        @if(!page.hasUrgentProfile())<p class="note">${page.text("calls.about")}</p>@endif
      `)
      @if(!page.hasUrgentProfile())
        @template.part.pane("cm", page.text("call.device.audioinput"), body = @`@template.call.microphoneTest(page)`)
      @endif
    </div>
  @endif
</main>

<%-- Who can reach whom outside the line, and what was passed on. --%>
@import hotline.console.page.Format
@import hotline.console.page.Option
@import hotline.api.view.casefile.GuestRole
@import hotline.api.view.casefile.Reachability
@import hotline.api.view.casefile.RelayState
@import hotline.api.request.ThirdPartyRequest
@import java.util.List
@param hotline.console.page.PageContext page
!{var thirds = page.view().thirdPartiesAndObservers().thirdParties();}
<main class="page" id="main">
  <div class="contents casework" id="third-parties" data-live>
    @if(!page.isReadOnly() && !thirds.isEmpty())
      !{var names = Option.of(thirds, third -> third.name(), third -> third.title() + " (" + third.name() + ")");}
      <div class="openers">
        !{var reach = page.form(ThirdPartyRequest.Reach.class);}
        @template.part.opener("tf", reach, page.text("third.ask"), body = @`
          @template.part.form(reach, body = @`
            @template.part.select(reach, "name", page.text("third.name"), names, page.text("page.choose"))
            @template.part.field(reach, "words", page.text("third.how"))
            @template.part.button(reach, "can", "yes", page.text("third.yes"))
            @template.part.button(reach, "can", "no", page.text("third.no"))
          `)
        `)
        !{var relay = page.form(ThirdPartyRequest.Relay.class);}
        !{var states = Option.of(List.of(RelayState.values()), state -> page.word("third.state", state));}
        @template.part.opener("ty", relay, page.text("third.report"), body = @`
          @template.part.form(relay, body = @`
            @template.part.field(relay, "notice", page.text("third.notice"), max = 40)
            @template.part.field(relay, "message", page.text("third.message"), max = 64)
            @template.part.select(relay, "to", page.text("third.name"), names, page.text("page.choose"))
            @template.part.choice(relay, "state", page.text("third.result"), states)
            @template.part.field(relay, "words", page.text("file.note"))
            <button class="btn big">${page.text("file.send")}</button>
          `)
        `)
      </div>
    @endif
    <div class="stack gap1">
      @template.part.table("tr", page.text("third.heading"), page.textColumns("third.columns"), rows = @`
        @for(var third : thirds)
          @for(var said : third.reach())
            <tr>
              <th scope="row">${Format.userText(third.title())} (${third.name()})</th>
              <td>${page.partyBadge(said.party(), true)}</td>
              <td class="full">
                @template.incident.remark(page, page.word("third.reach", said.word()), said.words(), said.by(),
                  warn = said.word() == Reachability.CANNOT)
              </td>
            </tr>
          @endfor
        @endfor
      `, none = page.text("third.none"))
      @template.part.table("tl", page.text("third.relays"), page.textColumns("third.relays.columns"), rows = @`
        @for(var passed : page.view().thirdPartiesAndObservers().relays(100))
          <tr>
            <th scope="row">
              @if(passed.notice())
                <a href="${page.noticeUrl(passed.what())}">${Format.isolateValue(passed.what())}</a>
              @else
                <a href="${page.messageUrl(passed.what())}">${page.text("group.message")}</a>
              @endif
            </th>
            <td>${page.partyBadge(passed.by().party(), true)}</td>
            <td>${passed.to()}</td>
            <td class="full">
              @template.incident.remark(page, page.word("third.state", passed.state()), passed.words(), passed.by(),
                warn = passed.state() == RelayState.COULD_NOT)
            </td>
          </tr>
        @endfor
      `, none = page.text("page.empty"))
      @template.part.pane("tg", page.text("third.guests"), body = @`
        @for(var guest : page.view().thirdPartiesAndObservers().observersAndWitnesses())
          <div>
            <b>${Format.userText(guest.title())} (${guest.name()})</b> ${page.word("third.guest", guest.role())}
            @if(guest.role() == GuestRole.WITNESS && !page.isReplay())
              ${guest.cosigned() == null ? page.text("third.not-cosigned")
                : page.text("third.cosigned", guest.cosigned())}
            @endif
            @template.part.details(page, page.text("third.key", guest.key()))
          </div>
        @else
          <p class="soft">${page.text("page.empty")}</p>
        @endfor
      `)
    </div>
  </div>
</main>

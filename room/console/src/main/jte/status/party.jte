<%-- What one party states of the whole line, then of parts and of later times. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Format
@import hotline.console.page.LineWarnings
@import hotline.api.view.TermsViews
@import hotline.api.view.Views
@import java.util.List
@import java.util.Objects
@import hotline.api.view.PartyState
@param hotline.console.page.PageContext page
@param Views.PartyStatus party
@param List<TermsViews.ChannelWord> words
<section class="pane stmt ${page.partyStyleCode(party.party())}" aria-labelledby="p-${party.party()}">
  <header>
    <h2 id="p-${party.party()}">${page.partyBadge(party.party(), true)}</h2>
    @template.notice.mode(page, page.line().mode())
  </header>
  <div class="body stack">
    @if(!page.isReplay() && LineWarnings.isSuspending(page, party.party()))
      <p class="big-state v warn"><a href="#un">${page.text("frame.unrecorded-suspension")}</a></p>
    @endif
    @if(page.hasUrgentProfile() && party.state() == PartyState.UNKNOWN)
      <p class="big-state"><b>${page.text("profile.state")}</b></p>
    @else
      <p class="big-state ${party.state() == PartyState.IN_FORCE ? "" : "v warn"}">
        @template.status.lamp(page, party.state())
        @if(party.state() == PartyState.IN_FORCE && party.condition() != null)<span class="tag">${page.text("frame.condition")}</span>@endif
      </p>
    @endif
    @if(party.statementId() == null)
      @if(!page.hasUrgentProfile())<p>${page.text("status.unstated")}</p>@endif
    @else
      !{boolean signedThen = Objects.equals(party.said(), party.effective());}
      <dl class="kv">
        @if(party.condition() != null)
          <dt>${page.text("condition.title")}</dt><dd>@template.status.condition(page, party.condition())</dd>
        @endif
        @template.part.fact(page.text(party.effective().isAfter(page.now()) ? "status.from" : "field.since"), page.localise(party.effective()))
        @if(!signedThen)@template.part.fact(page.text("status.said"), page.localise(party.said()))@endif
      </dl>
      @if(ConditionFields.hasOwnText(party))<blockquote>${Format.userText(party.words())}</blockquote>@endif
      @if(!party.confirmed())<p class="soft">${page.text("notice.unconfirmed")}</p>@endif
      @template.part.details(page, Format.isolateWrappableValue(party.statementId()))
    @endif
    @for(var word : words)
      @if(word.party().equals(party.party()) && !word.statementId().equals(party.statementId()))
        @template.status.word(page, word)
      @endif
    @endfor
    @if(party.own() && !page.isReadOnly())@template.status.actions(page, party, words)@endif
  </div>
</section>

<%-- An open offer, and the answers to it. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.FieldFeedback
@import hotline.console.page.Format
@import hotline.api.request.StatusRequest
@import hotline.api.view.Views
@import java.util.List
@import hotline.console.status.StatusPage
@param hotline.console.page.PageContext page
@param Views.Offer offer
@param List<Views.Offer> all
!{var party = Format.party(offer.party());}
!{var heading = offer.counters() == null ? page.text("offer.by", party) : page.text("offer.counter-by", party);}
!{var form = page.form(StatusRequest.Decide.class, offer.id());}
@template.part.pane("of-" + offer.id(), heading, body = @`
  <p class="headline">${Format.userText(offer.words())}</p>
  <dl class="kv">
    @template.part.fact(page.text("offer.restores"), ConditionFields.describeScope(offer.scope()))
    <dt>${page.text("condition.title")}</dt><dd>@template.status.condition(page, offer.condition())</dd>
    @template.part.fact(page.text("offer.lapses"), page.localise(FieldFeedback.describeTime(offer.lapses(), page.now())))
    @for(var other : all.stream().filter(each -> each.id().equals(offer.counters())).toList())
      @template.part.fact(page.text("offer.counters", Format.party(other.party())), Format.userText(other.words()))
    @endfor
  </dl>
  @template.status.answers(page, offer)
  @if(!page.isReadOnly())
    @template.part.form(form, body = @`
      <p>${page.text("offer.silence")}</p>
      <%-- Not an input: Enter there would press Accept. --%>
      @if(!offer.own())@template.part.area(form, "reason", page.text("offer.reason"), max = 500)@endif
      <div class="row">
        @for(String verb : StatusPage.responsesTo(page, offer))
          @template.part.button(form, "verb", verb, page.word("offer.verb", verb))
        @endfor
      </div>
    `)
    @if(!offer.own())
      <details open="${form.withId("counter-" + offer.id()).isRedisplayed()}">
        <summary>${page.text("offer.counter")}</summary>
        @template.status.offering(page, offer.id(), page.text("offer.counter.send"))
      </details>
    @endif
  @endif
  @template.part.details(page, Format.isolateWrappableValue(offer.id()))
`)

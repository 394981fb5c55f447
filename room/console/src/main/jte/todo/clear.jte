<%-- The call that ends an avoiding action. --%>
@import hotline.api.query.IfRecordOpen
@import hotline.console.traffic.AfterThePass
@import hotline.text.Sentence
@param hotline.console.page.PageContext page
@for(String name : IfRecordOpen.queryOrEmptyList(() -> AfterThePass.clearAircraft(page)))
  @template.part.say(page, page.text("say.label"), java.util.List.of(), Sentence.of("say.clear", name))
@endfor

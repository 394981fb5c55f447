<%-- What a manoeuvre achieves, and its side effects. --%>
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.AlertViews.Advice advice
${page.word("traffic.effect", advice.effect())}@for(var harm : TrafficText.describeSideEffects(page, advice)) · <b>${harm}</b>@endfor

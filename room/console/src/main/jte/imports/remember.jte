<%-- The box that adds an answer to the party's own points, if the list can hold it. --%>
@import hotline.api.input.SortieSetting
@import hotline.console.notice.PointPage
@param hotline.console.page.PageContext page
@param String setting
@if(SortieSetting.canBeRemembered(setting))
  <label>
    <input type="checkbox" name="${PointPage.REMEMBER_FIELD}" value="${setting}"
           checked="${page.request().form().getOrDefault(PointPage.REMEMBER_FIELD, java.util.List.of()).contains(setting)}">
    ${page.text("points.remember", SortieSetting.subjectOf(setting))}
  </label>
@endif

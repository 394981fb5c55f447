<%-- The locks of an own flight's level, time and stays. --%>
@import hotline.api.request.PlanRequest
@import hotline.api.view.PlanViews.FlightLock
@import hotline.api.view.FlightViews
@param hotline.console.page.PageContext page
@param FlightViews.Notice notice
!{var lock = page.api().planner().locks().stream().filter(each -> each.entity().equals(notice.entity())).findFirst();}
!{var form = page.form(PlanRequest.Lock.class, notice.entity());}
@template.part.form(form, css = "row", body = @`
  <label class="field">
    <input type="checkbox" name="${form.checkedFieldName("level")}" value="yes"
           checked="${lock.filter(FlightLock::level).isPresent()}">
    ${page.text("plan.lock.level")}
  </label>
  <label class="field">
    <input type="checkbox" name="${form.checkedFieldName("time")}" value="yes"
           checked="${lock.filter(FlightLock::time).isPresent()}">
    ${page.text("plan.lock.time")}
  </label>
  @if(page.api().notices().enteredFlight(notice.entity(), notice.version()).map(each -> each.sortie()).filter(each -> !each.stays().isEmpty()).isPresent())
    <label class="field">
      <input type="checkbox" name="${form.checkedFieldName("stays")}" value="yes"
             checked="${lock.filter(FlightLock::stays).isPresent()}">
      ${page.text("plan.lock.stays")}
    </label>
  @endif
  <button class="btn big">${page.text("plan.lock.save")}</button>
`)

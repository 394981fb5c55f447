<%-- The fields of the form that takes the watch: who takes it, and whether the alarm can be heard. --%>
@param hotline.console.page.PageContext page
@param hotline.console.page.Form form
@if(page.visitor().officer() == null)
  @template.part.field(form, "officer", page.text("desk.name"), max = 40, required = true)
@else
  <p>${page.text("desk.as", page.visitor().officer())}</p>
@endif
<%-- A browser plays sound only after a press, so this test also switches the sound on. --%>
<fieldset class="row">
  <legend>${page.text("desk.sound")}</legend>
  <button class="btn" type="button" data-sound-test>${page.text("desk.sound.play")}</button>
  <label class="row"><input type="radio" name="sound" value="yes"> ${page.text("desk.sound.yes")}</label>
  <label class="row"><input type="radio" name="sound" value="no"> ${page.text("desk.sound.no")}</label>
</fieldset>

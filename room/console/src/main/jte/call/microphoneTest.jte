<%-- The microphone test. It also obtains the browser's permission, so that a call need not wait for it. --%>
@param hotline.console.page.PageContext page
<fieldset class="stack tight microphone-test">
  <legend>${page.text("call.test.question")}</legend>
  <div class="row">
    <button class="btn" type="button" data-microphone-test>${page.text("call.test")}</button>
    <meter class="level" max="100" value="0" aria-label="${page.text("call.device.audioinput")}"></meter>
  </div>
  <output></output>
  @template.call.devices(page)
</fieldset>

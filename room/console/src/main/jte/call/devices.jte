<%--
  The microphone and loudspeaker selectors, which call-audio.js fills in. The selection applies only
  to this browser.
--%>
@import java.util.List
@param hotline.console.page.PageContext page
@param gg.jte.Content more = null
<details class="call-devices">
  <summary>${page.text("call.devices")}</summary>
  <div class="stack">
    @for(String kind : List.of("audioinput", "audiooutput"))
      <label class="stack tight">
        <span class="soft xs">${page.word("call.device", kind)}</span>
        <select data-call-device="${kind}"><option value="">${page.text("call.device.default")}</option></select>
      </label>
    @endfor
    ${more}
  </div>
</details>

@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.api.query.KeyApi
@param hotline.console.page.PageContext page
@param KeyApi.Key key
<tr>
  <th scope="row" class="wrap-ok">
    ${page.word("keys.purpose", key.purpose())}
    @if(key.purpose() == KeyApi.Purpose.NODE)${key.node()}@endif
    @if(key.officer() != null)${Format.userText(key.officer())}@endif ${Format.isolateValue(key.id())}
    @if(key.used())${page.text("keys.used")}@endif
  </th>
  <td>${key.counts() ? page.text("keys.counts") : AlarmShapes.renderLabelledShape("p2", page.text("keys.counts-not"))}</td>
  <td>
    @if(key.enrolled() != null)
      <a href="/record?from=${key.enrolled()}">${page.text("keys.entry", key.enrolled())}</a>
    @elseif(key.said() != null && key.reason() == null)
      ${page.text("keys.unrecorded")}
    @elseif(key.purpose() != KeyApi.Purpose.OTHER)
      ${page.text("keys.terms")}
    @endif
  </td>
  <td>
    @if(key.revoked() != null)
      <a href="/record?from=${key.revoked()}">${page.text("keys.revoked", key.revoked())}</a>
    @elseif(key.reason() != null)
      ${page.text("keys.revoked-unrecorded")}
    @endif
  </td>
  <td>@if(key.said() != null)${page.time(key.said())}@endif ${key.reason()}</td>
</tr>

<%-- An item that only the browser can know of. do-now.css shows it by the marks that the scripts set. --%>
@import gg.jte.Content
@import hotline.console.page.AlarmShapes
@param String id
@param String priority
@param Content title
@param Content body
<div class="item local ${priority}" id="${id}">
  <span class="shape">${AlarmShapes.renderShape(priority)}</span>
  <h3>${title}</h3>
  <div class="do">${body}</div>
</div>

<%-- The box that selects items, with what it adds to the counts beside the button. --%>
@param String name
@param String value
@param boolean checked
@param hotline.console.notice.ImportTable.Counts counts
@param String label = null
<input type="checkbox" name="${name}" value="${value}" checked="${checked}" aria-label="${label}"
       data-exact="${counts.exact()}" data-broad="${counts.broad()}" data-ends="${counts.ends()}">

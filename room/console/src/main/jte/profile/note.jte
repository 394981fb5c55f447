<%-- What is missing if the other party receives urgent messages only. --%>
@param hotline.console.page.PageContext page
@if(page.hasUrgentProfile())<p class="profile-note">${page.localise(page.line().urgentProfile().sentence())}</p>@endif

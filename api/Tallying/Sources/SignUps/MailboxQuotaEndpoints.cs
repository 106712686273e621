namespace Actors.Api.Tallying.Sources;

/// <summary>The page on which the owner of a mailbox resets its quota. Opening it changes nothing.</summary>
internal static class MailboxQuotaEndpoints
{
    public static void MapMailboxQuota(this IEndpointRouteBuilder app)
    {
        var page = app.MapGroup("/events/{slug}")
            .LimitAttempts(TallyGuesses.Tickets, Problem.NotFound)
            .ExcludeFromDescription();
        page.MapGet("emails", Show);
        page.MapPost("emails", ResetAsync);
    }

    private static PageResult Show(HttpContext http) => MailboxQuotaPage.Create(http.GetPublicLanguage());

    private static async Task<IResult> ResetAsync(HttpContext http, MailboxQuotaStore quota)
    {
        var language = http.GetPublicLanguage();
        var isReset =
            Guid.TryParse(http.Request.Query["key"].ToString(), out var key)
            && await quota.ResetAsync(key, http.RequestAborted);
        var title = isReset ? language.L("You can get emails again") : language.L("This link was used or has expired");
        var advice = language.L("Fill in the form again. If no email arrives, use the link in our latest email.");
        var status = isReset ? StatusCodes.Status200OK : StatusCodes.Status404NotFound;
        return AdvicePage.Create(language, title, advice, status);
    }
}

namespace Actors.Api.Meetings;

/// <summary>The page to which BigBlueButton returns a browser that it refused to admit.</summary>
internal static class JoinRefusalEndpoints
{
    public static void MapJoinRefusals(this IEndpointRouteBuilder app) =>
        app.MapGet("/meeting/{guid}/refused", HandleRefusal).ExcludeFromDescription();

    /// <summary>Explains the refusal. It never redirects, so a lasting refusal cannot cause a loop.</summary>
    private static IResult HandleRefusal(HttpContext http, OrganisationProvider organisations, string guid)
    {
        var attempt = JoinAttempt.Find(http);
        var language = http.HasSelectedLanguage() ? null : organisations.Current.FindLanguage(attempt?.Language);
        var page = new JoinPageRenderer(http, language);
        if (
            MeetingReference.ParseGuid(guid) is not { } meeting
            || JoinRefusals.Parse(http.Request.Query["errors"]) is not { } refusal
        )
        {
            return page.RenderUnknownLink();
        }

        return page.RenderRefusal(refusal, attempt?.GetJoinUrl(meeting));
    }
}

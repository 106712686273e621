namespace Actors.Api.Meetings;

/// <summary>The page to which BigBlueButton returns a browser that it refused to admit.</summary>
internal static class JoinRefusalEndpoints
{
    public static void MapJoinRefusals(this IEndpointRouteBuilder app) =>
        app.MapGet("/meeting/{guid}/refused", HandleRefusalAsync).ExcludeFromDescription();

    /// <summary>Records and explains the refusal. It never redirects, so a lasting refusal cannot cause a loop.</summary>
    private static async Task<IResult> HandleRefusalAsync(
        HttpContext http,
        IGrainFactory grains,
        OrganisationProvider organisations,
        string guid
    )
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

        // The answer is the same for a wrong key, so that it cannot be used to guess one.
        if (attempt is not null)
        {
            await grains.GetMeetingGrain(meeting).ReportRefusalAsync(attempt.Key);
        }

        return page.RenderRefusal(refusal, attempt?.GetJoinUrl(meeting));
    }
}

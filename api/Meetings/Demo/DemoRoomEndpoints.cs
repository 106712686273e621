using System.Net;

namespace Actors.Api.Meetings;

/// <summary>Serves the conference rooms of the simulated BigBlueButton server as HTML pages.</summary>
internal static class DemoRoomEndpoints
{
    private const string PathPrefix = "/demo/bbb/room/";
    private const string MeetingQueryParameter = "meeting";
    private const int MaxPersonIdLength = 64;

    public static void MapDemoRooms(this IEndpointRouteBuilder app)
    {
        app.MapGet(DemoBbb.JoinPath, Join).ExcludeFromDescription();
        app.MapGet(PathPrefix + "{person}", ShowRoom).ExcludeFromDescription();
        app.MapPost(PathPrefix + "{person}/leave", Leave).ExcludeFromDescription();
        app.MapPost(PathPrefix + "{person}/end", EndAsync).ExcludeFromDescription();
        app.MapGet(DemoRecordings.PlaybackPath, ShowPlayback).ExcludeFromDescription();
    }

    private static IResult ShowPlayback(HttpContext http)
    {
        var language = http.GetLanguage(InvitationTexts.LanguageArea);
        var text = WebUtility.HtmlEncode(language.L("This demo recording has no video or sound."));
        return SmallPage.Create(http, language, language.L("Demo recording"), $"<p>{text}</p>");
    }

    private static IResult Join(HttpContext http, DemoBbb bbb)
    {
        var query = http.Request.Query;
        if (!bbb.HasValidChecksum(http.Request.QueryString.Value?.TrimStart('?') ?? ""))
        {
            return ShowNotInRoomPage(http);
        }

        var meetingId = query["meetingID"].ToString();
        var isModerator = query["role"] == "MODERATOR";
        var person = bbb.Join(
            meetingId,
            query["createTime"].ToString(),
            query["fullName"].ToString(),
            isModerator,
            query["userID"]
        );
        return person is null
            ? ShowNotInRoomPage(http)
            : Results.Redirect($"{PathPrefix}{person}{GetMeetingQuery(meetingId)}");
    }

    private static IResult ShowRoom(HttpContext http, DemoBbb bbb, string person)
    {
        if (person.Length > MaxPersonIdLength || bbb.Poll(person) is not { } view)
        {
            return ShowNotInRoomPage(http);
        }

        var language = http.GetLanguage(InvitationTexts.LanguageArea);
        var back = GetMeetingQuery(http.Request.Query[MeetingQueryParameter].ToString());
        var people = new StringBuilder();
        foreach (var other in view.People)
        {
            var role = WebUtility.HtmlEncode(
                other.IsModerator
                    ? language.P("role in a meeting", "host")
                    : language.P("role in a meeting", "participant")
            );
            var mark = other == view.Self ? " class=\"self\"" : "";
            people.Append(
                CultureInfo.InvariantCulture,
                $"<li{mark}>{WebUtility.HtmlEncode(other.Name)} <small>({role})</small></li>"
            );
        }

        var introduction = WebUtility.HtmlEncode(language.L("This demo room has no video or sound. Participants:"));
        var leaveLabel = WebUtility.HtmlEncode(language.L("Leave the meeting"));
        var endLabel = WebUtility.HtmlEncode(language.L("End for all"));
        var end = view.Self.IsModerator
            ? $"<form method=\"post\" action=\"{PathPrefix}{person}/end{back}\"><button>{endLabel}</button></form>"
            : "";
        return SmallPage.Create(
            http,
            language,
            view.Name,
            $"""
            <p>{introduction}</p>
            <ul id="people">{people}</ul>
            <form method="post" action="{PathPrefix}{person}/leave{back}"><button>{leaveLabel}</button></form>{end}
            """,
            refreshSeconds: 4
        );
    }

    private static IResult Leave(HttpContext http, DemoBbb bbb, string person)
    {
        bbb.Leave(person);
        return ShowNotInRoomPage(http);
    }

    /// <summary>Ends the conference and notifies the meeting grain, as BigBlueButton's end callback would.</summary>
    private static async Task<IResult> EndAsync(HttpContext http, DemoBbb bbb, IGrainFactory grains, string person)
    {
        // The callback URL has the form …/meeting/{guid}/ended/{token}/.
        if (
            bbb.EndConference(person)?.TrimEnd('/').Split('/') is [.., var guid, "ended", var token]
            && MeetingReference.ParseGuid(guid) is { } meeting
        )
        {
            await grains.GetMeetingGrain(meeting).HandleEndedCallbackAsync(token);
        }

        return ShowNotInRoomPage(http);
    }

    private static IResult ShowNotInRoomPage(HttpContext http)
    {
        var language = http.GetLanguage(InvitationTexts.LanguageArea);
        var backLabel = WebUtility.HtmlEncode(language.L("Back to the meeting page"));
        var hint = WebUtility.HtmlEncode(language.L("To rejoin, open your link again."));
        var lobby = MeetingReference.ParseGuid(http.Request.Query[MeetingQueryParameter].ToString()) is { } meeting
            ? $"<p><a href=\"/meeting/{meeting:D}\">{backLabel}</a></p>"
            : "";
        return SmallPage.Create(http, language, language.L("You have left the meeting"), $"<p>{hint}</p>{lobby}");
    }

    /// <summary>
    /// Returns <c>?meeting={id}</c>, or an empty string if the ID is not a GUID. Pages use this parameter to link back
    /// to the meeting after the conference has ended.
    /// </summary>
    private static string GetMeetingQuery(string meeting) =>
        MeetingReference.ParseGuid(meeting) is { } guid ? $"?{MeetingQueryParameter}={guid:D}" : "";
}

using System.Net;
using Actors.Api.Meetings;

namespace Actors.Api.Demo;

/// <summary>The rooms of the simulated server, as pages.</summary>
internal static class DemoRoomEndpoints
{
    private const string Prefix = "/demo/bbb/room/";
    private const string Meeting = "meeting";

    public static void MapDemoRooms(this IEndpointRouteBuilder app)
    {
        app.MapGet(DemoBbb.Path, Join).ExcludeFromDescription();
        app.MapGet(Prefix + "{person}", Room).ExcludeFromDescription();
        app.MapPost(Prefix + "{person}/leave", Leave).ExcludeFromDescription();
        app.MapPost(Prefix + "{person}/end", EndAsync).ExcludeFromDescription();
    }

    private static IResult Join(HttpContext http, DemoBbb bbb)
    {
        var query = http.Request.Query;
        if (
            !bbb.IsSigned(http.Request.QueryString.Value?.TrimStart('?') ?? "")
            || bbb.Join(
                query["meetingID"].ToString(),
                query["createTime"].ToString(),
                query["fullName"].ToString(),
                query["role"] == "MODERATOR"
            )
                is not { } person
        )
        {
            return Gone(http);
        }

        return Results.Redirect($"{Prefix}{person}{Back(query["meetingID"].ToString())}");
    }

    private static IResult Room(HttpContext http, DemoBbb bbb, string person)
    {
        if (person.Length > 64 || bbb.Look(person) is not { } view)
        {
            return Gone(http);
        }

        var isFrench = SmallPage.IsFrench(http);
        var back = Back(http.Request.Query[Meeting].ToString());
        var people = new StringBuilder();
        foreach (var other in view.People)
        {
            var role =
                other.IsModerator ? "agent"
                : isFrench ? "usager"
                : "user";
            var mark = other == view.Self ? " class=\"self\"" : "";
            people.Append(
                CultureInfo.InvariantCulture,
                $"<li{mark}>{WebUtility.HtmlEncode(other.Name)} <small>({role})</small></li>"
            );
        }

        var end = view.Self.IsModerator
            ? $"<form method=\"post\" action=\"{Prefix}{person}/end{back}\"><button>{(isFrench ? "Terminer pour tous" : "End for all")}</button></form>"
            : "";
        return SmallPage.Of(
            http,
            WebUtility.HtmlEncode(view.Name),
            $"""
            <p>{(
                isFrench
                    ? "Salle de démonstration : sans image ni son. Y sont :"
                    : "A demonstration room, without picture or sound. In it are:"
            )}</p>
            <ul id="people">{people}</ul>
            <form method="post" action="{Prefix}{person}/leave{back}"><button>{(
                isFrench ? "Quitter" : "Leave"
            )}</button></form>{end}
            """,
            refreshSeconds: 4
        );
    }

    private static IResult Leave(HttpContext http, DemoBbb bbb, string person)
    {
        bbb.Leave(person);
        return Gone(http);
    }

    /// <summary>Ends it, and tells the meeting as a real server does by its end callback.</summary>
    private static async Task<IResult> EndAsync(HttpContext http, DemoBbb bbb, IGrainFactory grains, string person)
    {
        // …/meeting/{guid}/ended/{token}/
        if (
            bbb.End(person)?.TrimEnd('/').Split('/') is [.., var guid, "ended", var token]
            && MeetingEndpoints.GuidOf(guid) is { } meeting
        )
        {
            await grains.GetMeetingGrain(meeting).EndedAsync(token);
        }

        return Gone(http);
    }

    private static IResult Gone(HttpContext http)
    {
        var isFrench = SmallPage.IsFrench(http);
        var lobby = MeetingEndpoints.GuidOf(http.Request.Query[Meeting].ToString()) is { } meeting
            ? $"<p><a href=\"/meeting/{meeting:D}\">{(isFrench ? "Revenir à la page du rendez-vous" : "Back to the meeting's page")}</a></p>"
            : "";
        return SmallPage.Of(
            http,
            isFrench ? "Vous n'êtes plus dans la salle" : "You are not in the room any more",
            $"<p>{(isFrench ? "Pour y revenir, ouvrez de nouveau votre lien." : "To come back, open your link again.")}</p>{lobby}"
        );
    }

    /// <summary>Has the pages know the meeting even when its room is gone; what is no guid is dropped.</summary>
    private static string Back(string meeting) =>
        MeetingEndpoints.GuidOf(meeting) is { } guid ? $"?{Meeting}={guid:D}" : "";
}

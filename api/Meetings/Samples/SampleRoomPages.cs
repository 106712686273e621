using static System.Net.WebUtility;

namespace Actors.Api.Meetings;

/// <summary>The pages of the sample meeting's simulated room.</summary>
internal static class SampleRoomPages
{
    /// <param name="path">The path of the participant's page.</param>
    public static IResult CreateRoom(HttpContext http, SampleRoomView room, string path)
    {
        var language = http.GetLanguage(InvitationTexts.LanguageArea);
        var introduction = language.L("This sample room has no video or sound. Participants:");
        var leave = FormatButton("leave", language.L("Leave the meeting"));
        var end = room.Self is { IsModerator: true } ? FormatButton("end", language.L("End for all")) : "";
        var people = string.Concat(room.People.Select(FormatPerson));
        var content = $"""<p>{HtmlEncode(introduction)}</p><ul id="people">{people}</ul>{leave}{end}""";
        return SmallPage.Create(http, language, language.L("Sample meeting"), content, refreshSeconds: 4);

        string FormatButton(string action, string label) =>
            $"""<form method="post" action="{HtmlEncode(path)}/{action}"><button>{HtmlEncode(label)}</button></form>""";

        string FormatPerson(MeetingAttendee person)
        {
            var role = person.IsModerator
                ? language.P("role in a meeting", "host")
                : language.P("role in a meeting", "participant");
            var mark = person == room.Self ? " class=\"self\"" : "";
            return $"<li{mark}>{HtmlEncode(person.Name)} <small>({HtmlEncode(role)})</small></li>";
        }
    }

    public static IResult CreateFarewell(HttpContext http, bool hasEnded)
    {
        var language = http.GetLanguage(InvitationTexts.LanguageArea);
        var hint = HtmlEncode(language.L("To rejoin, open your link again."));
        var title = hasEnded ? language.L("The meeting is over") : language.L("You have left the meeting");
        return SmallPage.Create(http, language, title, $"<p>{hint}</p>");
    }
}

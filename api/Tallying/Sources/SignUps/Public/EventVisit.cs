using Microsoft.AspNetCore.WebUtilities;

namespace Actors.Api.Tallying.Sources;

/// <summary>What each of an event's public pages needs to answer a request.</summary>
/// <param name="Path">The page's own path with its key, if it has one. The language links and forms use it.</param>
public sealed record EventVisit(
    SignUpEvent Event,
    TicketContext Context,
    Language Language,
    DateTimeOffset Now,
    string Path
)
{
    /// <summary>The generation of the sign-up link that was opened. The links on its page have the same.</summary>
    public string LinkGeneration { get; init; } = "";

    /// <summary>Whether another website shows the page in a frame. Browsers say so only to secure origins.</summary>
    public bool IsEmbedded { get; init; }

    public string EventPath => SignUpPageRules.GetPagePath(Event.Slug);

    public string ResendPath => $"{EventPath}/lost-ticket";

    public EventDetails Details => Context.Rules.Event;

    public bool IsOver => EventHours.IsOver(Context.Rules, Now);

    public bool AcceptsAnswers => Event.IsActive && !Event.Settings.Questions.IsEmpty && !IsOver;

    /// <summary>Returns whether the desk, scanners and printed lists show the answers to a question.</summary>
    public bool ShowsToStaff(string question) =>
        ShownDetails.ForAnswers(Context.Campaign.Doors).IncludesQuestion(question);

    /// <summary>Returns a relative URL that keeps the language. No URL on these pages uses the Host header.</summary>
    public string GetUrl(string path) => QueryHelpers.AddQueryString(path, "language", Language.Code);

    public string GetSignUpPath(Guid id) => SignUpLinks.GetPath(Event.Slug, Context.Secret, id, LinkGeneration);

    public string GetTypeName(string? id) => Context.Rules.FindType(id)?.Name ?? id ?? "";

    public string DescribeAudience() =>
        Language.L(
            "The event’s staff will see this answer at check-in, on their phones and on printed attendance lists."
        );

    public string DescribeHold(DateTimeOffset until) =>
        Language.L("Reserved for you until {time}.", FormatTime(SignUpRules.LimitToEvent(until, Context.Rules)));

    public string FormatTime(DateTimeOffset time) =>
        $"{new RuleSentences(Context.Rules, Language).FormatDateTime(time)} ({Context.Rules.Event.TimeZone})";
}

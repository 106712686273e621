using System.Text.RegularExpressions;
using MimeKit;

namespace Actors.ApiKit.Simulation;

/// <summary>An email that has reached its recipient.</summary>
/// <param name="At">When it arrived, by the world's clock.</param>
internal sealed partial record Email(string To, DateTimeOffset At, MimeMessage Message)
{
    public string Subject => Message.Subject ?? "";

    public string Text => field ??= Message.TextBody ?? "";

    public IEnumerable<string> Links => LinkPattern.Matches(Text).Select(match => match.Value).Distinct();

    public IReadOnlyList<CalendarEntry> CalendarEntries =>
        field ??= [
            .. Message
                .BodyParts.OfType<MimePart>()
                .Where(part => part.ContentType.MediaSubtype is "calendar" or "ics")
                .SelectMany(part => CalendarEntry.Parse(ReadText(part)))
                .Distinct(),
        ];

    [GeneratedRegex("""https?://[^\s<>"]+""", RegexOptions.NonBacktracking)]
    private static partial Regex LinkPattern { get; }

    public override string ToString() =>
        $"{At:u} to {To}: {Subject} | {Text.ReplaceLineEndings(" ")} {string.Join(' ', CalendarEntries)}";

    private static string ReadText(MimePart part)
    {
        using var reader = new StreamReader(part.Content!.Open());
        return reader.ReadToEnd();
    }
}

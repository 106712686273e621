using Actors.Privacy;

namespace Actors.Api.StaffConsole.Administration;

/// <summary>Puts audit entries into words, with the phrases of the platform and the modules.</summary>
internal sealed class AuditDescriber(IReadOnlyList<IApiModule> modules, IEnumerable<IPersonalDataHandler> handlers)
{
    private const string Wildcard = "*";

    private readonly ILookup<string, Pattern> _patterns = AuditPhrases
        .Platform.Concat(modules.SelectMany(module => module.AuditPhrases))
        .SelectMany(phrase => phrase.Patterns.Select(pattern => new Pattern(Split(pattern), phrase.Text)))
        .ToLookup(pattern => pattern.Segments[0], StringComparer.Ordinal);

    /// <summary>A request about personal data is logged with its kinds of records, as <c>2 × kind</c>.</summary>
    private readonly AuditTerm[] _recordKinds =
    [
        .. handlers.Select(handler => new AuditTerm($"(?<=[0-9] × ){handler.Kind}(?=,|$)", _ => handler.Title)),
    ];

    public AuditDescription Describe(AuditEntry entry)
    {
        var segments = Split(entry.What);
        var pattern = FindPattern(segments);
        var (subject, repeats) = ParseAbout(entry.About);
        if (subject.Length == 0 && pattern is not null)
        {
            subject = GetPathValues(pattern, segments);
        }

        return new(GetActor(entry.Who), RemoveIds(subject), repeats);
    }

    public string TranslateSubject(string subject, Language language) =>
        AuditPhrases
            .Terms.Concat(modules.SelectMany(module => module.AuditTerms))
            .Concat(_recordKinds)
            .Aggregate(subject, (text, term) => term.Translate(text, language));

    /// <summary>Returns the phrase of an action, or null if it has none of its own.</summary>
    public LocalizableText? FindPhrase(string action) => FindPattern(Split(action))?.Text;

    /// <summary>Returns the phrase that is shown for an action, which is a general one if it has none.</summary>
    public LocalizableText GetPhrase(string action) => FindPhrase(action) ?? GetFallback(Split(action));

    /// <summary>Splits an action into its verb and the segments of its path. A page alone has no verb.</summary>
    private static string[] Split(string action) => action.Split([' ', '/'], StringSplitOptions.RemoveEmptyEntries);

    private Pattern? FindPattern(string[] segments) =>
        segments.Length == 0
            ? null
            : _patterns[segments[0]]
                .Where(pattern => IsMatch(pattern.Segments, segments))
                .MaxBy(pattern => pattern.Segments.Count(segment => segment != Wildcard));

    private static bool IsMatch(string[] pattern, string[] segments)
    {
        var isRequest = pattern[0].All(char.IsAsciiLetterUpper);
        var hasLength = isRequest ? segments.Length == pattern.Length : segments.Length >= pattern.Length;
        return hasLength
            && pattern
                .Zip(segments)
                .All(pair =>
                    pair.First == Wildcard || pair.First.Equals(pair.Second, StringComparison.OrdinalIgnoreCase)
                );
    }

    private static LocalizableText GetFallback(string[] segments) =>
        segments switch
        {
            ["console", ..] or ["GET", "console", ..] => Translatable("Used a console page"),
            ["GET", ..] => Translatable("Requested data"),
            ["POST" or "PUT" or "PATCH" or "DELETE", ..] => Translatable("Sent a request"),
            _ => Translatable("Other action"),
        };

    /// <summary>Returns the IDs in a path, without masked segments and the placeholders of a route template.</summary>
    private static string GetPathValues(Pattern pattern, string[] segments)
    {
        if (segments is [_, "console", ..])
        {
            return "";
        }

        var values = segments.Where(
            (segment, index) => pattern.Segments.ElementAtOrDefault(index) == Wildcard && segment[0] is not ('{' or '…')
        );
        return string.Join(" · ", values);
    }

    /// <summary>Reads the text of a summary row, <c>150 more from … to …: subject</c>.</summary>
    private static (string Subject, long Repeats) ParseAbout(string about)
    {
        if (
            about.Split(' ', 4) is [var digits, "more", "from", var rest]
            && long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var repeats)
        )
        {
            return (rest.Split(": ", 2).ElementAtOrDefault(1) ?? "", repeats);
        }

        return (about, 0);
    }

    /// <summary>Drops the IDs of sessions and named readers. The page shows them among the technical details.</summary>
    private static string RemoveIds(string subject) =>
        subject.Split(' ', 3) switch
        {
            ["session", ..] => "",
            ["reader", _, var name] when !name.StartsWith("since ", StringComparison.Ordinal) => name,
            _ => subject,
        };

    private static string GetActor(string who)
    {
        var idStart = who.LastIndexOf(" (", StringComparison.Ordinal);
        return idStart > 0 && who.EndsWith(')') ? who[..idStart] : who;
    }

    private sealed record Pattern(string[] Segments, LocalizableText Text);
}

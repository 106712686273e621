using System.Net.Mail;

namespace Actors.Migrations;

/// <summary>Reads the action, actor and subjects from the texts of an audit event of version 2.1.</summary>
internal sealed class FormerAuditReader
{
    private const string Wildcard = "*";
    private const int MaxIdLength = 200;

    /// <summary>The collections whose IDs an erasure or the console needs, even in an unknown path.</summary>
    private static readonly string[] s_collections = "campaigns dossiers permits alerts users groups links".Split(' ');

    /// <summary>The pages that are next to <c>/console/permits/{dossierId}</c>.</summary>
    private static readonly string[] s_permitPages =
        "alerts departments import lookup options problems reports schedules source".Split(' ');

    /// <summary>The patterns by their first word, the most specific first.</summary>
    private readonly ILookup<string, Pattern> _patterns = FormerAuditActions
        .List()
        .Select(entry => new Pattern(Split(entry.Pattern), entry.Code))
        .OrderByDescending(pattern => pattern.Segments.Count(segment => segment != Wildcard))
        .ToLookup(pattern => pattern.Segments[0], StringComparer.Ordinal);

    /// <summary>Returns the ID in "name (ID)" or in "reader ID name", or an empty text.</summary>
    public static string GetActorId(string who)
    {
        if (who.Split(' ', 3) is ["reader", var reader, _] && Guid.TryParse(reader, out _))
        {
            return $"reader {reader}";
        }

        var start = who.LastIndexOf(" (", StringComparison.Ordinal);
        return start >= 0 && who.EndsWith(')') ? TruncateId(who[(start + 2)..^1]) : "";
    }

    /// <summary>An ID can come from a request, and its column is indexed.</summary>
    public static string TruncateId(string id)
    {
        if (id.Length <= MaxIdLength)
        {
            return id;
        }

        return char.IsHighSurrogate(id[MaxIdLength - 1]) ? id[..(MaxIdLength - 1)] : id[..MaxIdLength];
    }

    public ConvertedAuditEvent Read(string who, string what, string about)
    {
        var segments = Split(what);
        var pattern = _patterns[segments.FirstOrDefault("")].FirstOrDefault(known => known.Matches(segments));
        var action = pattern?.Code ?? GetGeneralAction(segments);
        var (target, repeats) = ReadAbout(about);
        var subjects = ListInTarget(action, target)
            .Concat(ListInPath(segments, pattern))
            .Where(subject => subject.Id is not ("" or "[erased]"));
        return new(
            action,
            GetActorId(who),
            [.. subjects.DistinctBy(subject => (subject.Kind, subject.Id))],
            repeats,
            target
        );
    }

    /// <summary>Splits a text into its verb and the segments of its path, or into words if it has no path.</summary>
    private static string[] Split(string what) =>
        what.Split(
            what.Contains('/', StringComparison.Ordinal) ? '/' : ' ',
            StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries
        );

    private static string GetGeneralAction(string[] segments) =>
        segments switch
        {
            ["console", ..] or ["GET", "console", ..] => "platform.use_page",
            ["GET", ..] => "platform.request_data",
            ["POST" or "PUT" or "PATCH" or "DELETE", ..] => "platform.send_request",
            _ => "platform.other",
        };

    /// <summary>Reads <c>150 more from … to …: target</c>, and drops the time that a retry has appended.</summary>
    private static (string Target, long Repeats) ReadAbout(string about)
    {
        var text = $" {about}".Split(" (occurred ")[0].TrimStart();
        if (
            text.Split(' ', 4) is [var digits, "more", "from", var rest]
            && long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var repeats)
        )
        {
            return (rest.Split(": ", 2).ElementAtOrDefault(1) ?? "", repeats);
        }

        return (text, 0);
    }

    private static IEnumerable<ConvertedAuditSubject> ListInPath(string[] segments, Pattern? pattern)
    {
        var kind = "";
        foreach (var (index, segment) in segments.Index())
        {
            var expected = pattern?.Segments.ElementAtOrDefault(index);
            var isValue = expected is null ? s_collections.Contains(kind) : expected == Wildcard;
            if (!isValue || (kind == "permits" && s_permitPages.Contains(segment)))
            {
                kind = segment;
            }
            else if (segment[0] is not ('{' or '…'))
            {
                yield return new ConvertedAuditSubject(kind, segment);
                kind = expected is null ? "" : kind;
            }
        }
    }

    private static ConvertedAuditSubject[] ListInTarget(string action, string target) =>
        (action, target.Split(' ', 3)) switch
        {
            ("platform.test_mail_server", _) => [new("emails", ReadAddress(target))],
            ("meetings.add_link" or "meetings.revoke_link" or "meetings.send_invitation", _) => [new("links", target)],
            ("meetings.assign_host", _) => [new("meeting-names", target.Split(" → ")[0])],
            (
                "meetings.create_meeting"
                    or "meetings.reschedule"
                    or "meetings.cancel_meeting"
                    or "meetings.end_meeting",
                _
            ) => [new("meeting-names", target)],
            ("push.send_notification" or "push.repeat_notification", ["user" or "group", _, ..] words) =>
            [
                new($"{words[0]}s", string.Join(' ', words[1..])),
            ],
            ("push.change_group", _) when target.Split(": ", 2) is [var group, var user] =>
            [
                new("groups", group),
                new("users", user),
            ],
            ("push.view_recipients", _) => [new("groups", target)],
            ("push.test_push", _) => [new("users", target)],
            (_, [var key, ..]) when IsAboutDossier(action) => [new("dossiers", key.Split('/')[0])],
            (_, ["member", var id, var rest]) when id.All(char.IsAsciiDigit) =>
            [
                new("members", id, rest.Split(": ")[0]),
            ],
            (_, ["file", _, var rest]) => [new("file-owners", rest.Split(": ")[0])],
            (not "tally.void_scans", ["reader", var id, var name]) => [new("readers", id, name)],
            _ => [],
        };

    private static string ReadAddress(string text) =>
        MailAddress.TryCreate(text, out var parsed) ? parsed.Address : text.Trim();

    private static bool IsAboutDossier(string action) =>
        action.StartsWith("permits.", StringComparison.Ordinal)
        && action is not ("permits.import_permits" or "permits.import_dossiers" or "permits.renew_permits");

    private sealed record Pattern(string[] Segments, string Code)
    {
        /// <summary>A request has a whole path. A console action has the start of its page's path, if any.</summary>
        private readonly bool _isRequest = Segments[0].All(char.IsAsciiLetterUpper);

        public bool Matches(string[] actual)
        {
            var isMatch = _isRequest ? actual.Length == Segments.Length : actual.Length >= Segments.Length;
            for (var index = 0; isMatch && index < Segments.Length; index++)
            {
                var expected = Segments[index];
                isMatch = expected == Wildcard || expected.Equals(actual[index], StringComparison.OrdinalIgnoreCase);
            }

            return isMatch;
        }
    }
}

/// <param name="Repeats">The number of further events that a summary row counts, or 0.</param>
/// <param name="Target">What the event is about, without the words of a summary row.</param>
internal sealed record ConvertedAuditEvent(
    string Action,
    string ActorId,
    ImmutableArray<ConvertedAuditSubject> Subjects,
    long Repeats,
    string Target
);

/// <param name="Name">The personal name that follows the ID in the event's texts, or empty.</param>
internal sealed record ConvertedAuditSubject(string Kind, string Id, string Name = "");

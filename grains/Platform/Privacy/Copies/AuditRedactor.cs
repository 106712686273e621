using System.Buffers;

namespace Actors.Privacy;

/// <summary>Replaces personal values in audit events. Case is ignored, and URL-encoded values are found too.</summary>
internal sealed class AuditRedactor
{
    private const string Placeholder = "[erased]";

    private readonly AuditTrace[] _traces;
    private readonly SearchValues<string> _values;

    public AuditRedactor(IEnumerable<AuditTrace> traces)
    {
        // Replace longer values first, so that a name does not break up an address that contains it.
        _traces =
        [
            .. traces
                .Where(trace => !string.IsNullOrWhiteSpace(trace.Value))
                .SelectMany(trace => GetSpellings(trace.Value).Select(value => trace with { Value = value }))
                .OrderByDescending(trace => trace.Value.Length),
        ];
        var values = Array.ConvertAll(_traces, trace => trace.Value);
        _values = SearchValues.Create(values, StringComparison.OrdinalIgnoreCase);
    }

    public bool IsEmpty => _traces.Length == 0;

    public AuditEvent Redact(AuditEvent original)
    {
        if (!ContainsAnyValue(original.Who) && !ContainsAnyValue(original.What) && !ContainsAnyValue(original.About))
        {
            return original;
        }

        // The first word of the action is the HTTP method or the name of a console action, which is never personal.
        var targetStart = original.What.AsSpan().IndexOf(' ');
        var who = original.Who;
        var target = targetStart < 0 ? "" : original.What[targetStart..];
        var about = original.About;
        var verb = original.What[..^target.Length];
        foreach (var trace in _traces.Where(trace => AppliesTo(trace, original)))
        {
            target = Replace(target, trace.Value);
            about = Replace(about, trace.Value);
            if (trace.Actions.Count == 0 || IsCaller(who, trace.Value))
            {
                who = Replace(who, trace.Value);
            }
        }

        // The IP address belongs to the caller, so it goes when the caller is the erased person.
        var address = who == original.Who ? original.Address : "";
        return new(who, address, verb + target, about, original.Outcome);
    }

    private static IEnumerable<string> GetSpellings(string value)
    {
        var escaped = Uri.EscapeDataString(value);
        string[] spellings = [value, escaped, escaped.Replace("%40", "@", StringComparison.Ordinal)];
        return spellings.Distinct(StringComparer.Ordinal);
    }

    private static bool AppliesTo(AuditTrace trace, AuditEvent auditEvent) =>
        trace.Actions.Count == 0
        || trace.Actions.Any(action => auditEvent.What.Contains(action, StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Returns whether a value is the whole name or ID in "name (ID)". An employee who merely shares a surname with the
    /// erased person stays accountable.
    /// </summary>
    private static bool IsCaller(string who, string value) =>
        who.Equals(value, StringComparison.OrdinalIgnoreCase)
        || who.StartsWith($"{value} (", StringComparison.OrdinalIgnoreCase)
        || who.EndsWith($"({value})", StringComparison.OrdinalIgnoreCase);

    /// <summary>Replaces the occurrences that are whole words. Earlier placeholders are left alone.</summary>
    private static string Replace(string text, string value) =>
        text.Contains(value, StringComparison.OrdinalIgnoreCase)
            ? string.Join(Placeholder, text.Split(Placeholder).Select(part => ReplaceWords(part, value)))
            : text;

    private static string ReplaceWords(string text, string value)
    {
        var index = text.IndexOf(value, StringComparison.OrdinalIgnoreCase);
        while (index >= 0)
        {
            var end = index + value.Length;
            var next = index + 1;
            if (!IsWordCharacter(text, index - 1) && !IsWordCharacter(text, end))
            {
                text = $"{text[..index]}{Placeholder}{text[end..]}";
                next = index + Placeholder.Length;
            }

            index = text.IndexOf(value, next, StringComparison.OrdinalIgnoreCase);
        }

        return text;
    }

    private static bool IsWordCharacter(string text, int index) =>
        index >= 0 && index < text.Length && char.IsLetterOrDigit(text[index]);

    private bool ContainsAnyValue(string text) => text.AsSpan().ContainsAny(_values);
}

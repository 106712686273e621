namespace Actors.Api.Auth;

/// <summary>Makes the values in a route the subjects of an audit event, whether or not a service sees them.</summary>
internal static class RouteSubjects
{
    /// <summary>Returns a subject for each parameter. Its kind is the last fixed segment before it.</summary>
    /// <remarks>Masked values are left out, and so are all values if the path is the template itself.</remarks>
    public static IEnumerable<AuditSubject> List(string template, string path)
    {
        var kind = "";
        foreach (var (expected, actual) in Split(template).Zip(Split(path)))
        {
            if (!IsParameter(expected))
            {
                kind = expected;
            }
            else if (actual != expected && !actual.StartsWith('…'))
            {
                yield return new AuditSubject(kind, actual);
            }
        }
    }

    /// <summary>Returns the template that matches a path with the fewest parameters, or an empty text.</summary>
    public static string FindTemplate(IEnumerable<string> templates, string path)
    {
        var segments = Split(path);
        return templates.Where(Matches).MinBy(template => Split(template).Count(IsParameter)) ?? "";

        bool Matches(string template)
        {
            var expected = Split(template);
            return expected.Length == segments.Length
                && expected
                    .Zip(segments)
                    .All(pair =>
                        IsParameter(pair.First) || pair.First.Equals(pair.Second, StringComparison.OrdinalIgnoreCase)
                    );
        }
    }

    private static string[] Split(string path) => path.Split('/', StringSplitOptions.RemoveEmptyEntries);

    private static bool IsParameter(string segment) => segment.Contains('{', StringComparison.Ordinal);
}

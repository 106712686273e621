namespace Actors.ApiKit;

/// <summary>An HTTP method and a route pattern.</summary>
/// <param name="Method">The HTTP method, such as GET.</param>
/// <param name="Pattern">The path, with parameters in braces.</param>
internal sealed record Route(string Method, string Pattern)
{
    /// <summary>The names of the route parameters, without their constraints.</summary>
    public IEnumerable<string> ParameterNames => Pattern.Split('{').Skip(1).Select(part => part.Split('}', ':')[0]);

    /// <summary>Whether the route's caller can be a reader, which it identifies by query parameters.</summary>
    public bool IsForReaders => Pattern.Split('/') is [_, "pointage" or "qrcode", ..];

    /// <summary>Returns the path with each parameter replaced by a value.</summary>
    public string FillParameters(Func<string, string> value) =>
        ParameterNames.Aggregate(Pattern, (path, name) =>
            path.Replace($"{{{name}}}", value(name), StringComparison.Ordinal)
                .Replace($"{{{name}:int}}", value(name), StringComparison.Ordinal)
        );

    public override string ToString() => $"{Method} {Pattern}";
}

using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing.Template;

namespace Actors.ApiKit;

/// <summary>One method of one path in an OpenAPI document.</summary>
public sealed record ApiOperation(ApiDocument Document, string Method, string Path, JsonNode Json)
{
    private readonly TemplateMatcher _matcher = new(TemplateParser.Parse(Path), []);
    private readonly string _literalPrefix = Path.Split('{')[0].TrimEnd('/');

    public JsonObject Responses => Json["responses"]!.AsObject();

    /// <summary>Among paths that match the same URL, the one with the lowest value is used.</summary>
    public decimal Precedence => RoutePrecedence.ComputeInbound(_matcher.Template);

    public bool Matches(HttpMethod method, Uri url) =>
        method.Method == Method
        && url.AbsolutePath.StartsWith(_literalPrefix, StringComparison.OrdinalIgnoreCase)
        && _matcher.TryMatch(new PathString(url.AbsolutePath), []);

    public override string ToString() => $"{Method} {Path}";
}

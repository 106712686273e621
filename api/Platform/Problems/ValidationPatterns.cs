namespace Actors.Api.Problems;

/// <summary>Patterns and error messages for <see cref="RegularExpressionAttribute"/> on request bodies.</summary>
public static class ValidationPatterns
{
    public const string SingleLine = @"\P{Cc}*";
    public const string Multiline = @"[\P{Cc}\n\r\t]*";
    public const string ControlCharactersMessage = "{0} must not contain control characters.";
    public const string Id = "[A-Za-z0-9_-]*";
    public const string IdMessage = "{0} may contain only A-Z, a-z, 0-9, - and _.";

    /// <summary>An HTTP or HTTPS URL, a same-site path, or empty. It never matches <c>javascript:</c>.</summary>
    /// <remarks>It has no inline options, because OpenAPI publishes it as a JavaScript pattern.</remarks>
    public const string Link = @"(/(?!/)|[Hh][Tt][Tt][Pp][Ss]?://[^/?#\s]).*|";

    /// <remarks>It has no inline options, because OpenAPI publishes it as a JavaScript pattern.</remarks>
    public const string LinkMessage = "{0} must be an http or https address, or a path that begins with one slash.";
}

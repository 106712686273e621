using System.Net;
using System.Runtime.CompilerServices;

namespace Actors.Api.Pages;

/// <summary>HTML that is written as an interpolated string. Every inserted text is encoded.</summary>
[InterpolatedStringHandler]
public sealed class SafeHtml(int literalLength, int formattedCount)
{
    private readonly StringBuilder _html = new(literalLength + formattedCount);

    public static SafeHtml Empty => new(literalLength: 0, formattedCount: 0);

    public static SafeHtml When(bool condition, SafeHtml html) => condition ? html : Empty;

    public void AppendLiteral(string html) => _html.Append(html);

    public void AppendFormatted(string? text) => _html.Append(WebUtility.HtmlEncode(text));

    public void AppendFormatted(int number) => _html.Append(number.ToString(CultureInfo.InvariantCulture));

    public void AppendFormatted(SafeHtml html) => _html.Append(html._html);

    public void AppendFormatted(IEnumerable<SafeHtml> parts) => _html.AppendJoin('\n', parts);

    public override string ToString() => _html.ToString();
}

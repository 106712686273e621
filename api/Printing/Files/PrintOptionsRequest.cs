namespace Actors.Api.Printing;

/// <summary>
/// A request body with print options, all optional: <c>{"options":{"pages":"","copies":1,"two_sided":false}}</c>.
/// The options can also have the booleans <c>colour</c> and <c>short_edge</c>.
/// </summary>
internal class PrintOptionsRequest : IValidatableObject
{
    public RawOptions? Options { get; init; }

    public PrintOptionsChange ToChange() =>
        new(
            Options?.Pages is { } pages ? PageRanges.Parse(pages)!.Text : null,
            (int?)Options?.Copies,
            Options?.TwoSided is { } flag ? ParseBoolean(flag) : null,
            Options?.Colour is { } colour ? ParseBoolean(colour) : null,
            Options?.ShortEdge is { } edge ? ParseBoolean(edge) : null
        );

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Options?.Pages is { } pages && PageRanges.Parse(pages) is null)
        {
            yield return new("Value error, Pages must be formated as 2-5,7, numbers from 1", ["options", "pages"]);
        }

        var max = validationContext.GetRequiredService<IOptions<PrintingOptions>>().Value.MaxPageCount;
        if (Options?.Copies is { } copies && (copies < 1 || copies > max || copies != decimal.Truncate(copies)))
        {
            yield return new($"Input should be a whole number from 1 to {max}", ["options", "copies"]);
        }

        if (Options?.TwoSided is { ValueKind: not JsonValueKind.Null } flag && ParseBoolean(flag) is null)
        {
            yield return new("Input should be a valid boolean", ["options", "two_sided"]);
        }

        if (Options?.Colour is { ValueKind: not JsonValueKind.Null } colour && ParseBoolean(colour) is null)
        {
            yield return new("Input should be a valid boolean", ["options", "colour"]);
        }

        if (Options?.ShortEdge is { ValueKind: not JsonValueKind.Null } edge && ParseBoolean(edge) is null)
        {
            yield return new("Input should be a valid boolean", ["options", "short_edge"]);
        }
    }

    private static bool? ParseBoolean(JsonElement value) =>
        value.ToString() switch
        {
            "1" => true,
            "0" => false,
            var text => bool.TryParse(text, out var flag) ? flag : null,
        };

    /// <summary>The print options as sent, before validation.</summary>
    /// <param name="Copies">
    /// The number of copies. It is a decimal because print-api also accepts 2.0 and "2".
    /// </param>
    internal sealed record RawOptions(
        string? Pages = null,
        decimal? Copies = null,
        JsonElement? TwoSided = null,
        JsonElement? Colour = null,
        JsonElement? ShortEdge = null
    );
}

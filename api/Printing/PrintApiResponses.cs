using System.Text.Json.Serialization;

namespace Actors.Api.Printing;

/// <summary>The bodies of print-api's successful responses.</summary>
/// <remarks>Names of several words are explicit, because the OpenAPI generator would write them in camelCase.</remarks>
internal static class PrintApiResponses
{
    /// <summary>A success without data.</summary>
    /// <param name="Status">Always <c>ok</c>.</param>
    internal sealed record PrintApiSuccess(string Status);

    /// <summary>The number of members that were added or replaced.</summary>
    /// <param name="Status">Always <c>ok</c>.</param>
    internal sealed record PrintApiMemberCount(string Status, int Count);

    /// <summary>A member, in upper case.</summary>
    /// <param name="Number">The number in the request.</param>
    internal sealed record PrintApiMember(
        string Surname,
        string Number,
        [property: JsonPropertyName("student_number")] string? StudentNumber,
        [property: JsonPropertyName("union_number")] string? UnionNumber
    );

    /// <summary>A file's PIN and print options.</summary>
    internal sealed record PrintApiFile(string Pin, PrintApiOptions Options);

    /// <summary>The name under which a file can be downloaded, and its print options.</summary>
    internal sealed record PrintApiDownload(string Filename, PrintApiOptions Options);

    /// <summary>The options for printing a file.</summary>
    /// <param name="Pages">Page numbers and ranges, such as <c>1-5,8</c>. An empty string selects all pages.</param>
    /// <param name="Colour">True for colour and false for black and white. Absent if no choice was made.</param>
    /// <param name="ShortEdge">Whether a two-sided sheet flips on its short edge. Absent for the long edge.</param>
    internal sealed record PrintApiOptions(
        string Pages,
        int Copies,
        [property: JsonPropertyName("two_sided")] bool TwoSided,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? Colour = null,
        [property: JsonPropertyName("short_edge")]
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
            bool ShortEdge = false
    )
    {
        public static PrintApiOptions From(PrintOptions options) =>
            new(options.Pages, options.Copies, options.TwoSided, options.Colour, options.ShortEdge);
    }

    /// <summary>The ID and name of an API token.</summary>
    internal sealed record PrintApiIdentity(string? Id, string? Name);
}

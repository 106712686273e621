using System.Text.Json.Serialization;
using Actors.Api.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>The result of creating certificates in bulk.</summary>
/// <param name="Saved">The number of certificates saved.</param>
/// <param name="RefusedCount">The number of rows rejected.</param>
/// <param name="Complete">Whether the whole body was read. False if it was malformed or had too many rows.</param>
/// <param name="Certificates">The saved rows, in line order.</param>
/// <param name="Refused">Up to 1,000 rejected rows, in line order.</param>
/// <param name="Replaced">The rows that were overwritten by a later row with the same UUID.</param>
/// <param name="BarcodeHint">A notice if some barcodes are checked online only. Otherwise omitted.</param>
/// <param name="GuessedCharset">
/// The character set that was guessed for CSV that is neither Unicode nor declared. Otherwise omitted.
/// </param>
public sealed record BatchReport(
    int Saved,
    int RefusedCount,
    bool Complete,
    IReadOnlyList<SavedLine> Certificates,
    IReadOnlyList<RefusedLine> Refused,
    IReadOnlyList<ReplacedLine> Replaced,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? BarcodeHint = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? GuessedCharset = null
);

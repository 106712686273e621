using SpreadCheetah.Worksheets;

namespace Actors.Api.Importing;

/// <summary>What becomes of a row.</summary>
public enum ImportOutcome
{
    New,
    Updated,
    Unchanged,

    /// <summary>A member: added, or put in the place of the one who had the number.</summary>
    Accepted,

    /// <summary>A cancelled ticket that has no valid code here.</summary>
    Cancelled,

    /// <summary>A cancelled ticket whose code this import revokes.</summary>
    Revoked,
    Refused,
}

/// <summary>Why a row is refused or should be checked, and what to do.</summary>
/// <param name="Code">What programs compare.</param>
public sealed record ImportProblem(string Code, string English, string French, string? Russian = null);

/// <summary>A row and what becomes of it.</summary>
/// <param name="Details">The other values as they were understood.</param>
public sealed record ImportRow(
    SheetRow Source,
    string Name,
    string Details,
    ImportOutcome Outcome,
    ImportProblem? Problem = null
)
{
    /// <summary>What to check of a row that is not refused.</summary>
    public ImportProblem? Warning { get; init; }

    internal static string Join(params string?[] values) =>
        string.Join(" · ", values.Where(value => !string.IsNullOrEmpty(value)));

    internal ImportRow Refuse(ImportProblem? problem) =>
        problem is null ? this : this with { Outcome = ImportOutcome.Refused, Problem = problem };
}

/// <summary>What an import did, or would do.</summary>
public sealed record ImportResult(ImportTable Table, IReadOnlyList<ImportRow> Rows)
{
    public IReadOnlyDictionary<ImportOutcome, int> Counts { get; } =
        Rows.CountBy(row => row.Outcome).OrderBy(count => count.Key).ToDictionary();

    public IReadOnlyList<ImportRow> Refused { get; } = [.. Rows.Where(row => row.Problem is not null)];

    public IReadOnlyList<ImportRow> Warnings { get; } = [.. Rows.Where(row => row.Warning is not null)];

    /// <summary>The refused rows with their reasons, to be corrected and imported. XLSX with text cells keeps leading zeros and runs no formula.</summary>
    internal async Task<Stream> WriteRefusedAsync(bool isFrench, CancellationToken cancellationToken)
    {
        var file = new MemoryStream();
        await Workbook.WriteAsync(
            file,
            async book =>
            {
                var options = new WorksheetOptions { FrozenRows = 1 };
                options.Column(2).Width = 70;
                await book.StartWorksheetAsync(
                    isFrench ? "Lignes refusées" : "Refused rows",
                    options,
                    cancellationToken
                );
                var style = book.AddStyle(Workbook.Text);
                var rows = Refused.Select(row =>
                    (string[])
                        [
                            $"{row.Source.Line}",
                            isFrench ? row.Problem!.French : row.Problem!.English,
                            .. row.Source.Cells,
                        ]
                );
                foreach (
                    var row in rows.Prepend([
                        isFrench ? "Ligne" : "Line",
                        isFrench ? "Problème" : "Problem",
                        .. Table.Headers,
                    ])
                )
                {
                    await book.AddRowAsync(
                        Array.ConvertAll(row, text => Workbook.TextOf(text, style)),
                        cancellationToken
                    );
                }
            },
            complete: null,
            cancellationToken
        );
        file.Position = 0;
        return file;
    }
}

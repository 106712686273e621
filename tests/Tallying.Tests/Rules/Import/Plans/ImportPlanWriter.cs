using System.Text.RegularExpressions;
using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Writes the import plans of one test as text that is the same in every run.</summary>
/// <remarks>
/// A campaign's secret is random. UUIDs are therefore numbered in order of appearance, and that of a new ticket is
/// followed by the text from which it is derived.
/// </remarks>
internal sealed partial class ImportPlanWriter
{
    private const int MaxListedRows = 40;
    private const int MaxDerivationAttempts = 10;

    private readonly Dictionary<string, int> _numbers = new(StringComparer.OrdinalIgnoreCase);

    public string Write(ImportPlan plan, CertificateSecret secret)
    {
        var rows = plan.Rows.Select(row => NumberUuids(DescribeRow(row, secret))).ToList();
        var lines = rows.Take(MaxListedRows).ToList();
        if (rows.Count > MaxListedRows)
        {
            lines.Add($"all {rows.Count} rows hash to {TextHash.ToHex(string.Join('\n', rows), bytes: 8)}");
        }

        lines.AddRange(plan.TypesToAdd.Select(type => $"adds type {type.Id}"));
        lines.AddRange(plan.Questions.Select(DescribeQuestion));
        lines.AddRange((plan.Missing ?? []).Select(DescribeMissing).Order(StringComparer.Ordinal));
        return NumberUuids(string.Join('\n', lines));
    }

    private static string DescribeQuestion(ImportQuestion question) =>
        $"asks {HashSuffixRegex().Replace(question.Id, "")} ({question.Count}): {question.Answer ?? "open"}";

    private static string DescribeMissing(ExistingRecord ticket) =>
        $"lacks {(ticket.Name == new MaskedUuid(ticket.Id).ToString() ? "a nameless ticket" : ticket.Name)}";

    private static string DescribeRow(PlannedRow row, CertificateSecret secret)
    {
        var result = row.Result;
        var problems = result.Warnings.Prepend(result.Problem).OfType<ImportProblem>();
        List<string> parts =
        [
            string.Join(
                ' ',
                problems.Select(problem => problem.Code).Prepend($"{result.Source.Line} {result.Outcome}")
            ),
            $"identity {row.Identity}",
        ];
        if (row.CertificateId != Guid.Empty)
        {
            parts.Add(
                row.Ticket is null
                    ? $"{row.CertificateId} from {FindDerivation(row, secret)}"
                    : $"matches {row.CertificateId}"
            );
        }

        if (row.IsImported && result.Outcome is not ImportOutcome.Unchanged)
        {
            var edit = row.ToEdit();
            parts.Add($"data {Join(edit.Fields!.Data)}");
            parts.Add($"metadata {Join(edit.Fields.Metadata)}");
            parts.Add($"baseline {string.Join(' ', row.ListValues().Select(value => value.Key))}");
            parts.Add(edit.Type is "" ? "type none" : $"type {edit.Type ?? "-"}");
            if (edit.Booking is { } booking)
            {
                parts.Add($"booking {booking.Id} ({booking.Reference}|{booking.BuyerName}|{booking.BuyerEmail})");
            }
        }

        var text = string.Join("; ", parts).Replace('\n', '|');
        return row.Barcode is { } hash
            ? text.Replace(hash.Value, row.Incoming.BarcodeCell, StringComparison.Ordinal)
            : text;
    }

    private static string FindDerivation(PlannedRow row, CertificateSecret secret)
    {
        var attempts = Enumerable.Range(0, MaxDerivationAttempts).ToList();
        return attempts
            .Select(occurrence => PlannedRow.AddOccurrence(row.Key.Identity, occurrence))
            .Prepend(row.Identity)
            .SelectMany(_ => attempts, (identity, attempt) => $"{attempt}:{identity}")
            .First(text => secret.GetAttendeeId(text) == row.CertificateId);
    }

    private static string Join(ImmutableArray<TextPair> pairs) =>
        $"({string.Join(", ", pairs.Select(pair => $"{pair.Key}={pair.Value}"))})";

    private string NumberUuids(string text) =>
        UuidRegex()
            .Replace(text, match =>
            {
                _numbers.TryAdd(match.Value, _numbers.Count + 1);
                return $"#{_numbers[match.Value]}";
            });

    [GeneratedRegex("[0-9a-fA-F]{8}(?:-?[0-9a-fA-F]{4}){3}-?[0-9a-fA-F]{12}", RegexOptions.NonBacktracking)]
    private static partial Regex UuidRegex();

    [GeneratedRegex("-[0-9a-fA-F]{10}$", RegexOptions.NonBacktracking)]
    private static partial Regex HashSuffixRegex();
}

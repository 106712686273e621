using Orleans.Storage;

namespace Actors.Permits;

/// <summary>The report of a department and month. What it says is a row; the grain makes sure that one at a time is made and mailed.</summary>
internal sealed class ReportGrain(
    DossierStore dossiers,
    ReportStore reports,
    IPermitMails mails,
    WorkCalendar calendar,
    TimeProvider time
) : Grain, IReportGrain
{
    /// <summary>From so many days on, first and last included, a permit counts as one of more than three months (seed 002).</summary>
    private const int LongDays = 91;

    private ReportKey Key => ReportKey.Parse(this.GetId());

    public async Task<ReportInfo> ComputeAsync(string groupLabel)
    {
        var (from, until) = (calendar.StartOf(Key.Month), calendar.StartOf(Key.Month.AddMonths(1)));
        var decided = (await dossiers.ProcessedAsync(Key.Group, from, until, CancellationToken.None)).ToLookup(found =>
            (found.State, IsLong(found))
        );
        var report = new MonthlyReport(
            new DossierGroup(Key.Group, groupLabel),
            Key.Month,
            Count(decided[(DossierState.Closed, true)]),
            Count(decided[(DossierState.Closed, false)]),
            Count(decided[(DossierState.Refused, false)]),
            Count(decided[(DossierState.WithoutContinuation, false)])
        );
        var stored = await reports.ReadAsync(Key.Group, Key.Month, CancellationToken.None);
        if (
            stored is not null
            && DossierCodec.Encode(stored.Report).AsSpan().SequenceEqual(DossierCodec.Encode(report))
        )
        {
            return InfoOf(stored);
        }

        var next = new StoredReport(report, (stored?.Revision ?? 0) + 1, time.GetUtcNow(), MailedAt: null);
        return await reports.WriteAsync(next, CancellationToken.None)
            ? InfoOf(next)
            : throw new InconsistentStateException(
                $"The report of {Key.Group} for {Key.Month:yyyy-MM} was made twice at once; ask again."
            );
    }

    public async Task<ReportInfo?> MailAsync()
    {
        if (await reports.ReadAsync(Key.Group, Key.Month, CancellationToken.None) is not { } stored)
        {
            return null;
        }

        // the revision is part of the mail's id: a crash between the two writes sends nothing twice
        if (stored.MailedAt is null && await mails.SendReportAsync(stored, CancellationToken.None))
        {
            stored = stored with { MailedAt = time.GetUtcNow() };
            await reports.MarkMailedAsync(
                Key.Group,
                Key.Month,
                stored.Revision,
                stored.MailedAt.Value,
                CancellationToken.None
            );
        }

        return InfoOf(stored);
    }

    private static bool IsLong(ProcessedDossier found) =>
        found is { State: DossierState.Closed, Starts: { } starts, Ends: { } ends }
        && ends.DayNumber - starts.DayNumber + 1 >= LongDays;

    private static ReportCount Count(IEnumerable<ProcessedDossier> dossiers) =>
        new(
            [.. dossiers.Select(found => found.Key)],
            [
                // spellings of one nationality count together, under the most frequent
                .. dossiers
                    .Select(found => found.Nationality ?? "")
                    .Order(StringComparer.Ordinal)
                    .GroupBy(NameKey.Of)
                    .Select(same => new NationalityCount(
                        same.CountBy(name => name).MaxBy(pair => pair.Value).Key,
                        same.Count()
                    ))
                    .OrderByDescending(item => item.Count),
            ]
        );

    private static ReportInfo InfoOf(StoredReport report) => new(report.Revision, report.ComputedAt, report.MailedAt);
}

/// <summary>What was decided in one month by one department.</summary>
/// <param name="Month">The first day of the month.</param>
/// <param name="AcceptedLong">Accepted for 91 days or more, first and last included.</param>
/// <param name="AcceptedShort">Accepted for less, or without dates.</param>
/// <param name="Filed">Filed without a decision.</param>
internal sealed record MonthlyReport(
    DossierGroup Group,
    DateOnly Month,
    ReportCount AcceptedLong,
    ReportCount AcceptedShort,
    ReportCount Refused,
    ReportCount Filed
);

/// <summary>Dossiers with the same end.</summary>
/// <param name="Keys">Their keys, in the order of their decisions.</param>
/// <param name="Nationalities">How many there are of each nationality, the most first, then by name.</param>
internal sealed record ReportCount(ImmutableArray<string> Keys, ImmutableArray<NationalityCount> Nationalities);

/// <param name="Nationality">The nationality, as it was entered; empty when it is not known.</param>
internal sealed record NationalityCount(string Nationality, int Count);

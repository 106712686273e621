using Orleans.Storage;

namespace Actors.Permits;

/// <summary>
/// Computes and emails the report of one department for one month. The report is a database row, and the grain ensures
/// that only one operation on it runs at a time.
/// </summary>
internal sealed class ReportGrain(
    DossierQueries dossiers,
    ReportStore reports,
    IPermitMailer mails,
    ReportBuilder builder,
    TimeProvider time
) : Grain, IReportGrain
{
    private ReportKey Key => ReportKey.Parse(this.GetId());

    public async Task<ReportInfo> ComputeAsync(string groupLabel)
    {
        var report = await builder.BuildAsync(
            new DossierGroup(Key.Group, groupLabel),
            Key.Month,
            CancellationToken.None
        );
        var stored = await reports.ReadAsync(Key.Group, Key.Month, CancellationToken.None);
        if (
            stored is not null
            && DossierCodec.Encode(stored.Report).AsSpan().SequenceEqual(DossierCodec.Encode(report))
        )
        {
            return ToInfo(stored);
        }

        var next = new StoredReport(report, (stored?.Revision ?? 0) + 1, time.GetUtcNow(), MailedAt: null);
        if (!await reports.WriteAsync(next, CancellationToken.None))
        {
            throw CreateConflictException();
        }

        return ToInfo(next);
    }

    public async Task<ReportInfo?> MailAsync()
    {
        if (await reports.ReadAsync(Key.Group, Key.Month, CancellationToken.None) is not { } stored)
        {
            return null;
        }

        // After a crash, a retry may queue the email again. Each revision always has the same mail ID, so the mail
        // queue ignores the duplicate.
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

        return ToInfo(stored);
    }

    public async Task RemoveMissingKeysAsync()
    {
        if (await reports.ReadAsync(Key.Group, Key.Month, CancellationToken.None) is not { } stored)
        {
            return;
        }

        var missing = await dossiers.FindMissingKeysAsync(stored.Report.GetKnownKeys(), CancellationToken.None);
        var anonymised = stored with { Report = stored.Report.WithoutKeys(missing) };
        if (missing.Count > 0 && !await reports.ReplaceContentAsync(anonymised, CancellationToken.None))
        {
            throw CreateConflictException();
        }
    }

    private static ReportInfo ToInfo(StoredReport report) => new(report.Revision, report.ComputedAt, report.MailedAt);

    private InconsistentStateException CreateConflictException() =>
        new($"Write conflict on the report of {Key.Group} for {Key.Month:yyyy-MM}. Retry the request.");
}

using System.Runtime.CompilerServices;
using Actors.Api.Tallying;
using Actors.Privacy;

namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the operations on dossiers, alerts, reports and schedules.</summary>
internal sealed class PermitService(
    IGrainFactory grains,
    DossierStore dossiers,
    AlertStore alerts,
    ReportStore reports,
    ScheduleRunStore runs,
    PermitStore permits,
    DashboardBuilder dashboards,
    CertificateLinks links,
    DossierLinkProvider linkProvider,
    ErasureStore erasures,
    AttendeeErasures attendeeErasures,
    WorkCalendar calendar,
    AuditTrail audit,
    IOptions<PermitOptions> options,
    TimeProvider time
)
{
    public const int MaxCommentLength = 2_000;
    private const int MaxListedRuns = 20;

    /// <summary>The URL path under which the Excel downloads are served, such as <c>/api/20190501</c>.</summary>
    public string DownloadsPath => $"/api/{options.Value.Prefix}";

    /// <summary>Creates or updates a dossier. An identical or outdated version is ignored.</summary>
    /// <param name="isBulk">
    /// Whether the dossier is part of an import. If so, no audit entry is written, because <see cref="ImportAsync"/>
    /// writes one for the whole import.
    /// </param>
    public Task<SaveDossierStatus> SaveDossierAsync(Caller caller, Dossier dossier, bool isBulk)
    {
        caller.EnsureScope(PermitScopes.Write);
        var grain = grains.GetDossierGrain(dossier.Key);
        return isBulk
            ? grain.SaveAsync(dossier, isBulk)
            : audit.DoCountedAsync(caller, PermitScopes.Write, collection: "", dossier.Key, () =>
                grain.SaveAsync(dossier, isBulk)
            );
    }

    /// <summary>Runs an import of dossiers and records its counts in the audit log.</summary>
    public Task<ImportReport> ImportAsync(Caller caller, Func<Task<ImportReport>> import) =>
        audit.DoAsync(caller, PermitScopes.Write, about: "", import, static report =>
            $"{report.Saved} saved, {report.RefusedCount} refused"
        );

    /// <summary>Returns a dossier and its alerts.</summary>
    public async Task<DossierInfo> GetDossierAsync(Caller caller, string key)
    {
        caller.EnsureScope(PermitScopes.Read);
        var dossier = await GetDossierGrainOrThrow(key).GetAsync()
            ?? throw new ProblemException(PermitProblems.DossierUnknown);
        await audit.AddAccessAsync(caller, subject: key);
        return dossier;
    }

    /// <summary>Deletes a dossier, its alerts and its permit, and requests the erasure of its copies.</summary>
    public Task<bool> DeleteDossierAsync(Caller caller, string key) =>
        audit.DoAsync(caller, PermitScopes.Write, key, async () =>
        {
            var grain = GetDossierGrainOrThrow(key);
            var dossier = await grain.GetAsync();
            if (!await grain.DeleteAsync())
            {
                throw new ProblemException(PermitProblems.DossierUnknown);
            }

            await erasures.RequestAsync(DossierErasureKinds.Deletion, key, CancellationToken.None);
            if (dossier?.Certificate is { } certificate)
            {
                await attendeeErasures.RequestAsync(certificate.Campaign, certificate.Id, CancellationToken.None);
            }

            return true;
        });

    /// <summary>Returns a page of the dossiers that have missing or invalid data.</summary>
    public async ValueTask<ImmutableArray<FaultyDossier>> ListFaultyAsync(
        Caller caller,
        string? after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PermitScopes.Read);
        await audit.AddAccessAsync(caller);
        var page = await dossiers.ListFaultyAsync(after, limit, cancellationToken);
        var dossierLinks = await linkProvider.GetAsync(cancellationToken);
        return [.. page.Select(dossier => dossier with { Url = dossierLinks.GetUrl(dossier.Key) })];
    }

    public async Task<ListPage<FaultyDossier>> SearchFaultyAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PermitScopes.Read);
        await audit.AddAccessAsync(caller);
        var page = await dossiers.SearchFaultyAsync(query, cancellationToken);
        var dossierLinks = await linkProvider.GetAsync(cancellationToken);
        return page.Select(dossier => dossier with { Url = dossierLinks.GetUrl(dossier.Key) });
    }

    /// <summary>Issues a permit as a signed QR code that a campaign's readers can verify.</summary>
    public Task<(Guid Id, CertificateLink Link)> IssueAsync(Caller caller, string key, string campaign) =>
        audit.DoAsync(caller, PermitScopes.Write, key, async () =>
        {
            caller.EnsureScope(TallyScopes.Write);
            if (!TextRules.IsSlug(campaign))
            {
                throw new ProblemException(PermitProblems.CampaignUnknown);
            }

            var outcome = await GetDossierGrainOrThrow(key).IssueCertificateAsync(campaign);
            return outcome.Status switch
            {
                IssueStatus.UnknownDossier => throw new ProblemException(PermitProblems.DossierUnknown),
                IssueStatus.UnknownCampaign => throw new ProblemException(PermitProblems.CampaignUnknown),
                IssueStatus.NotValid => throw new ProblemException(PermitProblems.NoValidPermit),
                _ => (outcome.Certificate!.Id, await links.CreateAsync(caller, campaign, outcome.Certificate.Id)),
            };
        });

    /// <summary>Returns a page of alerts, oldest first.</summary>
    /// <param name="after">The last alert of the previous page, or null for the first page.</param>
    public async ValueTask<ImmutableArray<PermitAlert>> ListAlertsAsync(
        Caller caller,
        AlertFilter filter,
        PermitAlert? after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PermitScopes.Read);
        ValidateCode(filter.Code);
        await audit.AddAccessAsync(caller);
        return await alerts.ListAsync(filter, after, limit, cancellationToken);
    }

    public async Task<ListPage<AlertResponse>> SearchAlertsAsync(
        Caller caller,
        AlertSearch search,
        ListQuery query,
        Language language,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PermitScopes.Read);
        ValidateCode(search.Code);
        await audit.AddAccessAsync(caller);
        var page = await alerts.SearchAsync(search, query, time.GetUtcNow(), cancellationToken);
        var dossierLinks = await linkProvider.GetAsync(cancellationToken);
        return page.Select(alert => AlertResponse.From(alert, dossierLinks, language));
    }

    /// <summary>Reads all alerts that are currently open, page by page.</summary>
    public async IAsyncEnumerable<ImmutableArray<PermitAlert>> OpenAlertsAsync(
        Caller caller,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PermitScopes.Read);
        await audit.AddAccessAsync(caller);
        await foreach (var page in alerts.ReadPagesAsync(new AlertFilter(IsOpen: true), cancellationToken))
        {
            yield return page;
        }
    }

    /// <summary>Updates the handled flag, the comment or the snooze time of an alert.</summary>
    public Task<PermitAlert> ChangeAlertAsync(Caller caller, string key, int code, ChangeAlertRequest body) =>
        audit.DoAsync(caller, PermitScopes.Write, $"{key}/{code}{FormatAuditText(body)}", async () =>
        {
            if (
                body.Comment is { } comment
                && (comment.Length > MaxCommentLength || comment.Contains('\0', StringComparison.Ordinal))
            )
            {
                throw new ProblemException(
                    Problem.Invalid,
                    Translatable("A comment can have at most {max} characters, and no NUL character.", MaxCommentLength)
                );
            }

            var change = new ChangeAlert((AlertCode)code, caller.Name, body.Handled, body.Comment, body.SnoozedUntil);
            if (!DossierReader.IsValidKey(key) || !Enum.IsDefined(change.Code))
            {
                throw new ProblemException(PermitProblems.AlertUnknown);
            }

            var alert = await grains.GetDossierGrain(key).ChangeAlertAsync(change);
            return alert ?? throw new ProblemException(PermitProblems.AlertUnknown);
        });

    /// <summary>Deletes all alerts and their comments, and returns the number of alerts.</summary>
    public Task<int> DeleteAlertsAsync(Caller caller, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, PermitScopes.Admin, "alerts", async () =>
        {
            var count = 0;
            await foreach (var page in alerts.ReadPagesAsync(new AlertFilter(), cancellationToken))
            {
                string[] keys = [.. page.Select(alert => alert.Key).Distinct()];
                await FanOut.RunAndCountAsync(
                    keys,
                    FanOut.DefaultLimit,
                    async key =>
                    {
                        // Count the dossier's alerts and not the page's, because some of them can be on later pages.
                        var grain = grains.GetDossierGrain(key);
                        var dossier = await grain.GetAsync();
                        Interlocked.Add(ref count, dossier?.Alerts.Length ?? 0);
                        return await grain.DeleteAlertsAsync();
                    },
                    cancellationToken
                );
            }

            return count;
        });

    /// <summary>Returns the statistics of each department for the last seven days.</summary>
    public async Task<Actors.Permits.Dashboard> GetOverviewAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.EnsureScope(PermitScopes.Read);
        return await dashboards.BuildForWeekBeforeAsync(calendar.GetLocalDate(time.GetUtcNow()), cancellationToken);
    }

    /// <summary>
    /// Returns the reports for the months <paramref name="from"/> to <paramref name="until"/>, inclusive.
    /// </summary>
    public async Task<IReadOnlyList<MonthlyReportResponse>> ListReportsAsync(
        Caller caller,
        DateOnly from,
        DateOnly until,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PermitScopes.Read);
        var stored = await reports.ListAsync(from, until, cancellationToken);
        return [.. stored.Select(report => MonthlyReportResponse.From(report, DownloadsPath))];
    }

    /// <summary>Returns the report of a past month, computing it first if it does not exist yet.</summary>
    public async Task<StoredReport> GetReportAsync(
        Caller caller,
        string group,
        DateOnly month,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PermitScopes.Read);
        if (month >= calendar.GetFirstDayOfMonth(time.GetUtcNow()))
        {
            throw new ProblemException(
                PermitProblems.ReportUnknown,
                Translatable("Reports are available only for months that have ended.")
            );
        }

        await audit.AddAccessAsync(caller, subject: $"{month:yyyy-MM}");
        if (await reports.ReadAsync(group, month, cancellationToken) is { } existing)
        {
            return existing;
        }

        var departments = await reports.ListDepartmentsAsync(cancellationToken);
        var department = departments.FirstOrDefault(candidate => candidate.Id == group)
            ?? throw new ProblemException(
                PermitProblems.ReportUnknown,
                Translatable("This department has no dossiers.")
            );
        await grains.GetReportGrain(new ReportKey(group, month)).ComputeAsync(department.Label);
        return (await reports.ReadAsync(group, month, cancellationToken))!;
    }

    /// <summary>Returns a page of the log of validity checks, newest first.</summary>
    public async ValueTask<ImmutableArray<PermitLookupRow>> ListChecksAsync(
        Caller caller,
        long? number,
        long? before,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PermitScopes.Admin);
        await audit.AddAccessAsync(caller);
        return await permits.ListLookupsAsync(number, before, limit, cancellationToken);
    }

    /// <summary>Returns the scheduled jobs with their next run time and recent runs.</summary>
    public async Task<IReadOnlyList<ScheduleResponse>> ListSchedulesAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(PermitScopes.Read);
        return await Task.WhenAll(
            PermitJobs.AllJobNames.Select(async name =>
            {
                var info = await grains.GetScheduleGrain(name).GetAsync();
                return new ScheduleResponse(
                    name,
                    info.Cron,
                    info.IsRunning,
                    info.Next,
                    info.LastSuccess,
                    await runs.ListAsync(name, MaxListedRuns, cancellationToken)
                );
            })
        );
    }

    /// <summary>Starts a scheduled job now, unless it is already running, and returns the id of the run.</summary>
    public Task<Guid> RunScheduleAsync(Caller caller, string name) =>
        audit.DoAsync(caller, PermitScopes.Admin, name, () =>
            PermitJobs.AllJobNames.Contains(name)
                ? grains.GetScheduleGrain(name).RunNowAsync()
                : throw new ProblemException(
                    PermitProblems.ScheduleUnknown,
                    Translatable("Use one of: {names}.", string.Join(", ", PermitJobs.AllJobNames))
                )
        );

    private static void ValidateCode(AlertCode? code)
    {
        if (code is { } given && !Enum.IsDefined(given))
        {
            var validCodes = string.Join(", ", Enum.GetValues<AlertCode>().Select(value => (int)value));
            throw new ProblemException(Problem.Invalid, Translatable("'code' must be one of {codes}.", validCodes));
        }
    }

    /// <summary>Describes an alert change for the audit log, without the text of the comment.</summary>
    private string FormatAuditText(ChangeAlertRequest body)
    {
        var handled = body.Handled switch
        {
            true => " handled",
            false => " not handled",
            null => "",
        };
        var comment = body.Comment is null ? "" : " comment";
        var snooze = body.SnoozedUntil switch
        {
            null => "",
            { } until when until > time.GetUtcNow() => $" snoozed until {calendar.GetLocalDate(until):yyyy-MM-dd}",
            _ => " woken",
        };
        return handled + comment + snooze;
    }

    private IDossierGrain GetDossierGrainOrThrow(string key) =>
        DossierReader.IsValidKey(key)
            ? grains.GetDossierGrain(key)
            : throw new ProblemException(PermitProblems.DossierUnknown);
}

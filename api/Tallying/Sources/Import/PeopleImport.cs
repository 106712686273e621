using Actors.Api.Importing;
using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>
/// Imports attendees from a file. Each row updates the attendee's existing certificate or creates a new one.
/// </summary>
internal sealed class PeopleImport(
    ImportSteps steps,
    ImportPlanLoader loader,
    ImportJournal journal,
    ImportProgressStore progressStore,
    EventSessionStore sessions,
    BulkLimiter limiter,
    GuessableBarcodeService guessable,
    CampaignActions actions,
    TimeProvider time
)
{
    public static ImportTarget GetTarget(string slug) => new("attendees", slug);

    /// <summary>Returns the fields that the campaign's files can have.</summary>
    public async Task<IReadOnlyList<ImportField>> ListFieldsAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        var hasSessions = TextRules.IsSlug(slug) && await sessions.FindSpanAsync(slug, cancellationToken) is not null;
        return hasSessions ? AttendeeFields.WithSessions : AttendeeFields.All;
    }

    /// <summary>Returns what an import would do, without saving anything.</summary>
    public async Task<ImportResult> PreviewAsync(
        Caller caller,
        string slug,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Write);
        using var lease = await limiter.AcquireAsync(caller, QuantityColumn.EstimateTickets(table), cancellationToken);
        await access.RequireAsync(Needs.Exists | Needs.Editable);
        var plan = await steps.PlanAsync(access, table, cancellationToken);
        var isOffline = await guessable.IsCheckedOfflineAsync(slug);
        if (table.OfflineGuessableBarcodes is { } requested && requested != isOffline)
        {
            await access.RequireAsync(Needs.Admin);
        }

        await access.RecordReadAsync(TallyAudit.PreviewImport);
        return CreateResult(access, table, plan, isOffline);
    }

    /// <summary>Returns how far the campaign's latest import has got, or null if there has been none.</summary>
    public async Task<ImportProgress?> FindProgressAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Exists);
        return await progressStore.FindAsync(slug, cancellationToken);
    }

    /// <summary>Imports the rows. To resume an interrupted import, import the same file again.</summary>
    /// <param name="progress">Receives the number of rows processed so far.</param>
    /// <param name="cancellationToken">
    /// Cancels the import only until the first row is saved. After that the import always finishes, so that closing the
    /// browser tab does not leave a file half imported.
    /// </param>
    public Task<ImportResult> ImportPeopleAsync(
        Caller caller,
        string slug,
        ImportTable table,
        IProgress<int>? progress,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.ImportPeople,
            slug,
            Needs.Write | Needs.LateCheck,
            TallyAuditWords.Rows(table.Rows.Count),
            async access =>
            {
                using var lease = await limiter.AcquireAsync(
                    caller,
                    QuantityColumn.EstimateTickets(table),
                    cancellationToken
                );
                await access.RequireAsync(Needs.Exists | Needs.Editable);
                var plan = await steps.PlanAsync(access, table, cancellationToken);
                plan.Questions.ThrowIfOpen();

                var isOffline = await guessable.IsCheckedOfflineAsync(slug);
                var changesSetting = table.OfflineGuessableBarcodes == !isOffline;
                if (changesSetting)
                {
                    await access.RequireAsync(Needs.Admin);
                }

                await actions.RecordStartAsync(access, TallyAudit.StartPeopleImport, plan.Rows.Count);
                var id = await journal.StartAsync(slug, plan, changesSetting ? isOffline : null);

                // Change the setting first, so that readers never receive hashes that the organiser wants to withhold.
                if (changesSetting)
                {
                    await guessable.SetCheckedOfflineAsync(caller, slug, !isOffline);
                }

                if (plan.TypesToAdd.Length > 0)
                {
                    await steps.AddTicketTypesAsync(slug, plan.TypesToAdd);
                }

                var applied = await steps.ApplyAsync(access, id, plan, progress);
                return CreateResult(access, table, applied, isOffline) with { Id = id };
            },
            result =>
                AuditDetails.Join(
                    ", ",
                    result.Counts.Select(count => TallyAuditWords.ImportedRows(count.Key, count.Value))
                )
        );

    private async Task<IReadOnlyList<ExistingRecord>> ListMissingAsync(
        CampaignAccess earlier,
        ImportTable table,
        DateTimeOffset issuedBy,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(earlier.Caller, earlier.Slug, Needs.Read | Needs.Exists);
        using var lease = await limiter.AcquireAsync(access.Caller, table.Rows.Count, cancellationToken);
        await access.RecordReadAsync(TallyAudit.PreviewImport);
        return await loader.ListMissingAsync(access.Slug, table, issuedBy, cancellationToken);
    }

    /// <param name="wasOffline">Whether guessable barcodes were checked offline before the import.</param>
    private ImportResult CreateResult(CampaignAccess access, ImportTable table, ImportPlan plan, bool wasOffline)
    {
        var now = time.GetUtcNow();
        var rows = plan.Rows;
        var count = rows.Count(row => row is { IsImported: true, IsBarcodeLost: false, Barcode.IsGuessable: true });
        var isOffline = table.OfflineGuessableBarcodes ?? wasOffline;
        return new(table, [.. rows.Select(row => row.Result)])
        {
            GuessableBarcodes = count == 0 ? null : new GuessableBarcodes(count, isOffline),
            Missing = plan.Missing is { } first ? new(first, plan.MissingCount) : null,
            ListAllMissing = cancellationToken => ListMissingAsync(access, table, now, cancellationToken),
            ColumnReadings = plan.File.Names.DescribeReadings(),
            MaskSecrets = plan.File.Context.ShowCell,
            Questions = plan.Questions,
        };
    }
}

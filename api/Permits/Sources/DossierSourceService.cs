namespace Actors.Api.Permits;

/// <summary>Reads, changes and tests the dossier source and the mapping that administrators enter.</summary>
internal sealed class DossierSourceService(
    DossierSourceStore store,
    IDossierSourceProvider sources,
    EarlierSourceDossiers earlierDossiers,
    DossierReader reader,
    IGrainFactory grains,
    AccessExpiryService accessExpiry,
    StaffActions actions,
    IOptions<PermitOptions> options
)
{
    private bool UsesKinto => options.Value.Source is not null;

    public async Task<DossierSourceInfo> GetDossierSourceAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        var connection = await store.ReadConnectionAsync(cancellationToken);
        return new DossierSourceInfo(
            UsesKinto,
            connection?.Address.GetLeftPart(UriPartial.Authority),
            connection?.ProcedureNumber,
            await store.ReadMappingAsync(cancellationToken)
        );
    }

    /// <summary>Reads the procedure's fields and tries the mapping on its latest dossiers. Nothing is saved.</summary>
    public Task<DossierSourceTest> TestDossierSourceAsync(Caller caller, DossierSourceRequest request) =>
        actions.RunAsync(caller, PermitAudit.TestDossierSource, Scopes.Admin, request.ToString(), async () =>
        {
            DossierSourceRules.EnsureWithinLimits(request.Mapping);
            var source = await FindSourceAsync(request)
                ?? throw ProblemException.ForField("procedureNumber", Translatable("Enter the procedure number."));
            var sample = await ReadSampleAsync(source);
            var dossiers = sample
                .Records.Select(record => reader.Read(record, request.Mapping).Record)
                .OfType<Dossier>()
                .ToList();
            return new DossierSourceTest(sample.Title, sample.Fields, dossiers.Count, CountValues(dossiers));
        });

    /// <summary>Saves the settings and starts an import, which reads all dossiers again if they changed.</summary>
    public Task<DossierSourceInfo> SaveDossierSourceAsync(Caller caller, DossierSourceRequest request) =>
        actions.RunAsync(caller, PermitAudit.SaveDossierSource, Scopes.Admin, request.ToString(), async () =>
        {
            await accessExpiry.EnsurePermanentAsync(caller, CancellationToken.None);
            DossierSourceRules.EnsureWithinLimits(request.Mapping);

            // With Kinto, the stored connection is not shown. Keep it for the day when DS_API is removed.
            var connection = UsesKinto
                ? await store.ReadConnectionAsync(CancellationToken.None)
                : await ParseConnectionAsync(request);

            // Importing with fields that the procedure lacks would email false alerts to applicants.
            var sample = connection is null || UsesKinto ? null : await ReadSampleAsync(sources.Create(connection));
            DossierSourceRules.EnsureComplete(request.Mapping, sample?.Fields);
            await store.SaveAsync(connection, request.Mapping, CancellationToken.None);

            // Without a source, the run does nothing but clear the warnings about the one that was disconnected.
            await grains.GetPermitJobGrain(PermitJobs.FetchDossiersJob).RunNowAsync();

            return await GetDossierSourceAsync(caller, CancellationToken.None);
        });

    /// <summary>Disconnects the source, and then keeps or deletes all dossiers that came from any source.</summary>
    /// <remarks>After an interruption, the rest are dossiers from an earlier source, with the same two choices.</remarks>
    public async Task DisconnectSourceAsync(Caller caller, bool keepsPermits)
    {
        var source = await GetDossierSourceAsync(caller, CancellationToken.None);
        await SaveDossierSourceAsync(caller, new(source.Mapping));
        var isProgressing = true;
        while (isProgressing && (await earlierDossiers.SummarizeAsync(CancellationToken.None)).Count > 0)
        {
            var count = keepsPermits
                ? await KeepEarlierDossiersAsync(caller, EarlierSourceDossiers.NoOrigin)
                : await DeleteEarlierDossiersAsync(caller, EarlierSourceDossiers.NoOrigin);
            isProgressing = count > 0;
        }
    }

    public Task<EarlierSourceSummary> SummarizeEarlierDossiersAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        return earlierDossiers.SummarizeAsync(cancellationToken);
    }

    /// <summary>Deletes a limited number of the dossiers from earlier sources, and returns how many.</summary>
    /// <param name="origin">The origin of the source that was in effect when the caller was asked to confirm.</param>
    public Task<long> DeleteEarlierDossiersAsync(Caller caller, string origin) =>
        actions.RunAsync(
            caller,
            PermitAudit.DeleteEarlierDossiers,
            Scopes.Admin,
            about: "",
            async () =>
                await earlierDossiers.DeleteAsync(origin, CancellationToken.None)
                ?? throw new ProblemException(PermitProblems.SourceChanged),
            describe: deleted => deleted.ToString(CultureInfo.InvariantCulture)
        );

    /// <summary>Like <see cref="DeleteEarlierDossiersAsync"/>, but keeps their permits as entered ones.</summary>
    public Task<long> KeepEarlierDossiersAsync(Caller caller, string origin) =>
        actions.RunAsync(
            caller,
            PermitAudit.KeepEarlierDossiers,
            Scopes.Admin,
            about: "",
            async () =>
                await earlierDossiers.KeepAsync(origin, CancellationToken.None)
                ?? throw new ProblemException(PermitProblems.SourceChanged),
            describe: kept => kept.ToString(CultureInfo.InvariantCulture)
        );

    private static async Task<SourceSample> ReadSampleAsync(IDossierSource source)
    {
        try
        {
            return await source.ReadSampleAsync(CancellationToken.None);
        }
        catch (DossierSourceException exception)
        {
            throw ProblemException.ForField(ProblemException.WholeBody, RunErrorTexts.Describe(exception.EncodedError));
        }
    }

    private static DossierValueCounts CountValues(List<Dossier> dossiers) =>
        new(
            dossiers.Count(dossier => dossier.FirstName is not null),
            dossiers.Count(dossier => dossier.LastName is not null),
            dossiers.Count(dossier => dossier.BirthDate is not null),
            dossiers.Count(dossier => dossier.Nationality is not null),
            dossiers.Count(dossier => dossier.Starts is not null),
            dossiers.Count(dossier => dossier.Ends is not null)
        );

    private async Task<IDossierSource?> FindSourceAsync(DossierSourceRequest request)
    {
        if (UsesKinto)
        {
            return await sources.FindAsync(CancellationToken.None);
        }

        return await ParseConnectionAsync(request) is { } connection ? sources.Create(connection) : null;
    }

    private async Task<DemarcheConnection?> ParseConnectionAsync(DossierSourceRequest request)
    {
        var token = DossierSourceRules.ParseToken(request.Token ?? "");
        if (request.ProcedureNumber is null && token.Length == 0)
        {
            return null;
        }

        if (request.ProcedureNumber is not { } number || number < 1)
        {
            throw ProblemException.ForField("procedureNumber", Translatable("Enter the procedure number."));
        }

        var address = DossierSourceRules.ParseAddress(request.Address ?? "");
        return new DemarcheConnection(address, number, token.Length > 0 ? token : await FindTokenAsync(address));
    }

    /// <summary>Returns the stored token, unless the address has changed. Another could be an attacker's.</summary>
    private async Task<string> FindTokenAsync(Uri address)
    {
        var stored = await store.ReadConnectionAsync(CancellationToken.None);
        return stored is not null && stored.Address == address
            ? stored.Token
            : throw ProblemException.ForField("token", Translatable("Enter the API token for this address."));
    }
}

namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the changes to the terms of permits.</summary>
/// <remarks>A renewal names its dates and never a duration alone, so repeating it adds no second term.</remarks>
internal sealed class PermitRenewalService(
    IGrainFactory grains,
    PermitRegister register,
    PermitBatchWriter batches,
    PermitRegisterService permits,
    PermitKindStore kindStore,
    WorkCalendar calendar,
    BulkWriteSize writeSize,
    StaffActions actions,
    TimeProvider time
)
{
    public const int MaxPermits = 1_000;

    private DateOnly Today => calendar.GetLocalDate(time.GetUtcNow());

    public static void ValidateCount(string field, int count)
    {
        if (count is < 1 or > MaxPermits)
        {
            throw ProblemException.ForField(
                field,
                Translatable("Select 1 to {max} permits. To renew more at once, import a file.", MaxPermits)
            );
        }
    }

    public Task<PermitResponse> RenewPermitAsync(
        Caller caller,
        string id,
        RenewPermitRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PermitAudit.RenewPermit,
            PermitScopes.Write,
            PermitAuditSubjects.Dossier(id),
            async () =>
            {
                actions.Authorize(caller, PermitScopes.Read);
                var permit = await permits.ReadManualAsync(caller, id, cancellationToken);
                ProblemException.ThrowIfInvalid(request);
                var kinds = await kindStore.ListAsync(cancellationToken);
                var term = CreateTerm(new(request.Starts, request.Ends), kinds.Find(permit.Kind));
                var outcome = await grains
                    .GetDossierGrain(permit.Id)
                    .RenewAsync(term, importId: null, importSize: 0, request.Reason);
                return outcome switch
                {
                    RenewalOutcome.Withdrawn => throw new ProblemException(
                        PermitProblems.PermitWithdrawn,
                        PermitRenewal.Explain(outcome)
                    ),
                    RenewalOutcome.Overlaps => throw new ProblemException(PermitProblems.TermOverlaps),
                    _ => await permits.ReadManualAsync(caller, id, cancellationToken),
                };
            }
        );

    public Task RemovePermitTermAsync(Caller caller, string id, DateOnly starts, CancellationToken cancellationToken) =>
        actions.RunAsync(
            caller,
            PermitAudit.RemovePermitTerm,
            PermitScopes.Write,
            PermitAuditSubjects.Dossier(id),
            async () =>
            {
                var permit = await permits.ReadManualAsync(caller, id, cancellationToken);
                var isRemoved = await grains.GetDossierGrain(permit.Id).RemoveTermAsync(starts);
                return isRemoved ? permit : throw new ProblemException(PermitProblems.OnlyTerm);
            }
        );

    public async Task<PermitRenewals> PreviewRenewalsAsync(
        Caller caller,
        RenewalPreviewRequest request,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PermitScopes.Read);
        ValidateCount("ids", request.Ids?.Count ?? 0);
        if (request.Ends is { } ends)
        {
            Validate(new PermitTerm(Today, ends));
        }

        var kinds = await kindStore.ListAsync(cancellationToken);
        var ids = request.Ids!.Distinct(StringComparer.Ordinal).ToList();
        var found = await FindAllAsync(ids, cancellationToken);
        var proposals = ids.Zip(found, (id, permit) => Propose(id, permit, request, kinds)).ToList();
        await access.RecordReadAsync(PermitAudit.PreviewRenewals);
        return new(proposals, ImportId: null);
    }

    /// <summary>Renews each permit that can be renewed. It continues if the caller disconnects.</summary>
    public Task<PermitRenewals> RenewPermitsAsync(Caller caller, RenewPermitsRequest request) =>
        actions.RunAsync(
            caller,
            PermitAudit.RenewPermits,
            PermitScopes.Write,
            about: "",
            async () =>
            {
                actions.Authorize(caller, PermitScopes.Read);
                var items = request.Permits ?? [];
                ValidateCount("permits", items.Count);
                var kinds = await kindStore.ListAsync(CancellationToken.None);
                var found = await FindAllAsync(items.Select(item => item?.Id), CancellationToken.None);
                var renewals = new List<Renewal>();
                foreach (var (item, permit) in items.Zip(found))
                {
                    var dates = item?.Term ?? new TermDates(Starts: default);
                    var term = CreateTerm(dates, kinds.Find(permit?.Record.Kind));
                    renewals.Add(new(item!.Id, permit, term));
                }

                ActorContext.SetOperation(ParentOperation.BulkAction);
                var id = Guid.NewGuid();
                var results = await BulkInterruptions.ExplainAsync(() =>
                    BulkWrite.RunAsync(writeSize, items.Count, progress: null, bulk => RenewAsync(bulk, renewals, id))
                );
                var changed = await register.ListImportedKeysAsync(id, CancellationToken.None);
                return new PermitRenewals(results, changed.IsEmpty ? null : id);
            },
            static result =>
            {
                var refused = result.Permits.Count(permit => permit.Term is null);
                return AuditWords.SavedAndRefused(result.Permits.Count - refused, refused);
            }
        );

    private static PermitTerm CreateTerm(TermDates dates, PermitKind? kind)
    {
        var term = new PermitTerm(dates.Starts, dates.Ends ?? kind?.FindEnd(dates.Starts) ?? default);
        Validate(term);
        return term;
    }

    private static void Validate(PermitTerm term)
    {
        if (term.FindError() is { } error)
        {
            throw ProblemException.ForField(error.Field, error.Text);
        }
    }

    private static PermitRenewal Describe(string id, RegisteredPermit? permit, RenewalOutcome outcome, PermitTerm? term)
    {
        var holder = permit is null ? null : $"{permit.Record.FirstName} {permit.Record.LastName}".Trim();
        return new(
            id,
            holder,
            outcome,
            outcome is RenewalOutcome.Renewed && term is not null ? TermDates.From(term) : null
        )
        {
            Number = permit?.Number,
            Reference = permit?.Record.Reference,
        };
    }

    private PermitRenewal Propose(
        string id,
        RegisteredPermit? permit,
        RenewalPreviewRequest request,
        ImmutableArray<PermitKind> kinds
    )
    {
        if (permit is null || !ManualPermits.IsKey(id))
        {
            return Describe(
                id,
                permit,
                permit is null ? RenewalOutcome.Unknown : RenewalOutcome.FromSource,
                term: null
            );
        }

        var last = permit.Record.ListTerms()[^1];
        if (last.Ends == PermitTerm.NoEnd)
        {
            var refusal = permit.WithdrawnAt is null ? RenewalOutcome.HasNoEnd : RenewalOutcome.Withdrawn;
            return Describe(id, permit, refusal, term: null);
        }

        var term = RenewalRules.Propose(last, request.IsBackdated ? last.Ends : Today, kinds.Find(permit.Record.Kind));
        var outcome = RenewalRules.Check(permit.Record, permit.WithdrawnAt is not null, term) switch
        {
            RenewalOutcome.Renewed when last.Starts > Today => RenewalOutcome.Upcoming,
            RenewalOutcome.Renewed when request.Ends <= last.Ends => RenewalOutcome.Overlaps,
            var other => other,
        };
        return Describe(id, permit, outcome, term with { Ends = request.Ends ?? term.Ends });
    }

    private async Task<List<PermitRenewal>> RenewAsync(BulkWrite bulk, List<Renewal> renewals, Guid importId)
    {
        var known = renewals
            .Where(renewal => renewal.Permit is not null)
            .OrderBy(renewal => renewal.Permit!.Record.Key, StringComparer.Ordinal)
            .ToList();
        await bulk.WriteAsync(known, async batch =>
        {
            var terms = batch.Select(renewal => (renewal.Permit!.Record.Key, renewal.Term));
            foreach (var (renewal, outcome) in batch.Zip(await batches.RenewAsync(terms, importId, renewals.Count)))
            {
                renewal.Outcome = outcome;
            }
        });
        return renewals.ConvertAll(renewal => Describe(renewal.Id, renewal.Permit, renewal.Outcome, renewal.Term));
    }

    /// <remarks>Concurrent searches share a query.</remarks>
    private Task<RegisteredPermit?[]> FindAllAsync(IEnumerable<string?> ids, CancellationToken cancellationToken) =>
        Task.WhenAll(ids.Select(id => FindAsync(id, cancellationToken)));

    private async Task<RegisteredPermit?> FindAsync(string? id, CancellationToken cancellationToken) =>
        id is not null && DossierReader.IsValidKey(id) ? await register.FindAsync(id, cancellationToken) : null;

    /// <param name="Permit">The permit that has the ID, or null.</param>
    private sealed record Renewal(string Id, RegisteredPermit? Permit, PermitTerm Term)
    {
        public RenewalOutcome Outcome { get; set; } = RenewalOutcome.Unknown;
    }
}

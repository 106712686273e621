namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the changes to the terms of permits.</summary>
/// <remarks>A renewal names its dates and never a duration alone, so repeating it adds no second term.</remarks>
internal sealed class PermitRenewalService(
    IGrainFactory grains,
    PermitRegister register,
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
        var proposals = new List<PermitRenewal>();
        foreach (var id in request.Ids!.Distinct(StringComparer.Ordinal))
        {
            proposals.Add(Propose(id, await FindAsync(id, cancellationToken), request, kinds));
        }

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
                var terms = new List<(string Id, PermitTerm Term)>();
                foreach (var item in items)
                {
                    var permit = item?.Term is { Ends: null } ? await FindAsync(item.Id, CancellationToken.None) : null;
                    var term = CreateTerm(
                        item?.Term ?? new TermDates(Starts: default),
                        kinds.Find(permit?.Record.Kind)
                    );
                    terms.Add((item!.Id, term));
                }

                ActorContext.SetOperation(ParentOperation.BulkAction);
                var id = Guid.NewGuid();
                var results = await BulkInterruptions.ExplainAsync(() =>
                    BulkWrite.RunAsync(writeSize, items.Count, progress: null, bulk =>
                        bulk.CallEachAsync(terms, item => RenewAsync(item.Id, item.Term, id, items.Count))
                    )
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

    private async Task<PermitRenewal> RenewAsync(string id, PermitTerm term, Guid importId, int count)
    {
        var permit = await FindAsync(id, CancellationToken.None);
        var outcome = permit is null
            ? RenewalOutcome.Unknown
            : await grains.GetDossierGrain(permit.Record.Key).RenewAsync(term, importId, count);
        return Describe(id, permit, outcome, term);
    }

    private async Task<RegisteredPermit?> FindAsync(string? id, CancellationToken cancellationToken) =>
        id is not null && DossierReader.IsValidKey(id) ? await register.FindAsync(id, cancellationToken) : null;
}

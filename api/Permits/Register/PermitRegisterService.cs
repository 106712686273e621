namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits what staff do with single permits.</summary>
internal sealed class PermitRegisterService(
    IGrainFactory grains,
    PermitRegister register,
    PermitConfirmations confirmations,
    PermitNumbers permitNumbers,
    OfficeDetailStore officeDetails,
    PermitKindStore kindStore,
    PermitReminderStore reminders,
    HistoryReader history,
    PermitService dossiers,
    WorkCalendar calendar,
    ActionLimiter actionLimiter,
    StaffActions actions,
    TimeProvider time
)
{
    private DateOnly Today => calendar.GetLocalDate(time.GetUtcNow());

    public async Task<ListPage<PermitResponse>> SearchPermitsAsync(
        Caller caller,
        PermitFilter? status,
        string? kind,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, PermitScopes.Read).RecordReadAsync(PermitAudit.ViewPermits);
        var today = Today;
        var kinds = await kindStore.ListAsync(cancellationToken);
        var filter = PermitKindService.ValidateFilter(kinds, kind);
        var page = await register.SearchAsync(status, filter, today, query, cancellationToken);
        var keys = page.Items.Select(permit => permit.Record.Key);
        var current = await reminders.FindCurrentAsync(keys, today, cancellationToken);
        var confirm = await confirmations.CreateLookupAsync(cancellationToken);
        return page.Select(permit =>
            PermitResponse.From(permit, confirm(permit), today, caller.BaseUrl, kinds) with
            {
                Reminder = current.GetValueOrDefault(permit.Record.Key),
            }
        );
    }

    /// <summary>Returns all permits but the samples, which an import would turn into real ones.</summary>
    public Task<IAsyncEnumerable<PermitResponse>> ExportPermitsAsync(
        Caller caller,
        string? kind,
        CancellationToken cancellationToken
    ) => actions.RunAsync(caller, PermitAudit.ExportPermits, PermitScopes.Read, about: "", async () =>
        {
            var kinds = await kindStore.ListAsync(cancellationToken);
            var filter = PermitKindService.ValidateFilter(kinds, kind);
            await actionLimiter.CountExportAsync(caller, cancellationToken);
            var today = Today;
            var confirm = await confirmations.CreateLookupAsync(cancellationToken);
            return register
                .ReadAllAsync(cancellationToken)
                .Where(permit => permit.Record.IsOfKind(filter))
                .Select(permit => PermitResponse.From(permit, confirm(permit), today, caller.BaseUrl, kinds))
                .Where(permit => !permit.IsSample);
        });

    public async Task<PermitResponse> GetPermitAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        var access = actions.Authorize(caller, PermitScopes.Read);
        var permit = await ReadAsync(caller, id, cancellationToken);
        await access.RecordReadAsync(PermitAudit.GetPermit, subject: PermitAuditSubjects.Dossier(permit.Id));
        var current = await reminders.FindCurrentAsync([permit.Id], Today, cancellationToken);
        return permit with { Reminder = current.GetValueOrDefault(permit.Id) };
    }

    public async Task<ListPage<HistoryLine>> ListHistoryAsync(
        Caller caller,
        string id,
        PageQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PermitScopes.Read);
        var key = (await FindAsync(id, cancellationToken)).Record.Key;
        await access.RecordReadAsync(PermitAudit.GetPermit, subject: PermitAuditSubjects.Dossier(key));
        return await history.PageAsync(PermitHistory.GetRecord(key), query, participants: null, cancellationToken);
    }

    /// <summary>Lists the holder's other permits under this reference that have not ended.</summary>
    /// <remarks>They are replacements, or renewals that were issued as separate permits.</remarks>
    public async Task<IReadOnlyList<long>> ListSuccessorsAsync(
        Caller caller,
        string id,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PermitScopes.Read);
        if (await register.FindAsync(id, cancellationToken) is not { } permit)
        {
            return [];
        }

        var entry = ManualPermits.ToEntry(permit.Record);
        var byReference = await ListByReferenceAsync(entry, cancellationToken);
        var byNumber = await register.ListByReferenceAsync($"{permit.Number}", cancellationToken);
        return
        [
            .. byReference
                .Concat(byNumber)
                .Where(other => other.Record.Key == ManualPermits.GetKey(other.Number))
                .Where(other => other.WithdrawnAt is null && other.Record.Ends >= Today)
                .Where(other => KnownPermit.From(other).IsHeldBy(entry))
                .Where(other => PermitKinds.AreCompatible(ManualPermits.ToEntry(other.Record), entry))
                .Select(other => other.Number)
                .Except([permit.Number]),
        ];
    }

    /// <summary>Creates a permit, or renews the one with its reference and holder. It can be repeated.</summary>
    public Task<(PermitResponse Permit, bool IsNew)> EnterPermitAsync(
        Caller caller,
        PermitRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PermitAudit.EnterPermit,
            PermitScopes.Write,
            about: "",
            async () =>
            {
                var completed = await ApplyKindAsync(request, stored: null, cancellationToken);
                var entry = await ValidateAsync(completed, cancellationToken);
                if (
                    request is { Number: null, AllowsDuplicate: false }
                    && await FindRenewedAsync(entry, cancellationToken) is { } renewed
                )
                {
                    var key = ManualPermits.GetKey(renewed.Number);
                    var isAdded = await SaveAsync(key, new EnterPermit(renewed.Merge(entry), MayReplace: true));
                    return (Permit: await ReadSavedAsync(caller, key, cancellationToken), IsNew: isAdded);
                }

                var number = request.Number ?? await FindOrCreateNumberAsync(entry, cancellationToken);
                var sourceNumbers = await register.FindSourceNumbersAsync([number], cancellationToken);
                if (sourceNumbers.Contains(number))
                {
                    throw new ProblemException(PermitProblems.NumberTaken);
                }

                // A number in use means a repeated request or a conflict, and the grain tells them apart.
                var id = ManualPermits.GetKey(number);
                var isInUse = await register.FindAsync(id, cancellationToken) is { WithdrawnAt: null };
                if (!request.AllowsDuplicate && !isInUse)
                {
                    await RejectDuplicateAsync(number, entry, old: null, cancellationToken);
                }

                var isNew = await SaveAsync(id, new EnterPermit(entry));
                return (Permit: await ReadSavedAsync(caller, id, cancellationToken), IsNew: isNew);
            },
            static result => PermitAuditSubjects.Dossier(result.Permit.Id)
        );

    public Task<PermitResponse> CorrectPermitAsync(
        Caller caller,
        string id,
        PermitRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PermitAudit.CorrectPermit,
            PermitScopes.Write,
            PermitAuditSubjects.Dossier(id),
            async () =>
            {
                var permit = await ReadManualAsync(caller, id, cancellationToken);
                if (request.Number is { } number && number != permit.Number && ManualPermits.GetKey(number) != id)
                {
                    throw ProblemException.ForField(
                        "number",
                        Translatable("To change the number, delete the permit and enter it again.")
                    );
                }

                var completed = await ApplyKindAsync(request.KeepKind(permit.Kind), permit, cancellationToken);
                var given = await ValidateAsync(completed, cancellationToken);
                var isNewHolder = request.IsNewHolder ?? permit.NamesAnotherPerson(given);
                var entry = isNewHolder
                    ? given
                    : completed.KeepOmitted(permit.Email, permit.Locale, permit.Details).ToEntry();

                var current = permit.ListTerms().First(term => term.Starts == permit.Starts);
                if (
                    !request.AllowsDuplicate
                    && await register.FindAsync(id, cancellationToken) is { WithdrawnAt: null } old
                )
                {
                    await RejectDuplicateAsync(
                        old.Number,
                        entry,
                        ManualPermits.ToEntry(old.Record).WithTerm(current),
                        cancellationToken
                    );
                }

                var command = new EnterPermit(entry, MayReplace: true)
                {
                    CorrectedTerm = current,
                    IsNewHolder = isNewHolder,
                };
                if (isNewHolder)
                {
                    // This cannot be taken back, so the audit log tells it from a correction.
                    await actions.RunAsync(
                        caller,
                        PermitAudit.ChangePermitHolder,
                        PermitScopes.Write,
                        PermitAuditSubjects.Dossier(id),
                        () => SaveAsync(permit.Id, command)
                    );
                }
                else
                {
                    await SaveAsync(permit.Id, command);
                }

                return await ReadSavedAsync(caller, id, cancellationToken);
            }
        );

    /// <summary>Ends a lost sheet of an entered or imported permit. The holder needs the new one.</summary>
    /// <param name="checkCode">The permit's code as the caller saw it, so that a repeat does not end the new sheet.</param>
    public Task ReplaceSheetAsync(Caller caller, string id, string? checkCode, CancellationToken cancellationToken) =>
        actions.RunAsync(
            caller,
            PermitAudit.ReplacePermitSheet,
            PermitScopes.Write,
            PermitAuditSubjects.Dossier(id),
            async () =>
            {
                var permit = await ReadManualAsync(caller, id, cancellationToken);
                await grains.GetDossierGrain(permit.Id).ReplaceSheetAsync(checkCode);
                return true;
            }
        );

    public async Task DeletePermitAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        await ReadManualAsync(caller, id, cancellationToken);
        await dossiers.DeleteDossierAsync(caller, id);
    }

    /// <summary>Checks the kind, and fills in a missing last day. A stored permit can keep a removed kind.</summary>
    private async Task<PermitRequest> ApplyKindAsync(
        PermitRequest request,
        PermitResponse? stored,
        CancellationToken cancellationToken
    )
    {
        var id = request.ToEntry().Kind;
        var kinds = await kindStore.ListAsync(cancellationToken);
        if (id is not null && id != stored?.Kind && !PermitKindService.Get(kinds, id, "kind").IsOffered())
        {
            throw ProblemException.ForField("kind", PermitRefusals.KindNotOffered.Text);
        }

        var staysWithoutEnd = stored is { Ends: null } && stored.Kind == id;
        var usualEnd = staysWithoutEnd ? PermitTerm.NoEnd : kinds.Find(id)?.FindEnd(request.Starts);
        return request with { Ends = request.Ends ?? usualEnd };
    }

    private async Task<PermitEntry> ValidateAsync(PermitRequest request, CancellationToken cancellationToken)
    {
        if (request.FindError(Today) is { } error)
        {
            throw ProblemException.ForField(error.Field, error.Text);
        }

        var known = await officeDetails.ListAsync(cancellationToken);
        if (request.Details?.Keys.FirstOrDefault(id => !known.Any(detail => detail.Id == id)) is { } unknown)
        {
            throw ProblemException.ForField(
                "details",
                Translatable("There is no extra detail “{name}”.", ColumnText.Truncate(unknown))
            );
        }

        return request.ToEntry();
    }

    /// <summary>Returns the permit that an entry renews, or has renewed. An overlap needs a confirmation.</summary>
    private async Task<KnownPermit?> FindRenewedAsync(PermitEntry entry, CancellationToken cancellationToken)
    {
        var candidates = (await ListByReferenceAsync(entry, cancellationToken))
            .Where(permit => permit.WithdrawnAt is null && permit.Record.Key == ManualPermits.GetKey(permit.Number))
            .Select(KnownPermit.From)
            .Where(permit => PermitKinds.AreCompatible(permit.Entry, entry))
            .Where(permit => RelatedPermits.GetReferenceKey(permit.Entry) == RelatedPermits.GetReferenceKey(entry))
            .ToList();
        return candidates.Exists(permit => permit.Overlaps(entry))
            ? candidates.Find(permit => !permit.EarlierTerms.IsEmpty && permit.Has(permit.Merge(entry)))
            : RenewalMatcher.FindRenewed(candidates, entry);
    }

    /// <param name="old">The values before a correction. Their duplicates need no second confirmation.</param>
    private async Task RejectDuplicateAsync(
        long number,
        PermitEntry entry,
        PermitEntry? old,
        CancellationToken cancellationToken
    )
    {
        var namesakes = await SearchAsync($"{entry.LastName} {entry.FirstName}", cancellationToken);
        var found = namesakes
            .Concat(await ListByReferenceAsync(entry, cancellationToken))
            .Where(permit => !ManualPermits.IsSampleKey(permit.Record.Key))
            .Select(KnownPermit.From);
        var related = new RelatedPermits([.. found.Distinct()]);
        var duplicates = related
            .ListOverlapping(entry)
            .Except(old is null ? [] : related.ListOverlapping(old))
            .ToList();
        if (duplicates.Exists(permit => permit.IsWithdrawn))
        {
            throw new ProblemException(PermitProblems.PermitWithdrawn);
        }

        if (duplicates.Find(permit => permit.Number != number) is { } other)
        {
            throw new ProblemException(
                PermitProblems.PermitOverlaps,
                Translatable(
                    "Permit {number} has this holder or reference on some of these days. Confirm to keep both.",
                    $"{other.Number}"
                )
            );
        }
    }

    /// <remarks>A search for a number such as 12 would lose the permit among all those that contain it.</remarks>
    private async Task<IEnumerable<RegisteredPermit>> ListByReferenceAsync(
        PermitEntry entry,
        CancellationToken cancellationToken
    )
    {
        if (PermitReferences.GetKey(entry.Reference) is { } key)
        {
            return await register.ListByReferenceAsync(key, cancellationToken);
        }

        return RelatedPermits.GetReferenceKey(entry) is { } text ? await SearchAsync(text, cancellationToken) : [];
    }

    private async Task<IEnumerable<RegisteredPermit>> SearchAsync(string text, CancellationToken cancellationToken)
    {
        var query = new ListQuery(ColumnText.Truncate(text), Limit: 1_000);
        var page = await register.SearchAsync(status: null, Today, query, cancellationToken);
        return page.Items;
    }

    /// <remarks>A withdrawn permit does not count, because staff may be replacing it.</remarks>
    private async Task<long> FindOrCreateNumberAsync(PermitEntry entry, CancellationToken cancellationToken)
    {
        var namesakes = await SearchAsync($"{entry.LastName} {entry.FirstName}", cancellationToken);
        var same = namesakes.FirstOrDefault(permit =>
            permit.WithdrawnAt is null
            && permit.Record.Key == ManualPermits.GetKey(permit.Number)
            && KnownPermit.From(permit).Has(entry)
        );
        return same?.Number ?? await permitNumbers.AssignAsync(entry, cancellationToken);
    }

    private async Task<bool> SaveAsync(string id, EnterPermit command)
    {
        var status = await grains.GetDossierGrain(id).EnterAsync(command);
        return PermitProblems.FindRefusal(status) is { } refusal
            ? throw new ProblemException(refusal)
            : status is SaveDossierStatus.Saved;
    }

    /// <summary>Returns a permit. The calling code must check access.</summary>
    internal async Task<RegisteredPermit> FindAsync(string id, CancellationToken cancellationToken) =>
        DossierReader.IsValidKey(id) && await register.FindAsync(id, cancellationToken) is { } permit
            ? permit
            : throw new ProblemException(PermitProblems.PermitUnknown);

    /// <summary>Reads an entered or imported permit that the caller is about to change.</summary>
    internal async Task<PermitResponse> ReadManualAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Write);
        var permit = await ReadAsync(caller, id, cancellationToken);
        return permit.IsManual ? permit : throw new ProblemException(PermitProblems.PermitFromSource);
    }

    /// <summary>A change keeps the private values that it omits, and must not become a way to read them.</summary>
    private async Task<PermitResponse> ReadSavedAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        var permit = await ReadAsync(caller, id, cancellationToken);
        return caller.HasScope(PermitScopes.Read)
            ? permit
            : permit with
            {
                Email = null,
                Details = ImmutableDictionary<string, string>.Empty,
            };
    }

    private async Task<PermitResponse> ReadAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        var permit = await FindAsync(id, cancellationToken);
        return PermitResponse.From(
            permit,
            await confirmations.FindAsync(permit, cancellationToken),
            Today,
            caller.BaseUrl,
            await kindStore.ListAsync(cancellationToken)
        );
    }
}

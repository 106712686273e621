namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the changes to the office's kinds of permit.</summary>
internal sealed class PermitKindService(PermitKindStore store, StaffActions actions)
{
    /// <summary>Returns the kind that a request names, or refuses the request.</summary>
    public static PermitKind Get(ImmutableArray<PermitKind> kinds, string? id, string field) =>
        kinds.Find(id)
        ?? throw ProblemException.ForField(
            field,
            Translatable("There is no kind with the ID “{id}”.", ColumnText.Truncate(id ?? ""))
        );

    /// <summary>Returns a filter for <see cref="PermitKinds.IsOfKind"/>. A mistyped one must not find nothing.</summary>
    public static string? ValidateFilter(ImmutableArray<PermitKind> kinds, string? filter) =>
        filter switch
        {
            null or "" => null,
            PermitKinds.NoneId or DossierKind.Id => filter,
            _ => Get(kinds, filter, "kind").Id,
        };

    /// <summary>Adds a kind or replaces the one with its ID, unless the office cannot have it.</summary>
    public static ImmutableArray<PermitKind> PutValid(ImmutableArray<PermitKind> kinds, PermitKind kind) =>
        PermitKinds.FindError(kind, kinds) is { } error
            ? throw ProblemException.ForField(error.Field, error.Text)
            : kinds.Put(kind);

    public Task<ImmutableArray<PermitKind>> ListKindsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return store.ListAsync(cancellationToken);
    }

    /// <summary>Creates or replaces a kind, which changes no permit. A removed kind is offered again.</summary>
    /// <param name="id">The kind's ID, or null to derive a new one from the name.</param>
    public Task<(PermitKind Kind, bool IsNew)> SavePermitKindAsync(
        Caller caller,
        string? id,
        PermitKindRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PermitAudit.SavePermitKind,
            PermitScopes.Admin,
            id ?? OfficeDetails.CreateId(request.Name ?? ""),
            async () =>
            {
                PermitOfficeService.ValidateId(id);
                if (id is PermitKinds.NoneId)
                {
                    throw ProblemException.ForField(
                        "id",
                        Translatable("This ID stands for the permits without a kind.")
                    );
                }

                ProblemException.ThrowIfInvalid(request);
                var name = request.Name?.Trim() ?? "";
                var known = await store.ListAsync(cancellationToken);
                var kind = new PermitKind(id ?? PermitKinds.Create(name, known).Id, name)
                {
                    Months = request.Months,
                    Days = request.Days,
                    HasNoEnd = request.HasNoEnd,
                    ReminderText = string.IsNullOrWhiteSpace(request.ReminderText) ? null : request.ReminderText.Trim(),
                };
                await store.ChangeAsync(kinds => PutValid(kinds, kind), cancellationToken);
                return (kind, known.Find(kind.Id) is null);
            }
        );

    /// <summary>Deletes a kind. One that permits have is only marked, so that they keep its name and texts.</summary>
    public Task RemovePermitKindAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PermitAudit.RemovePermitKind, PermitScopes.Admin, id, async () =>
        {
            if (id is DossierKind.Id)
            {
                throw ProblemException.ForField("id", Translatable("The kind of the dossiers cannot be removed."));
            }

            if ((await store.ListAsync(cancellationToken)).Find(id) is null)
            {
                throw new ProblemException(Problem.NotFound);
            }

            var isInUse = await store.IsInUseAsync(id, cancellationToken);
            await store.ChangeAsync(
                kinds =>
                    isInUse && kinds.Find(id) is { } used
                        ? kinds.Put(used with { IsRemoved = true })
                        : kinds.RemoveAll(kind => kind.Id == id),
                cancellationToken
            );
            return true;
        });
}

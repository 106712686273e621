namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits how an office adapts permits to its work.</summary>
internal sealed class PermitOfficeService(
    PermitBatchWriter batches,
    OfficeDetailStore store,
    PermitKindStore kinds,
    PermitRegister register,
    DossierSourceStore sources,
    IOptions<PermitOptions> options,
    BulkWriteSize writeSize,
    StaffActions actions
)
{
    public static ImmutableArray<OfficeDetail> Validate(ImmutableArray<OfficeDetail> details, string field) =>
        OfficeDetails.FindError(details) is { } error ? throw ProblemException.ForField(field, error) : details;

    /// <summary>Checks the ID that a caller has chosen for a detail or a kind, if any.</summary>
    public static void ValidateId(string? id)
    {
        if (id is not null && (id.Length > TextRules.MaxNameLength || !id.All(IsIdCharacter)))
        {
            throw ProblemException.ForField("id", Translatable("Use only lower-case letters and digits."));
        }
    }

    /// <summary>Returns whether there is a source, or a dossier from an earlier source or from the API.</summary>
    public async Task<bool> UsesDossiersAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return options.Value.Source is not null
            || await sources.HasConnectionAsync(cancellationToken)
            || await register.HasDossiersAsync(cancellationToken);
    }

    public Task<ImmutableArray<OfficeDetail>> ListDetailsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return store.ListAsync(cancellationToken);
    }

    /// <param name="id">The ID of the detail to create or replace, or null to derive a new one from the name.</param>
    public Task<(OfficeDetail Detail, bool IsNew)> SavePermitDetailAsync(
        Caller caller,
        string? id,
        OfficeDetailRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PermitAudit.SavePermitDetail,
            PermitScopes.Admin,
            id ?? OfficeDetails.CreateId(request.Name ?? ""),
            async () =>
            {
                ValidateId(id);
                var known = await kinds.ListAsync(cancellationToken);
                List<string> own =
                [
                    .. (request.Kinds ?? [])
                        .Select(kind => PermitKindService.Get(known, kind, "kinds").Id)
                        .Distinct(StringComparer.Ordinal),
                ];
                var name = request.Name?.Trim() ?? "";
                var detailId = id ?? OfficeDetails.Create(name, await store.ListAsync(cancellationToken)).Id;
                var detail = new OfficeDetail(detailId, name, request.Audience) { Kinds = own.Count == 0 ? null : own };
                OfficeDetail? old = null;
                await store.ChangeAsync(
                    details =>
                    {
                        old = details.FirstOrDefault(other => other.Id == detailId);
                        return Validate(old is null ? details.Add(detail) : details.Replace(old, detail), "name");
                    },
                    cancellationToken
                );
                return (detail, old is null);
            }
        );

    /// <summary>Deletes a detail and its values. It continues if the caller disconnects.</summary>
    /// <remarks>The name goes last, so that an interrupted deletion stays visible and can be repeated.</remarks>
    public Task DeletePermitDetailAsync(Caller caller, string id) =>
        actions.RunAsync(caller, PermitAudit.DeletePermitDetail, PermitScopes.Admin, id, async () =>
        {
            var known = await store.ListAsync(CancellationToken.None);
            if (!known.Any(detail => detail.Id == id))
            {
                throw new ProblemException(Problem.NotFound);
            }

            ActorContext.SetOperation(ParentOperation.BulkAction);
            var keys = await register
                .ReadAllAsync(CancellationToken.None)
                .Where(permit => permit.Record.Details?.Find(id) is not null)
                .Select(permit => permit.Record.Key)
                .ToListAsync(CancellationToken.None);
            keys.Sort(StringComparer.Ordinal);
            await BulkInterruptions.ExplainAsync(() =>
                BulkWrite.RunAsync(writeSize, keys.Count, progress: null, RemoveAsync)
            );
            await store.ChangeAsync(details => details.RemoveAll(detail => detail.Id == id), CancellationToken.None);
            return true;

            async Task<bool> RemoveAsync(BulkWrite bulk)
            {
                await bulk.WriteAsync(keys, batch => batches.RemoveDetailAsync(batch, id));
                return true;
            }
        });

    private static bool IsIdCharacter(char character) => char.IsLetterOrDigit(character) && !char.IsUpper(character);
}

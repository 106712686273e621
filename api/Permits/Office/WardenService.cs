namespace Actors.Api.Permits;

/// <summary>Finds single permits for staff who have no list of them.</summary>
/// <remarks>Permit numbers can be counted through, so lookups are limited, and each permit shown is audited.</remarks>
internal sealed class WardenService(
    PermitRegister register,
    PermitConfirmations confirmations,
    OfficeDetailStore store,
    PermitKindStore kindStore,
    FigureStore figures,
    WorkCalendar calendar,
    ActionLimiter limiter,
    StaffActions actions,
    TimeProvider time
)
{
    /// <summary>A value that more permits share, such as a zone, would be a way to list them.</summary>
    private const int MaxMatches = 5;

    /// <summary>Allows one car every three seconds.</summary>
    private static readonly ActionLimit s_limit = ActionLimit.ForSearches("permit-lookups", max: 200);

    /// <summary>Returns the details that a warden sees, and can find a permit by.</summary>
    public async Task<ImmutableArray<OfficeDetail>> ListDetailsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Lookup);
        var details = await store.ListAsync(cancellationToken);
        return details.RemoveAll(detail => detail.Audience is DetailAudience.Office);
    }

    public Task<ImmutableArray<PermitKind>> ListKindsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Lookup);
        return kindStore.ListAsync(cancellationToken);
    }

    /// <summary>Returns the valid permits that a text identifies or else the upcoming ones, or else all.</summary>
    /// <param name="kind">The only kind to search, or null for all.</param>
    public async Task<IReadOnlyList<FoundPermit>> LookUpPermitAsync(
        Caller caller,
        string text,
        string? kind,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PermitScopes.Lookup);
        await limiter.CountReadAsync(caller, PermitAudit.LookUpPermit, s_limit, about: "", cancellationToken);

        var details = await ListDetailsAsync(caller, cancellationToken);
        var kinds = await kindStore.ListAsync(cancellationToken);
        var filter = PermitKindService.ValidateFilter(kinds, kind);
        var matches = await FindAsync(text);
        if (matches.Count == 0 && TypedCode.Normalize(text) != text)
        {
            matches = await FindAsync(TypedCode.Normalize(text));
        }

        if (matches.Count == 0 && TypedPermitNumber.Parse(text) is { HasLabel: true } typed)
        {
            matches = await FindAsync(typed.WithoutLabel);
        }

        var today = calendar.GetLocalDate(time.GetUtcNow());
        var current = matches.FindAll(permit => permit.GetStatus(today) is PermitStatus.Valid);
        if (current.Count == 0)
        {
            current = matches.FindAll(permit => permit.GetStatus(today) is PermitStatus.Upcoming);
        }

        // A car's earlier permits must not hide the one that is or will be valid.
        var shown = current.Count > 0 ? current : matches;
        if (shown.Count is 0 or > MaxMatches)
        {
            await access.RecordReadAsync(PermitAudit.LookUpPermit);
        }

        if (shown.Count > MaxMatches)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("Many permits have this value. Enter one that belongs to a single permit.")
            );
        }

        var confirm = await confirmations.CreateLookupAsync(cancellationToken);
        var permits = shown.ConvertAll(Describe);
        if (permits.Count == 0 || permits.Exists(permit => !permit.IsSample))
        {
            await figures.CountCheckAsync(today, cancellationToken);
        }

        foreach (var permit in permits)
        {
            await access.RecordReadAsync(
                PermitAudit.LookUpPermit,
                subject: PermitAuditSubjects.Dossier(permit.Number.ToString(CultureInfo.InvariantCulture))
            );
        }

        return permits;

        async Task<List<RegisteredPermit>> FindAsync(string value)
        {
            var candidates = await register.ListByWholeValueAsync(value, cancellationToken);
            return
            [
                .. candidates.Where(permit =>
                    permit.Record.IsOfKind(filter) && permit.Record.IsIdentifiedBy(value, details)
                ),
            ];
        }

        FoundPermit Describe(RegisteredPermit found)
        {
            var confirmation = confirm(found);
            var permit = PermitResponse.From(found, confirmation, today, caller.BaseUrl, kinds);
            return new(
                permit.Number,
                permit.GetHolderName(),
                permit.Status,
                permit.IsSample,
                permit.Starts,
                permit.GetEndOfValidity(),
                permit.KindName,
                permit.Purpose,
                [.. details.Label(found.Record.Details)],
                confirmation
            );
        }
    }
}

/// <summary>A permit as a warden sees it: without the date of birth, the check code and the email address.</summary>
internal sealed record FoundPermit(
    long Number,
    string Holder,
    PermitStatus Status,
    bool IsSample,
    DateOnly? Starts,
    DateOnly? Ends,
    string? KindName,
    string? Purpose,
    IReadOnlyList<DossierField> Details,
    Confirmation? Confirmation
);

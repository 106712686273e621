namespace Actors.Api.Tallying.Doors;

/// <summary>Reads, tops up and renews passes. A request for a lost certificate applies to its replacement.</summary>
internal sealed class PassService(
    IGrainFactory grains,
    AttendanceStore attendees,
    HolderStore holders,
    EntryRulesLookup rules,
    PollCache cache,
    AuditTrail audit,
    TimeProvider time
)
{
    public async Task<PassView> GetPassAsync(Caller caller, string slug, string uuid)
    {
        if (!caller.HasScope(TallyScopes.Desk, slug))
        {
            caller.EnsureScope(TallyScopes.Read, slug);
        }

        return await ReadAsync(slug, uuid);
    }

    /// <returns>The pass after the change, and false if the request was a repetition.</returns>
    public Task<(PassView Pass, bool IsNew)> ExtendPassAsync(
        Caller caller,
        string slug,
        string uuid,
        Guid id,
        ExtendPassRequest request
    ) =>
        audit.DoForCampaignAsync(caller, caller.GetDeskScope(slug), slug, uuid, () =>
            ChangeAsync(caller, slug, uuid, current => request.ToCommand(id, current))
        );

    public Task<PassView> UndoPassExtensionAsync(Caller caller, string slug, string uuid, Guid id) =>
        audit.DoForCampaignAsync(caller, caller.GetDeskScope(slug), slug, uuid, async () =>
            (await ChangeAsync(caller, slug, uuid, _ => new PassCommand(PassAction.Undo, id))).Pass
        );

    private async Task<(PassView Pass, bool IsNew)> ChangeAsync(
        Caller caller,
        string slug,
        string uuid,
        Func<EntryRules, PassCommand> createCommand
    )
    {
        var pass = await ReadAsync(slug, uuid);
        await grains.EnsureCampaignIsEditableAsync(slug);
        var current = await rules.GetCurrentAsync(slug);
        caller.EnsureScope(caller.GetIssuingScope(slug, current.FindType(pass.Type)), slug);
        var status = await grains.GetCertificateGrain(pass.CertificateId).ChangePassAsync(slug, createCommand(current));
        cache.Invalidate(caller);
        if (PassProblems.FromStatus(status) is { } problem)
        {
            throw new ProblemException(problem);
        }

        return (await ReadAsync(slug, uuid), status == PassStatus.Saved);
    }

    private async Task<PassView> ReadAsync(string slug, string uuid)
    {
        await grains.GetCampaignOrThrowAsync(slug);
        var id = RouteValues.ParseUuid(uuid, TallyProblems.CertificateUnknown);
        if (await attendees.FindAsync(slug, [id], CancellationToken.None) is not [var attendee])
        {
            throw new ProblemException(TallyProblems.CertificateUnknown);
        }

        await holders.EnsureNotTransferredAsync(id);
        return PassView.Create(
            attendee.Certificate,
            attendee.State,
            await rules.GetCurrentAsync(slug),
            time.GetUtcNow()
        );
    }
}

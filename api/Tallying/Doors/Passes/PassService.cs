namespace Actors.Api.Tallying.Doors;

/// <summary>Reads, tops up and renews passes. A request for a lost certificate applies to its replacement.</summary>
internal sealed class PassService(
    Tickets tickets,
    AttendanceStore attendees,
    TicketStore ticketStore,
    PassReminders reminders,
    EntryRulesLookup rules,
    CampaignActions actions,
    TimeProvider time
)
{
    public async Task<PassView> GetPassAsync(Caller caller, string slug, string uuid)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.OrDesk | Needs.Exists);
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
        actions.RunAsync(
            caller,
            TallyAudit.ExtendPass,
            slug,
            Needs.Write | Needs.OrDesk | Needs.Exists | Needs.LateCheck,
            uuid,
            access => ChangeAsync(access, uuid, current => request.ToCommand(id, current))
        );

    public Task<PassView> UndoPassExtensionAsync(Caller caller, string slug, string uuid, Guid id) =>
        actions.RunAsync(
            caller,
            TallyAudit.UndoPassExtension,
            slug,
            Needs.Write | Needs.OrDesk | Needs.Exists | Needs.LateCheck,
            uuid,
            async access => (await ChangeAsync(access, uuid, _ => new PassCommand(PassAction.Undo, id))).Pass
        );

    private async Task<(PassView Pass, bool IsNew)> ChangeAsync(
        CampaignAccess access,
        string uuid,
        Func<EntryRules, PassCommand> createCommand
    )
    {
        var slug = access.Slug;
        var pass = await ReadAsync(slug, uuid);
        await access.RequireAsync(Needs.Editable);
        var current = await rules.GetCurrentAsync(slug);
        await access.RequireAsync(PassAccess.GetIssuingNeeds(current.FindType(pass.Type)));
        var status = await tickets.ChangePassAsync(slug, pass.CertificateId, createCommand(current));
        if (PassProblems.FromStatus(status) is { } problem)
        {
            throw new ProblemException(problem);
        }

        return (await ReadAsync(slug, uuid), status == PassStatus.Saved);
    }

    private async Task<PassView> ReadAsync(string slug, string uuid)
    {
        var id = RouteValues.ParseUuid(uuid, TallyProblems.CertificateUnknown);
        if (await attendees.FindAsync(slug, [id], CancellationToken.None) is not [var attendee])
        {
            throw new ProblemException(TallyProblems.CertificateUnknown);
        }

        await ticketStore.EnsureNotTransferredAsync(id);
        var current = await rules.GetCurrentAsync(slug);
        var reminded = await reminders.ListAsync(attendee.Certificate, current, CancellationToken.None);
        var pass = PassView.Create(attendee.Certificate, attendee.EntriesUsed, current, time.GetUtcNow());
        return pass with { Reminders = reminded is [] ? null : reminded };
    }
}

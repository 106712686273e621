namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Saves and reads a reader by its UUID, which is its credential. Staff use <see cref="ReaderService"/>.
/// </summary>
internal sealed class ReaderCredentialService(IGrainFactory grains, CampaignActions actions)
{
    /// <summary>
    /// Creates or updates a reader. The audit log records the reader's public ID, because its UUID is a credential.
    /// </summary>
    public Task<Guid> SaveReaderAsync(Caller caller, string campaign, string uuid, ReaderBody reader)
    {
        RouteValues.ThrowIfInvalidSlug(campaign);
        var id = RouteValues.ParseUuid(uuid, TallyProblems.ReaderUnknown);
        var about = TallyAuditWords.Reader + " " + TallyAuditSubjects.Reader(ReaderRules.GetPublicId(id));
        return actions.RunAsync(
            caller,
            TallyAudit.SaveReader,
            campaign,
            Needs.Write | Needs.Editable,
            about,
            async access =>
            {
                var zone = await grains.ValidateReaderZoneAsync(campaign, reader.Zone);
                var grain = access.GetReaderGrain(id);
                var status = await grain.SaveAsync(reader.ToReader(campaign, $"Reader {id.ToString()[..8]}", zone));
                if (TallyProblems.FromStatus(status) is { } problem)
                {
                    throw new ProblemException(problem);
                }

                return id;
            }
        );
    }

    public async Task<ReaderInfo> GetReaderAsync(Caller caller, string campaign, string uuid)
    {
        await actions.AuthorizeAsync(caller, campaign, Needs.Write);
        return await FindReaderAsync(campaign, uuid) ?? throw new ProblemException(TallyProblems.ReaderUnknown);
    }

    /// <summary>
    /// Returns a reader, or null if it is not found. No scope is checked, because knowing the reader's UUID is the
    /// authorisation.
    /// </summary>
    public async Task<ReaderInfo?> FindReaderAsync(string campaign, string uuid)
    {
        if (!Uuids.TryParse(uuid, out var id))
        {
            return null;
        }

        var reader = await grains.GetReaderGrain(id).GetAsync();
        return reader?.Campaign == campaign ? reader : null;
    }
}
